/** Source: Node's lib/util.js. */
import { type Callback, nextTick } from '../core/loop.ts';
import { withLacking } from '../core/output.ts';
import { TextDecoder, TextEncoder } from '../web/text.ts';
import { isDeepEqual } from './assert.ts';
import { format, formatWithOptions, inspect, stripVTControlCharacters } from './inspect.ts';

export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

function promisify(work: Callback & { [PROMISIFIED]?: Callback }): Callback {
  function promised(this: unknown, ...args: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) =>
      work.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value))),
    );
  }
  return work[PROMISIFIED] ?? promised;
}
promisify.custom = PROMISIFIED;

function callbackify(work: (...args: unknown[]) => Promise<unknown>): Callback {
  return function (this: unknown, ...args) {
    const done = args.pop();
    work.apply(this, args).then(
      (value) => nextTick(done, null, value),
      (error) => nextTick(done, error),
    );
  };
}

/** The lines of a `.env` file. Source: Node's src/node_dotenv.cc. */
export function parseEnv(text: string): Record<string, string> {
  const line = /^[ \t]*(?:export +)?([\w.-]+)[ \t]*=[ \t]*(?:(["'`])([\s\S]*?)\2|([^#\n]*))/gm;
  const variables: Record<string, string> = {};
  for (const [, name = '', quote, quoted = '', bare] of text.replaceAll('\r', '').matchAll(line))
    variables[name] = bare?.trim() ?? (quote === '"' ? quoted.replaceAll('\\n', '\n') : quoted);
  return variables;
}

const tagged = (tag: string) => (value: unknown) => Object.prototype.toString.call(value) === `[object ${tag}]`;
const TAGS =
  'ArrayBuffer AsyncFunction DataView Date GeneratorFunction Map Promise RegExp Set Uint8Array WeakMap WeakSet';

export const types = withLacking(
  { ...Object.fromEntries(TAGS.split(' ').map((tag) => [`is${tag}`, tagged(tag)])), isNativeError: tagged('Error') },
  'util.types.',
  'isAnyArrayBuffer isArrayBufferView isBoxedPrimitive isProxy isTypedArray',
);

export const util = withLacking(
  {
    format,
    formatWithOptions,
    inspect,
    stripVTControlCharacters,
    promisify,
    callbackify,
    parseEnv,
    types,
    TextDecoder,
    TextEncoder,
    isArray: Array.isArray,
    isDeepStrictEqual: (a: unknown, b: unknown) => isDeepEqual(a, b),
    deprecate: (work: Callback) => work,
    debuglog: () => Object.assign(() => undefined, { enabled: false }),
    /** Output is no terminal, so it has no colours. */
    styleText: (_style: unknown, text: string) => text,
    inherits(child: Callback, parent: Callback): void {
      Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true });
      Object.setPrototypeOf(child.prototype, parent.prototype);
    },
  },
  'util.',
  'MIMEType aborted getSystemErrorName log parseArgs',
);
