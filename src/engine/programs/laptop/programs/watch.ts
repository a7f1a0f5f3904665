import { formatDate } from '../../shell/date.ts';
import { readOptions } from '../../shell/tools/options.ts';
import { type Invocation, type Run, runCommand, sleep } from '../program.ts';

export const CLEAR = '\x1b[H\x1b[2J';

/** `watch COMMAND`: as much of what it prints as fits in the window, anew every two seconds. */
export function* watch(invocation: Invocation): Run {
  const { argv, size, host = 'laptop' } = invocation;
  const at = argv.findIndex(
    (arg, i) => i > 0 && !arg.startsWith('-') && !/^(-\w*n|--interval)$/.test(argv[i - 1] ?? ''),
  );
  const options = readOptions(argv.slice(0, at), 'n interval');
  const seconds = Math.max(0.1, Number(options.value('n', 'interval') ?? 2));
  if (at < 0 || !Number.isFinite(seconds)) {
    invocation.err('Usage:\n watch [-n seconds] [-t] command\n');
    return 1;
  }
  const command = argv.slice(at).join(' ');
  for (let isFirst = true; ; isFirst = false) {
    const { out } = yield* runCommand(command);
    const left = `Every ${seconds.toFixed(1)}s: ${command}  `;
    const right = `${host}: ${formatDate(invocation.now(), '%a %b %e %H:%M:%S %Y')}`;
    const title = options.has('t', 'no-title') ? [] : [left + right.padStart(size.columns - left.length), ''];
    const lines = [...title, ...out.trimEnd().split('\n')].slice(0, size.rows - 1);
    // What stood in the window scrolls away first, and can be found again.
    invocation.out('\n'.repeat(isFirst ? size.rows : 0) + CLEAR);
    invocation.out(lines.map((line) => `${line.slice(0, size.columns)}\n`).join(''));
    yield* sleep(invocation, Math.round(seconds * 1000));
  }
}
