import { warn } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { write } from '../../../os/shell/tools/io.ts';
import { readCommandLine } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { editText, type Run } from '../program.ts';

/** `vi FILE` and its like: whoever shows the terminal shows the text, and lets somebody change it. */
export function* editor(argv: readonly string[], io: Io): Run {
  const [name = '', ...words] = argv;
  const isPosition = (word: string): boolean => word.startsWith('+');
  for (const word of words.filter(isPosition)) warn(io, `the position ${word}`, 'the file opens at its first line');
  const usage = { implied: 'n w l', operands: 1 };
  const [file] = readCommandLine([name, ...words.filter((word) => !isPosition(word))], io, usage).operands;
  if (file === undefined) throw new Failure('a file name is needed');
  const text = yield* editText(io.path(file), io.world.readFile(io.path(file)) ?? '');
  if (text !== undefined) write(io, file, text);
  return 0;
}
