/** The standard input of a container's own process keeps what clients have sent until the process reads it. */
import { INTERACT, isUnfinished } from '../../os/shell/interactive.ts';
import type { Answer } from '../../os/shell/world.ts';
import type { Container, UnreadInput } from './state.ts';

/** The answer for a process that waits for its input, and what stays unread. Undefined if it has to go on waiting. */
export function readInput({
  input,
  wait,
  shell,
  config,
}: Container): { answer: Answer; rest: UnreadInput } | undefined {
  if (input === undefined || wait?.for !== 'line') return undefined;
  const { text, isEnded } = input;
  const end = wait.isWhole ? -1 : endOfLine(text, shell?.pending?.argv[0] === INTERACT);
  if (end >= 0)
    return { answer: { for: 'line', reply: text.slice(0, end) }, rest: { text: text.slice(end + 1), isEnded } };
  if (!isEnded) return undefined;
  // A pipe stays closed, but in a terminal Ctrl-D ends only one read.
  const rest = { text: '', isEnded: config.isPipe === true || text !== '' };
  return { answer: { for: 'line', ...(text !== '' && { reply: text }) }, rest };
}

/** A shell's command may go on over several lines. -1 if it is not complete. */
function endOfLine(text: string, isCommand: boolean): number {
  let end = text.indexOf('\n');
  while (end >= 0 && isCommand && isUnfinished(text.slice(0, end))) end = text.indexOf('\n', end + 1);
  return end;
}
