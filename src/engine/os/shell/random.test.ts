// @module-tag slow

import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { always, damaged, textOf } from '../../testing/arbitrary-text.ts';
import { builtins } from './builtins.ts';
import { regex } from './regex.ts';
import { specials } from './special-builtins.ts';
import { quoted } from './state.ts';
import { Box } from './test-box.ts';

const SYNTAX = [
  ...';|&()<>{}[]$"\'`\\*#=!/\n -01',
  ...'$( $(( )) ${ << 2>&1 if then fi do done break return exit exec constructor __proto__'.split(' '),
];
const ARGUMENTS = [
  '',
  ...'- -- f /tmp / . 0 -1 1.5 99999999999 1-3 a [ %s %9999d \\ {} ; + -n -c -f -d -e -i -s -k -t -w -r -l -I constructor'.split(
    ' ',
  ),
];
const scripts =
  readFileSync(new URL('../../testdata/shell/busybox.txt', import.meta.url), 'utf8').match(/(?<=^\$ ).*/gm) ?? [];
const calls = fc
  .tuple(
    fc.constantFrom(...Object.keys({ ...builtins, ...specials })),
    fc.array(fc.constantFrom(...ARGUMENTS), { maxLength: 4 }),
  )
  .map(([name, words]) => `seq 3 > f; echo a b | ${quoted([name, ...words])}`);

test.each([
  ['pieces of syntax', textOf(SYNTAX, ' ')],
  ['a damaged script', damaged(scripts, SYNTAX)],
  ['a tool with any arguments', calls],
])('%s ends with an exit code, or waits', (_what, script) => {
  const ends = (text: string): void =>
    expect(new Box(['sh', '-c', text]).run(30).code ?? 0).toSatisfy((code: number) => code === (code & 255));
  always(script, ends);
});

test('an expression matches first where that of JavaScript does', () => {
  const piece = fc.tuple(
    fc.constantFrom('a', 'b', '.', '[^a]', '(ab|a)', '(a*)', '(^a|b$)'),
    fc.constantFrom('', '*', '+', '?', '{2}', '{1,2}', '|'),
  );
  const source = fc.array(piece, { maxLength: 4 }).map((pieces) => pieces.flat().join(''));
  always(fc.tuple(source, fc.string({ unit: fc.constantFrom(...'abc') })), ([pattern, text]) =>
    expect(regex(pattern).find(text)?.start).toBe(new RegExp(pattern).exec(text)?.index),
  );
});
