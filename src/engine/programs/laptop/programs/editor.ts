import { absolute } from '../paths.ts';
import { editText, type Invocation, type Run, readFile, writeFile } from '../program.ts';

/** `vi FILE` and its like: whoever shows the terminal shows the text, and lets somebody change it. */
export function* editor(invocation: Invocation): Run {
  const { argv } = invocation;
  const [name = ''] = argv;
  const file = argv.slice(1).find((arg) => !arg.startsWith('-') && !arg.startsWith('+'));
  if (file === undefined) {
    invocation.err(`${name}: a file name is needed\n`);
    return 1;
  }
  const path = absolute(invocation, file);
  const text = yield* editText(path, (yield* readFile(path)) ?? '');
  if (text === undefined || (yield* writeFile(path, text))) return 0;
  invocation.err(`${name}: ${file}: No such file or directory\n`);
  return 1;
}
