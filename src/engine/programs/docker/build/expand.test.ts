// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are a Dockerfile's variables.
import { expect, it } from 'vitest';
import { expand } from './expand.ts';

const VARIABLES = new Map([
  ['A', 'a.b.c'],
  ['EMPTY', ''],
]);

it.each([
  ['$A-${A}$NONE', 'a.b.c-a.b.c'],
  [`'$A' "$A" \\$A "it's" $`, "$A a.b.c $A it's $"],
  ['${EMPTY:-x} ${EMPTY-x} ${NONE-$A}', 'x  a.b.c'],
  ['${EMPTY:+x} ${EMPTY+x}', ' x'],
  ['${A#*.} ${A##*.} ${A%.*} ${A%%.*}', 'b.c c a.b a'],
  ['${A/./-} ${A//./-}', 'a-b.c a-b-c'],
])('expands %s', (text, result) => {
  expect(expand(text, VARIABLES, '\\')).toBe(result);
});

it.each([
  ['${A', "missing '}'"],
  ['${}', 'bad substitution'],
  ['${NONE:?}', 'NONE: is not allowed to be unset'],
  ['${A:1}', 'unsupported modifier (:1)'],
])('refuses %s', (text, why) => {
  expect(() => expand(text, VARIABLES, '\\')).toThrow(why);
});
