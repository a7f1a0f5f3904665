/** Source: Node's lib/assert.js. The messages show both values, but no comparison line by line. */
import { withLacking } from '../core/output.ts';
import { inspect } from './inspect.ts';

type Message = string | Error | undefined;

class AssertionError extends Error {
  constructor({ message, ...details }: { message?: string; actual?: unknown; expected?: unknown; operator?: string }) {
    super(message);
    Object.defineProperty(this, 'name', { value: 'AssertionError', writable: true });
    this.stack = this.stack?.replace('Error', 'AssertionError [ERR_ASSERTION]');
    Object.assign(this, { code: 'ERR_ASSERTION' }, details);
  }
}

function raise(message: Message, otherwise: string, details: object = {}): never {
  throw message instanceof Error ? message : new AssertionError({ message: message ?? otherwise, ...details });
}

// biome-ignore lint/suspicious/noDoubleEquals: this is what `assert.equal` means.
const isLooselyEqual = (a: unknown, b: unknown): boolean => a == b || Object.is(a, b);

export function isDeepEqual(a: unknown, b: unknown, isStrict = true, open: readonly unknown[] = []): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return isStrict ? Object.is(a, b) : isLooselyEqual(a, b);
  if (a === b || open.includes(a)) return true;
  const same = (x: unknown, y: unknown): boolean => isDeepEqual(x, y, isStrict, [...open, a]);
  if (isStrict ? Object.getPrototypeOf(a) !== Object.getPrototypeOf(b) : Array.isArray(a) !== Array.isArray(b))
    return false;
  if (a instanceof Date && Number(a) !== Number(b)) return false;
  if ((a instanceof RegExp || a instanceof Error) && String(a) !== String(b)) return false;
  if (a instanceof Map || a instanceof Set) {
    const others = [...(b as Iterable<unknown>)];
    if (a.size !== others.length || ![...a].every((one) => others.some((other) => same(one, other)))) return false;
  }
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => key in b && same(Reflect.get(a, key), Reflect.get(b, key)))
  );
}

function comparison(operator: string, holds: (a: unknown, b: unknown) => boolean, heading: string, sign: string) {
  return (actual: unknown, expected: unknown, message?: Message): void => {
    if (holds(actual, expected)) return;
    const values = `${inspect(actual)} ${sign} ${inspect(expected)}`;
    raise(message, heading ? `Expected values ${heading}:\n\n${values}\n` : values, { actual, expected, operator });
  };
}

function checkThrown(error: unknown, expected: unknown): void {
  if (expected === undefined || typeof expected === 'string') return;
  const fits = (actual: unknown, wanted: unknown): boolean =>
    wanted instanceof RegExp ? wanted.test(String(actual)) : isDeepEqual(actual, wanted);
  const isRight =
    typeof expected === 'function'
      ? (expected.prototype && error instanceof expected) ||
        (!(expected.prototype instanceof Error) && expected(error) === true)
      : expected instanceof RegExp
        ? fits(error, expected)
        : Object.entries(expected as object).every(([key, value]) => fits(Reflect.get(Object(error), key), value));
  if (!isRight) throw error;
}

function ok(value: unknown, message?: Message): void {
  if (!value)
    raise(message, 'The expression evaluated to a falsy value', { actual: value, expected: true, operator: '==' });
}

const functions = {
  AssertionError,
  ok,
  fail: (message?: Message) => raise(message, 'Failed'),
  equal: comparison('==', isLooselyEqual, '', '=='),
  notEqual: comparison('!=', (a, b) => !isLooselyEqual(a, b), '', '!='),
  strictEqual: comparison('strictEqual', Object.is, 'to be strictly equal', '!=='),
  notStrictEqual: comparison('notStrictEqual', (a, b) => !Object.is(a, b), 'to be strictly unequal', '==='),
  deepEqual: comparison('deepEqual', (a, b) => isDeepEqual(a, b, false), 'to be loosely deep-equal', '!='),
  notDeepEqual: comparison('notDeepEqual', (a, b) => !isDeepEqual(a, b, false), 'not to be loosely deep-equal', '=='),
  deepStrictEqual: comparison('deepStrictEqual', isDeepEqual, 'to be strictly deep-equal', '!=='),
  notDeepStrictEqual: comparison(
    'notDeepStrictEqual',
    (a, b) => !isDeepEqual(a, b),
    'not to be strictly deep-equal',
    '===',
  ),
  match: comparison('match', (text, pattern) => (pattern as RegExp).test(text as string), 'to match', 'does not match'),
  ifError(error: unknown): void {
    if (error !== undefined && error !== null) throw error;
  },
  doesNotThrow: (work: () => void): void => work(),
  throws(work: () => void, expected?: unknown): void {
    try {
      work();
    } catch (error) {
      checkThrown(error, expected);
      return;
    }
    raise(undefined, 'Missing expected exception.');
  },
  rejects: (work: unknown, expected?: unknown): Promise<void> =>
    Promise.resolve(typeof work === 'function' ? work() : work).then(
      () => raise(undefined, 'Missing expected rejection.'),
      (error) => checkThrown(error, expected),
    ),
};

export const strict = Object.assign(ok.bind(undefined), functions, {
  equal: functions.strictEqual,
  notEqual: functions.notStrictEqual,
  deepEqual: functions.deepStrictEqual,
  notDeepEqual: functions.notDeepStrictEqual,
});

export const assert = Object.assign(ok.bind(undefined), functions, { strict });

for (const module of [assert, strict])
  withLacking(module, 'assert.', 'doesNotMatch doesNotReject partialDeepStrictEqual');
