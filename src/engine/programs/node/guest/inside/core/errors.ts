/** Makes the errors of QuickJS look as V8's do: their messages, and a stack that starts with the message. */
import { type Frame, framesIn } from './scripts.ts';

const NativeError = Error;
const CALLEE = /(\bnew )?([\w$]+(?:\([^()]*\))?(?:\??\.[\w$]+(?:\([^()]*\))?)*)$/;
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
  if (!(error instanceof NativeError)) return error;
  const stack: unknown = Object.getOwnPropertyDescriptor(error, 'stack')?.value;
  if (typeof stack !== 'string' || !IS_RAW_STACK.test(stack)) return error;
  error.message = messageFor(error.message, framesIn(stack)[0]);
  setStack(error, () => framesIn(stack));
  return error;
}

/** V8 names the expression that has failed, which only the app's text can tell. */
function messageFor(message: string, frame: Frame | undefined): string {
  const line = (): string => frame?.script.code?.().split('\n')[frame.line - 1] ?? '';
  if (/^not a (function|constructor)$/.test(message)) {
    // QuickJS points at the bracket after what was called.
    const [, isNew, callee] = CALLEE.exec(line().slice(0, (frame?.column ?? 1) - 1)) ?? [];
    const name = callee?.replace(/\([^()]*\)/g, '(...)') ?? '(intermediate value)';
    return `${name} is ${isNew ? 'not a constructor' : message}`;
  }
  if (/^(cannot read property 'Symbol.iterator'|value is not iterable)/.test(message))
    return `${/ of ([\w$.]+)\)/.exec(line())?.[1] ?? '(intermediate value)'} is not iterable`;
  if (message === 'cannot convert to object') {
    const [, property, object] = /\{\s*([\w$]+)[^{}]*\}\s*=\s*([\w$.]+)/.exec(line()) ?? [];
    if (object === undefined) return 'Cannot convert undefined or null to object';
    return `Cannot destructure property '${property}' of '${object}' as it is undefined.`;
  }
  const name = /^'(require|module|exports|__filename|__dirname)' is not defined$/.exec(message)?.[1];
  // From Node's lib/internal/modules/esm/module_job.js.
  if (name !== undefined && frame?.script.path.startsWith('file:'))
    return `${name} is not defined in ES module scope${name === 'require' ? ', you can use import instead' : ''}`;
  const known = MESSAGES.find(([pattern]) => pattern.test(message));
  return known ? message.replace(...known) : message;
}

const placeOf = ({ script, line, column }: Frame): string => `${script.path}:${line}:${column}`;
const lineOf = (frame: Frame): string =>
  frame.name === '<anonymous>' ? placeOf(frame) : `${frame.name} (${placeOf(frame)})`;

/** As in Node, the text is made when it is first read, so it has the name that a subclass has set by then. */
function setStack(error: object, frames: () => readonly Frame[]): void {
  const set = (value: unknown): unknown => {
    Reflect.defineProperty(error, 'stack', { value, writable: true, configurable: true });
    return value;
  };
  const get = (): unknown => {
    const shown = frames().slice(0, Error.stackTraceLimit);
    if (Error.prepareStackTrace) return set(Error.prepareStackTrace(error as Error, shown.map(callSiteOf)));
    const lines = shown.length > 0 ? shown.map(lineOf) : ['node:internal'];
    return set([NativeError.prototype.toString.call(error), ...lines].join('\n    at '));
  };
  Reflect.defineProperty(error, 'stack', { get, set, configurable: true });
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
    const { stack = '' } = error;
    setStack(error, () => framesIn(stack));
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
  const { stack = '' } = new NativeError();
  setStack(error, () => {
    const frames = framesIn(stack);
    return frames.slice(frames.findIndex(({ name }) => name === above?.name) + 1);
  });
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
  ENAMETOOLONG: [36, 'name too long'],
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
