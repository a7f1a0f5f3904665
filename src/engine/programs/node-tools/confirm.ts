import type { Io } from '../../os/shell/world.ts';
import { nextOrLine, type Run, type TerminalWorld } from '../laptop/program.ts';

/** Asks a question, and takes the answer from a pipe or from whoever types. `usual` is what an empty line means. */
export function* confirm(io: Io<TerminalWorld>, question: string, usual = false): Run<boolean> {
  io.out(question);
  const event = io.isPiped || !io.world.hasOpenInput ? undefined : yield* nextOrLine();
  const line = event?.type === 'line' ? event.text : io.isPiped ? io.input().split('\n')[0] : undefined;
  if (event === undefined) io.out('\n');
  return line?.trim() === '' ? usual : /^y(es)?$/i.test(line?.trim() ?? '');
}
