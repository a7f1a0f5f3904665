/** What Node does with an error that nothing has caught. Source: Node's lib/internal/process/promises.js. */
import { inspect } from '../modules/inspect.ts';
import { codedError, reword } from './errors.ts';
import { isAtLeast, started, system } from './host.ts';
import { end, hasEnded, print } from './output.ts';
import { exit, nodeProcess } from './process.ts';

/** Where a file cannot be parsed, the stack starts with the line. */
export function excerpt(path: string, line: number, column: number, source: string): string {
  const text = source.replace(/^\uFEFF/, '').split(/\r?\n/)[line - 1] ?? '';
  return `${path}:${line}\n${text}\n${text.slice(0, column - 1).replace(/[^\t]/g, ' ')}^\n\n`;
}

export function uncaught(thrown: unknown, origin = 'uncaughtException'): void {
  if (hasEnded()) return;
  const error = reword(thrown);
  try {
    nodeProcess.emit('uncaughtExceptionMonitor', error, origin);
    if (nodeProcess.emit('uncaughtException', error, origin)) return;
    report(error);
    exit(1);
  } catch (second) {
    report(reword(second));
    end(7);
  }
}

export function unhandled(reason: unknown, promise: Promise<unknown>): void {
  if (nodeProcess.emit('unhandledRejection', reword(reason), promise)) return;
  if (!isAtLeast(15)) {
    nodeProcess.emitWarning(inspect(reason), 'UnhandledPromiseRejectionWarning');
    return;
  }
  const message =
    'This error originated either by throwing inside of an async function without a catch block, or by rejecting a ' +
    `promise which was not handled with .catch(). The promise rejected with the reason "${String(reason)}".`;
  uncaught(reason instanceof Error ? reason : codedError('ERR_UNHANDLED_REJECTION', message), 'unhandledRejection');
}

function report(error: unknown): void {
  const text = typeof error === 'string' ? error : inspect(error);
  print(`${placeOf(error)}${text}\n\nNode.js ${started.version}\n`, true);
}

function placeOf(error: unknown): string {
  const stack = error instanceof Error ? String(error.stack) : '';
  const [, path, line, column] = /\n {4}at (?:.* \()?(.*):(\d+):(\d+)\)?$/m.exec(stack) ?? [];
  const source = path && !/^.*:\d+\n/.test(stack) ? system.readFile(path.replace('file://', '')) : undefined;
  if (source === undefined) return '';
  const thrownAt = source.split('\n')[Number(line) - 1]?.search(/\bthrow\b/) ?? -1;
  return excerpt(path as string, Number(line), thrownAt < 0 ? Number(column) : thrownAt + 1, source);
}
