/** What is noted for the page when a program ends. It is read from what the program has printed last. */
import type { Laptop } from './state.ts';

/** How kubectl and Helm begin an error, and how kubectl ends when a command in a container has failed. */
const ERROR = /^(?:Error from server|[Ee]rror:|The \w+ ".*" is invalid|command terminated with exit code).*/m;
/** One for each object of a manifest that did not get into the cluster. */
const REFUSAL = /resource mapping not found.*|^Error from server.*|^The \w+ ".*" is invalid.*|^\t\* .*/gm;
const PREFIX = /^\t\* |^Error from server[^:]*: (?:error when \w+ "[^"]*": )?/;
const APPLIES = /^(?:kubectl .*\b(?:apply|create) (?:.* )?-(?:f|k|-filename|-kustomize)|helm .*\b(?:install|upgrade) )/;
const FAILURES_KEPT = 20;

export function noteEnd(laptop: Laptop, terminal: string, argv: readonly string[], text: string): void {
  const command = argv.join(' ');
  if (APPLIES.test(command) && !/ --dry-run(?!=none)/.test(command))
    laptop.forDisplay = {
      ...laptop.forDisplay,
      refused: (text.match(REFUSAL) ?? []).map((line) => line.replace(PREFIX, '')),
    };
  const error = ERROR.exec(text)?.[0];
  if (error === undefined) return;
  const failure = { terminal, shown: laptop.terminals.get(terminal)?.length ?? 0, command, error };
  const failures = [...(laptop.forDisplay?.failures ?? []), failure].slice(-FAILURES_KEPT);
  laptop.forDisplay = { ...laptop.forDisplay, failures };
}
