import { Failure } from '../failure.ts';
import { quoted } from '../state.ts';
import type { Io, Outcome, Program, Programs } from '../world.ts';
import { unescaped } from './format.ts';
import { linesOf, print, read } from './io.ts';
import { amountOf, millisecondsOf, readLeniently, readOptions } from './options.ts';
import { watch } from './watch.ts';

/** Runs what follows its options and so many words of its own. */
const before =
  (valued: string, words = 0, implied = ''): Program =>
  (argv, io) => ({ script: quoted(readLeniently(argv, io, `${valued} ${implied}`, valued).operands.slice(words)) });

/** The command for `time` where it is a program, such as /usr/bin/time, and not bash's keyword. */
export const TIME_PROGRAM = '%time-program';

/** The tools that run other commands. */
export const runnerTools: Programs = {
  ...Object.fromEntries(['nohup', 'setsid', 'busybox', 'dumb-init'].map((name) => [name, before('')])),
  time: ([, ...args]) => ({ script: quoted([TIME_PROGRAM, ...args]) }),
  tini: before('', 0, 's g'),
  nice: before('n'),
  stdbuf: before('o e i'),
  gosu: before('', 1),
  'su-exec': before('', 1),
  flock: (argv, io) => {
    const [, ...command] = readLeniently(argv, io, 'x', 'w E').operands;
    return { script: command[0] === '-c' ? (command[1] ?? '') : quoted(command) };
  },
  env,
  xargs,
  timeout: (argv, io) => {
    const { operands, value } = readLeniently(argv, io, 't s k foreground', 's k t');
    const timeoutMs = Math.round(millisecondsOf(value('t') ?? operands.shift() ?? ''));
    return { script: quoted(operands), ...(timeoutMs > 0 && { timeoutMs }) };
  },
  watch,
};

function env(argv: readonly string[], io: Io): Outcome {
  const { operands, has, values } = readLeniently(argv, io, 'i u', 'u');
  if (argv.length === 1) return print(io, io.env());
  const settings: string[] = [];
  while (operands[0]?.includes('=')) settings.push(operands.shift() as string);
  const dropped = has('i') ? io.env().map((entry) => entry.slice(0, entry.indexOf('='))) : values('u');
  return { script: `unset ${quoted(dropped)}; export ${quoted(settings)}; ${quoted(operands) || 'env'}` };
}

function xargs(argv: readonly string[], io: Io): Outcome {
  const { operands, has, value } = readOptions(argv, 'n I L P d max-args', true);
  const command = operands.length > 0 ? operands : ['echo'];
  const text = read(io);
  const place = has('i') ? '{}' : value('I');
  const mark = has('0') ? '\0' : value('d');
  const wordsIn = (part: string): string[] =>
    (part.match(/("[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
  const lines = linesOf(text).map((line) => line.trimStart());
  const items = (mark ? text.split(unescaped(mark)) : place || has('L') ? lines : wordsIn(text)).filter(Boolean);
  const size = place ? 1 : amountOf(value('n', 'L', 'max-args') ?? String(items.length + 1));
  if (size < 1) throw new Failure('the number of arguments must be at least 1');
  const length = Math.max(Math.ceil(items.length / size), place || has('r', 'no-run-if-empty') ? 0 : 1);
  const calls = Array.from({ length }, (_, n) => {
    const some = items.slice(n * size, (n + 1) * size);
    if (place) return command.map((word) => word.split(place).join(some[0]));
    return [...command, ...(has('L') ? some.flatMap(wordsIn) : some)];
  });
  const script = `${calls.map((call) => `${quoted(call)} || failed=123\n`).join('')}exit $((failed))`;
  return { script, name: 'xargs' };
}
