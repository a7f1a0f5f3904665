// @module-tag slow

import { expect, test } from 'vitest';
import { run } from './index.ts';
import { LIMITS, type Ran } from './job.ts';

const call = (body: string, parent: object = {}, now = 0): Ran =>
  run({ code: `function sync({ parent }) {\n${body}\n}`, request: { parent, children: {} }, now, seed: 1 });

test('data arrives as it was sent', () => {
  const parent = { 12: -5, text: 'é😀\0', list: [null, true, false, 1.5, 2 ** 31 - 1, -(2 ** 31), 2 ** 40, {}, []] };
  expect(call('return parent', parent).value).toEqual(parent);
});

test('errors and log lines have their line', () => {
  expect(call("console.log('é', { a: 1 });\nparent.spec.size")).toMatchObject({
    printed: [{ text: 'é {"a":1}', line: 2 }],
    error: { text: "TypeError: cannot read property 'size' of undefined", line: 3 },
  });
  expect(call('\nnot code').error).toMatchObject({ text: expect.stringMatching(/^SyntaxError/), line: 3 });
});

test.each([
  ['for (;;) {}', 'million steps'],
  ['try { for (;;) {} } catch {} return 1', 'million steps'],
  ["/(a+)+$/.test('a'.repeat(40) + 'b')", 'million steps'],
  ["const text = 'x'.repeat(1e6); for (;;) text.indexOf('y')", 'million steps'],
  ['Array(2 ** 32 - 1).includes(1)', 'million steps'],
  ['String(7n ** 100000n)', 'million steps'],
  ["let text = 'x'; for (;;) text += text", '16 MiB of memory'],
  ['new ArrayBuffer(2e7)', '16 MiB of memory'],
  ['const again = () => again(); again()', 'the stack is full'],
  ["JSON.parse('['.repeat(1e5))", 'the stack is full'],
  ["eval('!'.repeat(1e5) + 1)", 'the stack is full'],
  ["return 'x'.repeat(6e5)", 'larger than 512 KiB'],
])('%s is stopped at the same step each time, and harms no later run', (body, why) => {
  const ran = call(body);
  expect(ran.error?.text).toContain(why);
  expect(call('return 1').value).toBe(1);
  expect(call(body)).toEqual(ran);
});

test('the log of a run is limited', () => {
  const { printed } = call("for (let i = 0; i < 99; i++) console.log('x'.repeat(i ? 1 : 5000))");
  expect(printed).toHaveLength(LIMITS.logLines + 1);
  expect(printed[0]?.text).toHaveLength(LIMITS.logLineLength);
});

test('nothing survives a run, and a run from the cache is like the first', () => {
  const code =
    'let runs = 0; console.log(runs); function sync() { Array.prototype.n = ([].n ?? 0) + 1; return [++runs, [].n]; }';
  const [first, second] = [1, 2].map(() => run({ code, request: { children: {} }, now: 0, seed: 1 }));
  expect(first?.value).toEqual([1, 1]);
  expect(second).toEqual(first);
});

test('the only clock and dice are those of the cluster, and there is no way out', () => {
  const body = 'return [new Date().toString(), Math.random(), typeof fetch, typeof process, typeof setTimeout]';
  expect(call(body, {}, Date.UTC(2026, 6, 1)).value).toEqual([
    'Wed Jul 01 2026 00:00:00 GMT+0000',
    0.6270739405881613,
    ...Array(3).fill('undefined'),
  ]);
  const code = 'const at = Date.now(); const sync = () => at;';
  expect([1, 2].map((now) => run({ code, request: { children: {} }, now, seed: 1 }).value)).toEqual([1, 2]);
});
