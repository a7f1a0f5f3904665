/** Each piece of code runs in the sandbox and in Node, whose globals follow the same standards as a browser's. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { expect, test } from 'vitest';
import { run } from '../index.ts';
import type { Ran } from '../job.ts';

const call = (body: string): Ran =>
  run({ code: `function sync() {\n${body}\n}`, request: { children: {} }, now: 0, seed: 1 });

const logOf = (body: string): string =>
  call(body)
    .printed.map(({ text }) => `${text}\n`)
    .join('');

function logInNode(body: string): string {
  let text = '';
  const stream = new Writable({
    write(chunk, _encoding, done) {
      text += chunk;
      done();
    },
  });
  new Function('console', body)(new Console(stream));
  return text;
}

function expectAsInNode(code: string): void {
  const body = `try { ${code} } catch (error) { return [error.name, error instanceof DOMException && error.code]; }`;
  const { value, error } = call(body);
  expect(error).toBeUndefined();
  expect(value).toEqual(JSON.parse(JSON.stringify(new Function(`'use strict'; ${body}`)())));
}

test.each([
  'const at = structuredClone({ at: new Date(5) }).at; return [at instanceof Date, at.getTime()]',
  'const key = {}; const [map, own] = structuredClone([new Map([[key, new Set([1, key])]]), key]); return [...map.get(own)].map((one) => [one === own, one === key])',
  'const one = { list: [] }; one.list.push(one); const copy = structuredClone(one); return [copy.list[0] === copy, copy === one]',
  'const copy = structuredClone({ a: undefined, b: NaN, c: -0, d: 1n, e: Infinity }); return [Object.keys(copy), Object.values(copy).map(String), 1 / copy.c < 0]',
  'const copy = structuredClone(Object.assign([1, , 3], { more: 4 })); return [copy.length, Object.keys(copy)]',
  'const copy = structuredClone(Object.assign(/a+/gi, { lastIndex: 2 })); return [String(copy), copy.lastIndex]',
  "const copy = structuredClone(new RangeError('far', { cause: [1] })); return [copy instanceof RangeError, copy.message, copy.cause]",
  "const copy = structuredClone(Object.assign(new Error('x'), { name: 'Mine', more: 1 })); return [copy.name, Object.keys(copy)]",
  'const bytes = Uint8Array.of(1, 2, 3); const [a, b] = structuredClone([bytes.subarray(1), new DataView(bytes.buffer)]); a[0] = 9; return [[...a], b.getUint8(1), bytes[1]]',
  "return structuredClone([Object(1), Object('a'), Object(false)]).map((one) => [typeof one, one.valueOf()])",
  'class Own { a = 1; get b() { return 2; } toJSON() { return 3; } } const copy = structuredClone(new Own()); return [copy, copy instanceof Own]',
  "return structuredClone({ get a() { return 1; }, [Symbol('b')]: 2, c: Object.create(null) })",
  `const copy = structuredClone(JSON.parse('{"__proto__":{"a":1}}')); return [Object.keys(copy), 'a' in copy]`,
  'let deep = []; for (let i = 0; i < 500; i++) deep = [deep]; return structuredClone(deep).length',
  'return [structuredClone(undefined), structuredClone(null), structuredClone("a")]',
  'return structuredClone()',
  ...['{ go() {} }', '[Symbol()]', 'new WeakMap()', 'Promise.resolve()', '[].keys()'].map(
    (value) => `return structuredClone(${value})`,
  ),
])('structuredClone: %s', expectAsInNode);

test.each([
  "return ['', 'a', 'ab', 'abc', 'sécret ÿ\\0!', 'Ã©', null, undefined, 12].map((one) => [btoa(one), atob(btoa(one))])",
  'const all = String.fromCharCode(...Array(256).keys()); return [btoa(all), atob(btoa(all))]',
  "return atob(btoa('x'.repeat(100000))).length",
  "return ['YQ', 'YQ==', ' Y\\nW\\tI = ', 'YR'].map((one) => atob(one))",
  ...["'€'", "'\\ud800'", "'\\uf780'", '', 'Symbol()'].map((value) => `return btoa(${value})`),
  ...["'*'", "'a'", "'YQ='", "'YQ==YQ=='", "'Y\\u00a0Q'", "'-_-_'", ''].map((value) => `return atob(${value})`),
])('base64: %s', expectAsInNode);

test.each([
  "console.log('%s is %d', 'a', 1)",
  "console.warn('%i, %f and %d', '42.9px', '1.5 s', 'many', 'more', 7)",
  "console.info('%s and %s', 'one')",
  "console.error('100%% of %s, 5% or %x', '%d', 2)",
  "console.log('100%%'); console.log('%s'); console.log(1, '%s', 2); console.log()",
  "console.debug('%cred', 'color: red')",
  "console.log('%s %s %s %d %d %o %O', null, -0, Symbol('a'), 2n, Symbol(), 1, true)",
  'console.log(undefined, NaN, -0, 1n, /a/g, new Date(0), new Date(NaN), function go() {})',
  "console.assert(true, 'no'); console.assert(0, '%d left', 3); console.assert(false)",
  "console.count(); console.count('a'); console.count(); console.countReset(); console.count()",
  "console.group('a'); console.log('b\\nc'); console.groupCollapsed(); console.log('d'); console.groupEnd(); console.groupEnd(); console.log('e')",
])('%s', (body) => expect(logOf(body)).toBe(logInNode(body)));

test.each([
  // Node leaves a fraction, but the standard and the browsers do not.
  ["console.log('%d', 1.5)", '1'],
  ["console.log('%o and %s', { a: [1, 'b'] }, { c: null })", '{"a":[1,"b"]} and {"c":null}'],
  ['console.log({ a: undefined, b: NaN, c: new Set([1]) })', '{"a":undefined,"b":NaN,"c":Set(1) {1}}'],
  ['const map = new Map(); console.log(map.set("me", map))', 'Map(1) {"me"=>[Circular]}'],
  ["console.log('a\\0b')", 'a\\0b'],
  ["console.time('t'); console.timeEnd('t')", 't: 0ms'],
  ['console.table([{ a: 1 }])', '[{"a":1}]'],
])('%s prints %s', (body, line) => expect(logOf(body)).toBe(`${line}\n`));

test('the console has the methods of the standard', () => {
  expect(call('return Object.keys(console).sort()').value).toEqual(Object.keys(new Console(process.stdout)).sort());
});

test('a call can clone a Deployment for each of the most children that it may have', () => {
  const container = { name: 'web', image: 'nginx:1.27', ports: [{ containerPort: 80 }] };
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [container] } };
  const spec = { replicas: 2, selector: { matchLabels: { app: 'web' } }, template };
  const deployment = JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
  const { value } = call(`const one = ${deployment}; return Array.from({ length: 500 }, () => structuredClone(one))`);
  expect(value).toHaveLength(500);
});
