import { Failure } from '../../../os/shell/failure.ts';
import { write } from '../../../os/shell/tools/io.ts';
import type { Io } from '../../../os/shell/world.ts';
import { editText, type Run } from '../program.ts';

/** `vi FILE` and its like: whoever shows the terminal shows the text, and lets somebody change it. */
export function* editor(argv: readonly string[], io: Io): Run {
  const file = argv.slice(1).find((arg) => !arg.startsWith('-') && !arg.startsWith('+'));
  if (file === undefined) throw new Failure('a file name is needed');
  const text = yield* editText(io.path(file), io.world.readFile(io.path(file)) ?? '');
  if (text !== undefined) write(io, file, text);
  return 0;
}
