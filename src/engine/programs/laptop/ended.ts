/** What is noted for the page when a program ends. It is read from what the program has printed. */
import { withApplied } from '../../../model/applied.ts';
import type { Laptop } from './state.ts';

/** How kubectl and Helm begin an error, and how kubectl ends when a command in a container has failed. */
const ERROR = /^(?:Error from server|[Ee]rror:|The \w+ ".*" is invalid|command terminated with exit code).*/m;
/** One for each object of a manifest that did not get into the cluster. */
const REFUSAL = /resource mapping not found.*|^Error from server.*|^The \w+ ".*" is invalid.*(?:\n\* .*)?|^\t\* .*/gm;
const PREFIX = /^\t\* |^Error from server[^:]*: (?:error when \w+ "[^"]*": )?/;
const APPLIES =
  /^(?:kubectl .*\b(?:apply|create|replace|delete) (?:.* )?-(?:f|k|-filename|-kustomize)[ =]?|helm .*\b(?:install|upgrade|uninstall) (?:-\S+ )*)(\S*)/;
/** `service/web created`, and `service "web" deleted`. */
const ACCEPTED = /^(\w+)[\w.]*(?:\/| ")([^\s"]+)"? [a-z]/gm;
const FAILURES_KEPT = 20;

const isApplying = (command: string): boolean => APPLIES.test(command) && !/ --dry-run(?!=none)/.test(command);

/** For a program that goes on. */
export function noteOutput(laptop: Laptop, argv: readonly string[], text: string): void {
  if (text !== '' && isApplying(argv.join(' ')))
    laptop.forDisplay = { ...laptop.forDisplay, applying: (laptop.forDisplay?.applying ?? '') + text };
}

/** The object that a refusal is about, if it names one. */
function objectIn(message: string): string | undefined {
  const unknown = /name: "([^"]*)".* kind "(\w+)"/.exec(message);
  const [, kind, name] = unknown
    ? [0, unknown[2], unknown[1]]
    : (/(\w+)[\w.]* "([^"]*)" is invalid/.exec(message) ?? []);
  return kind ? `${String(kind).toLowerCase()}/${name}` : undefined;
}

export function noteEnd(laptop: Laptop, terminal: string, argv: readonly string[], text: string, at: number): void {
  const command = argv.join(' ');
  if (isApplying(command)) {
    const { applying = '', ...rest } = laptop.forDisplay ?? {};
    const printed = applying + text;
    const source = APPLIES.exec(command)?.[1]?.replace(/^-$/, '');
    const accepted = [...printed.matchAll(ACCEPTED)].map(([, kind, name]) => `${kind}/${name}`);
    const messages = /^kubectl .*\bdelete /.test(command) ? [] : (printed.match(REFUSAL) ?? []);
    const refused = messages.map((line) => ({
      object: objectIn(line),
      message: line.replace(PREFIX, '').replace('\n* ', ''),
    }));
    laptop.forDisplay = { ...rest, applies: withApplied(rest.applies, { at, source, accepted, refused }) };
  }
  const error = ERROR.exec(text)?.[0];
  if (error === undefined) return;
  const failure = { terminal, shown: laptop.terminals.get(terminal)?.length ?? 0, command, error };
  const failures = [...(laptop.forDisplay?.failures ?? []), failure].slice(-FAILURES_KEPT);
  laptop.forDisplay = { ...laptop.forDisplay, failures };
}
