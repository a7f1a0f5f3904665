/** What was typed at the terminals, and what they have printed, for the conditions `ran` and `output`. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/lessons/conditions.ts';
import { containsAll } from './fields.ts';

/** How many characters each terminal had shown. */
export type TerminalLengths = Readonly<Record<string, number>>;

export interface TypedCommand {
  readonly terminal: string;
  /** Empty for output that belongs to an earlier command. */
  readonly line: string;
  readonly output: string;
}

/** Terminals that nobody sees have names that begin with this. */
const HIDDEN = 'lesson-';
/** The errors that every `ran` knows. Lessons rely on this list, so further errors belong in `ERROR`, for `strict`. */
const PLAIN_ERROR = /^(error|Unable to connect|The connection to the server)\b|: command not found$/im;
const ERROR =
  /^(error|Unable to connect|The connection to the server|The .* is invalid|command terminated with|Failed to \w+ \S+\.service|\w+: (cannot|can't|Could not)|curl: \(\d+)\b|: command not found$/im;
const DRY_RUN_LINE = / \((server )?dry run\)$/;

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are a terminal's escape sequences.
export const withoutEscapes = (text: string): string => text.replace(/\x1b\[[\d;?]*[a-z]|\r/gi, '');

const terminalsOf = (cluster: SimulatedCluster): string[] =>
  cluster.terminal('').all.filter((id) => !id.startsWith(HIDDEN));

export const terminalLengths = (cluster: SimulatedCluster): TerminalLengths =>
  Object.fromEntries(terminalsOf(cluster).map((id) => [id, cluster.terminal(id, Number.MAX_SAFE_INTEGER).from]));

/** A condition is tested many times while a terminal stays the same. */
let lastRead: { readonly shown: string; readonly key: string; readonly commands: readonly TypedCommand[] } | undefined;

/** With `isLatest`, only the last command of each terminal. */
export function commandsSince(cluster: SimulatedCluster, lengths: TerminalLengths, isLatest = false): TypedCommand[] {
  return terminalsOf(cluster).flatMap((id) => {
    const shown = cluster.terminal(id, lengths[id]).text;
    const history = cluster.commandHistory(id);
    const key = [id, ...history].join('\0');
    if (lastRead?.shown !== shown || lastRead.key !== key)
      lastRead = { shown, key, commands: commandsIn(id, shown, history) };
    return lastRead.commands.slice(isLatest ? -1 : 0);
  });
}

function commandsIn(terminal: string, shown: string, typedLines: readonly string[]): TypedCommand[] {
  const history = new Map(typedLines.map((command) => [command.split('\n')[0], command]));
  const commands = [{ line: '', output: '' }];
  let echoed = 0;
  for (const [i, text] of withoutEscapes(shown).split('\n').entries()) {
    if (echoed-- > 0) continue;
    // The first prompt may have been shown before; output without a line feed stands in front of a prompt.
    const [, before = '', typed] = /^(.*?)(?:\$|root@\S+#) (.*)$/.exec(text) ?? [];
    const whole = i === 0 ? history.get(text) : undefined;
    const line = whole ?? history.get(typed);
    const last = commands.at(-1) as { output: string };
    if (whole === undefined) last.output += line === undefined ? `${text}\n` : before;
    if (line === undefined) continue;
    commands.push({ line, output: '' });
    echoed = line.split('\n').length - 1;
  }
  return commands.map((command) => ({ ...command, terminal }));
}

export const outputSince = (cluster: SimulatedCluster, lengths: TerminalLengths, isLatest = false): string[] =>
  commandsSince(cluster, lengths, isLatest).flatMap(({ output }) => output.split('\n'));

/** Whether a line of output has a text. If `isStrict`, what a dry run would do counts only if the text is about that. */
export const printsText = (line: string, wanted: string, isStrict = false): boolean =>
  line.includes(wanted) && (!isStrict || !DRY_RUN_LINE.test(line) || wanted.includes('dry run'));

/** Whether a command counts for the condition `ran`. */
export function countsAsRun(command: TypedCommand, condition: Condition): boolean {
  const { ran = '', contains, strict } = condition;
  if (strict) return hasDoneItsWork(command, condition);
  if (!hasWords(wordsOf(command.line), ran)) return false;
  return contains === undefined ? !PLAIN_ERROR.test(command.output) : containsAll(command.output, contains);
}

function hasDoneItsWork({ line, output }: TypedCommand, { ran = '', contains }: Condition): boolean {
  if (!isRunOf(line, ran)) return false;
  const hasFailed = ERROR.test(output);
  if (contains === undefined) return !hasFailed;
  const isDryRunMeant = /dry.run/.test(`${ran} ${contains}`);
  // An error that only repeats what was typed shows nothing.
  const isRepeated = hasFailed && containsAll(line, contains);
  const echoed = pipelinesOf(line).flatMap(([first = '', next]) =>
    !next && PRINTS_ITS_WORDS.test(first) && !first.includes('>') ? unquoted(first) : [],
  );
  const isEchoed = (one: string): boolean =>
    !PRINTS_ITS_WORDS.test(ran) && echoed.some((all) => all.includes(unquoted(one)));
  const lines = output
    .split('\n')
    .filter((one) => !isEchoed(one))
    .filter((one) => (isDryRunMeant || !DRY_RUN_LINE.test(one)) && !(isRepeated && ERROR.test(one)));
  return containsAll(lines.join('\n'), contains);
}

/** Whether a command line has all the wanted words. The words of a dry run or a call for help count only if that is wanted. */
export function isRunOf(line: string, wanted: string): boolean {
  const typed = pipelinesOf(line)
    .flatMap((pipeline) => pipeline.filter((_, i) => !isPretence(pipeline.slice(i), wanted)))
    .flatMap(wordsOf);
  return hasWords(typed, wanted);
}

/** The words may come in any order, and however kubectl lets them be spelled. `web*` is any word that begins with `web`. */
const hasWords = (typed: readonly string[], wanted: string): boolean =>
  wordsOf(wanted).every((word) =>
    word.endsWith('*') ? typed.some((one) => one.startsWith(word.slice(0, -1))) : typed.includes(word),
  );

/** The commands of a line, without its comments. Those that are joined by `|` are in one list. */
function pipelinesOf(line: string): string[][] {
  const pipelines = [['']];
  for (const [token] of line.matchAll(/'[^']*'|"[^"]*"|\\.|(?<!\S)#[^\n]*|>&|&&|\|\||\|\s*|./gs)) {
    const pipeline = pipelines.at(-1) as string[];
    if (/^([;&\n]|\|\|)/.test(token)) pipelines.push(['']);
    else if (token.startsWith('|')) pipeline.push('');
    else if (!token.startsWith('#')) pipeline[pipeline.length - 1] += token;
  }
  return pipelines;
}

const unquoted = (text: string): string => text.replace(/['"\\]/g, '');

const DRY_RUN = /\s--dry[-_]run(?!=(none|false)\b)/;
const HELP = /\s--help(?!=false)|\b(k|kubectl|helm|kubeadm|crictl|systemctl)\s+(help|(.*\s)?-h)(\s|=true|$)/;
const PRINTS_ITS_WORDS = /^\s*(echo|printf|man|which|type|true|:)(\s|$)/;
const STORES_ITS_INPUT = /\b(k|kubectl)\s(.*\s)?(apply|create|replace)\s/;

/** Whether the first command of a pipeline only names what is `wanted`, without doing it. */
function isPretence([command = '', ...later]: readonly string[], wanted: string): boolean {
  // What follows `--` is the command of a container.
  const own = unquoted(command).replace(/\s--\s.*/s, '');
  const isUnasked = (form: RegExp): boolean => form.test(own) && !form.test(` ${wanted}`);
  const isStored = later.some((one, i) => STORES_ITS_INPUT.test(one) && !isPretence(later.slice(i), wanted));
  return isUnasked(HELP) || (isUnasked(DRY_RUN) && !isStored) || (isUnasked(PRINTS_ITS_WORDS) && later.length === 0);
}

function wordsOf(line: string): string[] {
  const words = line.replace(/(^|\s)(-[onlc])(?=[a-z])/g, '$1$2 ').match(/[^\s,=/'";|&]+/g) ?? [];
  return words.map((word) => (word.endsWith('*') ? word : canonical(word)));
}

const SHORT_NAMES = new Map(
  `k:kubectl po:pod svc:service deploy:deployment rs:replicaset ns:namespace no:node cm:configmap sa:serviceaccount
  ep:endpoint ing:ingress netpol:networkpolicy pv:persistentvolume pvc:persistentvolumeclaim sc:storageclass
  sts:statefulset ds:daemonset cj:cronjob hpa:horizontalpodautoscaler pdb:poddisruptionbudget quota:resourcequota
  ev:event crd:customresourcedefinition --output:-o --namespace:-n --selector:-l --container:-c --all-namespaces:-A
  --watch:-w --filename:-f --previous:-p`
    .split(/\s+/)
    .map((pair) => pair.split(':') as [string, string]),
);

/** The singular, long name of a resource, or the short name of a flag. */
const canonical = (word: string): string =>
  SHORT_NAMES.get(word) ?? word.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<=\w\w[^s])s$/, '');
