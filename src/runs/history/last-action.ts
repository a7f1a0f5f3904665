import { ranLinesIn, type SimulatedCluster } from '../../engine/cluster.ts';
import { HIDDEN_TERMINAL } from '../../model/laptop.ts';
import type { RecordedInput } from './playhead.ts';

/** One click or one command line can be several inputs. This is the index of the first of them, or -1 without any. */
export function startOfLastAction(inputs: readonly RecordedInput[], end = inputs.length): number {
  let start = end - 1;
  while (start > 0 && continues(inputs[start] as RecordedInput, inputs[start - 1] as RecordedInput)) start--;
  return start;
}

/** The same for the last action that has changed something, or may yet. `cluster` is where all the inputs have led. */
export function startOfLastChange(inputs: readonly RecordedInput[], cluster: SimulatedCluster): number {
  const last = inputs.findLastIndex((one, i) => hasChanged(one, inputs.slice(i + 1), cluster));
  return startOfLastAction(inputs, last + 1);
}

/** A directory, a variable or a login is not worth an undo of its own. */
function hasChanged({ input, at, isVoid }: RecordedInput, later: readonly RecordedInput[], cluster: SimulatedCluster) {
  if (input.act === 'copyFiles') return input.terminal !== HIDDEN_TERMINAL;
  if (!('terminal' in input)) return !isVoid;
  if (input.act !== 'type' || input.terminal === HIDDEN_TERMINAL) return false;
  const next = later.find((one) => one.at > at && one.input.act === 'type' && one.input.terminal === input.terminal);
  return ranLinesIn(cluster.kernel, input.terminal).some(({ commands: [first], access, openSessions }) => {
    const isOwn = first !== undefined && first.at >= at && first.at < (next?.at ?? Number.POSITIVE_INFINITY);
    return isOwn && (Boolean(openSessions) || access.writes.some((place) => place !== 'shell'));
  });
}

function continues({ input, joins, during }: RecordedInput, before: RecordedInput): boolean {
  if (joins || during !== undefined) return true;
  if (input.act === 'type') return before.input.act === 'type' && !/[\r\n]$/.test(before.input.text);
  return ['download', 'leaveEditor', 'stream', 'answerWebhook'].includes(input.act);
}
