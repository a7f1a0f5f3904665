import type { RecordedInput } from './playhead.ts';

/** One click or one command line can be several inputs. This is the index of the first of them, or -1 without any. */
export const startOfLastAction = (inputs: readonly RecordedInput[]): number =>
  inputs.findLastIndex((one, i) => !continues(one, inputs[i - 1]));

function continues({ input, joins, during }: RecordedInput, before: RecordedInput | undefined): boolean {
  if (before === undefined) return false;
  if (joins || during !== undefined) return true;
  if (input.act === 'type') return before.input.act === 'type' && !/[\r\n]$/.test(before.input.text);
  return ['download', 'leaveEditor', 'stream', 'answerWebhook'].includes(input.act);
}
