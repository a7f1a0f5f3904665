/** Makes the errors of QuickJS look as V8's do: their messages, and a stack that starts with the message. */
import { type Frame, framesIn } from './scripts.ts';

const NativeError = Error;
const IS_RAW_STACK = /^( {4}at |$)/;

/** From QuickJS's quickjs.c to V8's src/common/message-template.h. */
const MESSAGES: readonly (readonly [RegExp, string])[] = [
  [/^cannot read property '(.*)' of (\w+)$/, "Cannot read properties of $2 (reading '$1')"],
  [/^cannot set property '(.*)' of (\w+)$/, "Cannot set properties of $2 (setting '$1')"],
  [/^'(.*)' is not defined$/, '$1 is not defined'],
  [/^(.*) is not initialized$/, "Cannot access '$1' before initialization"],
  [/^'.*' is read-only$/, 'Assignment to constant variable.'],
  [/^stack overflow$/, 'Maximum call stack size exceeded'],
  [/^circular reference$/, 'Converting circular structure to JSON'],
];

/** Changes an error that the interpreter itself has thrown. Any other value stays as it is. */
export function reword<Value>(error: Value): Value {
  if (!(error instanceof NativeError) || typeof error.stack !== 'string' || !IS_RAW_STACK.test(error.stack))
    return error;
  const frames = framesIn(error.stack);
  const known = MESSAGES.find(([pattern]) => pattern.test(error.message));
  if (known) error.message = error.message.replace(...known);
  if (/^not a (function|constructor)$/.test(error.message))
    error.message = `${calleeAt(frames[0])} is ${error.message}`;
  setStack(error, frames);
  return error;
}

/** QuickJS points at the bracket after what was called. */
function calleeAt(frame: Frame | undefined): string {
  const line = frame?.script.code?.().split('\n')[frame.line - 1] ?? '';
  const callee = /[\w$]+(\([^()]*\))?(\??\.[\w$]+(\([^()]*\))?)*$/.exec(line.slice(0, (frame?.column ?? 1) - 1))?.[0];
  return callee?.replace(/\([^()]*\)/g, '(...)') ?? '(intermediate value)';
}

const placeOf = ({ script, line, column }: Frame): string => `${script.path}:${line}:${column}`;
const lineOf = (frame: Frame): string =>
  frame.name === '<anonymous>' ? placeOf(frame) : `${frame.name} (${placeOf(frame)})`;

function setStack(error: object, frames: readonly Frame[]): void {
  const shown = frames.slice(0, Error.stackTraceLimit);
  const lines = shown.length > 0 ? shown.map(lineOf) : ['node:internal'];
  const value = Error.prepareStackTrace
    ? Error.prepareStackTrace(error as Error, shown.map(callSiteOf))
    : [NativeError.prototype.toString.call(error), ...lines].join('\n    at ');
  Reflect.defineProperty(error, 'stack', { value, writable: true, configurable: true });
}

/** As much of V8's CallSite as packages such as depd read. */
const callSiteOf = (frame: Frame): NodeJS.CallSite =>
  ({
    getFileName: () => frame.script.path,
    getLineNumber: () => frame.line,
    getColumnNumber: () => frame.column,
    getFunctionName: () => frame.name,
    getMethodName: () => null,
    getTypeName: () => null,
    getThis: () => undefined,
    isEval: () => false,
    isNative: () => false,
    toString: () => lineOf(frame),
  }) as unknown as NodeJS.CallSite;

function withV8Stack(Native: ErrorConstructor): ErrorConstructor {
  function Wrapped(...args: unknown[]): Error {
    const error: Error = Reflect.construct(Native, args, new.target ?? Native);
    setStack(error, framesIn(error.stack ?? ''));
    return error;
  }
  Object.defineProperty(Wrapped, 'name', { value: Native.name });
  Wrapped.prototype = Native.prototype;
  Native.prototype.constructor = Wrapped;
  return Object.setPrototypeOf(Wrapped, Native === NativeError ? Native : Error);
}

for (const name of ['Error', 'TypeError', 'RangeError', 'SyntaxError', 'ReferenceError', 'URIError'] as const)
  Reflect.set(globalThis, name, withV8Stack(globalThis[name] as ErrorConstructor));

Error.stackTraceLimit = 10;
Error.captureStackTrace = (error, above): void => {
  const frames = framesIn(new NativeError().stack ?? '');
  setStack(error, frames.slice(frames.findIndex(({ name }) => name === above?.name) + 1));
};

/** One of the errors in Node's lib/internal/errors.js, whose stacks name their code. */
export function codedError(code: string, message: string, Kind: ErrorConstructor = Error): Error {
  const error = Object.assign(new Kind(message), { code });
  error.stack = error.stack?.replace(':', ` [${code}]:`);
  return error;
}

export function wrongType(name: string, expected: string, value: unknown): Error {
  const message = `The "${name}" argument must be ${expected}. Received ${described(value)}`;
  return codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function described(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (typeof value === 'function') return `function ${value.name}`;
  if (typeof value === 'object') return `an instance of ${value.constructor?.name}`;
  return `type ${typeof value} (${typeof value === 'string' ? `'${value}'` : String(value)})`;
}

/** Linux's numbers, and libuv's words (include/uv.h). */
const SYSTEM_ERRORS: Readonly<Record<string, readonly [number, string]>> = {
  EPERM: [1, 'operation not permitted'],
  ENOENT: [2, 'no such file or directory'],
  EBADF: [9, 'bad file descriptor'],
  EACCES: [13, 'permission denied'],
  EBUSY: [16, 'resource busy or locked'],
  EEXIST: [17, 'file already exists'],
  ENOTDIR: [20, 'not a directory'],
  EISDIR: [21, 'illegal operation on a directory'],
  EFBIG: [27, 'file too large'],
  ENOSPC: [28, 'no space left on device'],
  EROFS: [30, 'read-only file system'],
  ENOTEMPTY: [39, 'directory not empty'],
  EADDRINUSE: [98, 'address already in use'],
  EADDRNOTAVAIL: [99, 'address not available'],
  ECONNRESET: [104, 'connection reset by peer'],
  ETIMEDOUT: [110, 'connection timed out'],
  ECONNREFUSED: [111, 'connection refused'],
  ENOTFOUND: [3008, 'unknown node or service'],
};

export const errnoOf = (code: string): number => -(SYSTEM_ERRORS[code]?.[0] ?? 4094);
export const meaningOf = (code: string): string => SYSTEM_ERRORS[code]?.[1] ?? 'unknown error';
