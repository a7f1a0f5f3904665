/** Source: Node's lib/internal/console/constructor.js and lib/internal/cli_table.js. */
import { reword } from '../core/errors.ts';
import { system } from '../core/host.ts';
import { nextTick } from '../core/loop.ts';
import { print, withLacking } from '../core/output.ts';
import { nodeProcess } from '../core/process.ts';
import { written } from './buffer.ts';
import { format, inspect } from './inspect.ts';
import { Readable, Writable } from './stream.ts';

function outputStream(fd: 1 | 2): Writable {
  return Object.assign(new Writable(), {
    fd,
    write(chunk: unknown, encoding?: unknown, callback: unknown = encoding): boolean {
      print(written(chunk, typeof encoding === 'string' ? encoding : undefined), fd === 2);
      if (typeof callback === 'function') nextTick(callback);
      return true;
    },
  });
}

const stdout = outputStream(1);
const stderr = outputStream(2);

/** As in a container without `stdin: true`, it ends at once. */
const stdin = new Readable({ read: () => stdin.push(null) });
Object.assign(nodeProcess, { stdin, stdout, stderr });

const counts = new Map<string, number>();
const startTimes = new Map<string, number>();
let indent = '';

function writeLine(to: Writable, args: unknown[]): void {
  const text = args.length === 1 && typeof args[0] === 'string' ? args[0] : format(...args.map(reword));
  to.write(`${indent === '' ? text : indent + text.replaceAll('\n', `\n${indent}`)}\n`);
}

const log = (...args: unknown[]): void => writeLine(stdout, args);
const error = (...args: unknown[]): void => writeLine(stderr, args);

function group(...args: unknown[]): void {
  if (args.length > 0) log(...args);
  indent += '  ';
}

function timeLog(label = 'default', ...args: unknown[]): void {
  const since = startTimes.get(label);
  if (since === undefined) nodeProcess.emitWarning(`No such label '${label}' for console.timeEnd()`);
  else {
    const ms = system.now() - since;
    log('%s: %s', label, ms < 1000 ? `${ms}ms` : `${(ms / 1000).toFixed(3)}s`, ...args);
  }
}

function table(data: unknown, only?: string[]): void {
  if (typeof data !== 'object' || data === null) {
    log(data);
    return;
  }
  const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
  const cell = (value: unknown): string => inspect(value, { depth: 0, breakLength: Infinity });
  const values = Object.values(data);
  const keys = only ?? [...new Set(values.filter(isRecord).flatMap(Object.keys))];
  const hasPlain = !values.every(isRecord);
  const rows = [
    ['(index)', ...keys, ...(hasPlain ? ['Values'] : [])],
    ...Object.entries(data).map(([index, value]) => [
      index,
      ...keys.map((key) => (isRecord(value) && key in value ? cell(value[key]) : '')),
      ...(hasPlain ? [isRecord(value) ? '' : cell(value)] : []),
    ]),
  ];
  const widths = (rows[0] as string[]).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const rule = (joint: string): string => widths.map((width) => '─'.repeat(width + 2)).join(joint);
  const [head, ...body] = rows.map((row) => `│ ${row.map((text, i) => text.padEnd(widths[i] ?? 0)).join(' │ ')} │`);
  log([`┌${rule('┬')}┐`, head, `├${rule('┼')}┤`, ...body, `└${rule('┴')}┘`].join('\n'));
}

export const nodeConsole = {
  log,
  info: log,
  debug: log,
  error,
  warn: error,
  table,
  group,
  groupCollapsed: group,
  timeLog,
  dir: (value: unknown, options?: object): void => log(inspect(value, { customInspect: false, ...options })),
  trace: (...args: unknown[]): void => error(new Error(format(...args)).stack?.replace('Error', 'Trace')),
  clear: (): void => undefined,
  groupEnd(): void {
    indent = indent.slice(2);
  },
  assert(isTrue: unknown, ...args: unknown[]): void {
    if (!isTrue) error(args.length > 0 ? `Assertion failed: ${format(...args)}` : 'Assertion failed');
  },
  count(label = 'default'): void {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset(label = 'default'): void {
    counts.delete(label);
  },
  time(label = 'default'): void {
    startTimes.set(label, system.now());
  },
  timeEnd(label = 'default'): void {
    timeLog(label);
    startTimes.delete(label);
  },
};

withLacking(nodeConsole, 'console.', 'Console');
