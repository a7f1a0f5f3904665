/**
 * Whether a typed line has failed. Saved runs store the answer and a replay is compared with it, so this goes by what
 * the terminal has shown. The shell's record also has the errors that were sent elsewhere, and would give other answers.
 */
import { failedCommands, type SimulatedCluster } from '../../engine/cluster.ts';

/** How kubectl begins an error. It counts even when a later command of the same line succeeds. */
const KUBECTL_ERROR = /^(?:Error from server|error:).*/m;
/** From here on a background job is talking. */
const INTERRUPTED_PROMPT = '\r\x1b[K';
const MAX_REASON_CHARS = 300;

/** How much a terminal has shown so far. */
export const lengthShown = (cluster: SimulatedCluster, terminal: string): number =>
  cluster.terminal(terminal, Number.MAX_SAFE_INTEGER).from;

/** How the command ended that was typed when the terminal had shown `from` characters; undefined while it runs. */
export function endOfCommand(
  cluster: SimulatedCluster,
  terminal: string,
  from: number,
): { readonly failure?: CommandFailure } | undefined {
  if (cluster.terminal(terminal, Number.MAX_SAFE_INTEGER).waitsFor !== 'command') return undefined;
  const { text, status } = cluster.terminal(terminal, from);
  if (!text.includes('\n')) return undefined;
  const [own = ''] = text.split(INTERRUPTED_PROMPT);
  // The first line is the command, and the last one is the next prompt.
  const output = own.split('\n').slice(1, -1);
  const error = KUBECTL_ERROR.exec(output.join('\n'))?.[0];
  const isLineFailed = error !== undefined || !(status === 0 || output.at(-1)?.endsWith('^C'));
  const first = failedCommands(cluster.kernel).find((one) => one.terminal === terminal && one.shown >= from);
  if (!isLineFailed && first === undefined) return {};
  const why = first?.error ?? error ?? (output.at(-1) || `exit status ${status}`);
  return { failure: { why: why.slice(0, MAX_REASON_CHARS), command: first?.command, isLineFailed } };
}

export interface CommandFailure {
  readonly why: string;
  /** Of the commands in the line, the first that failed, if it is known. */
  readonly command?: string;
  /** False for a failure in the middle of a line that only runs with an `ending` have recorded. */
  readonly isLineFailed: boolean;
}
