import { expect, test } from 'vitest';
import { goRegex, PatternError } from './go.ts';

function outcome(pattern: string, text = ''): string | undefined {
  const regex = goRegex(pattern);
  return regex instanceof PatternError
    ? regex.message.replace('error parsing regexp: ', '')
    : regex.find(text)?.groups[0];
}

test.each(['^([a-z0-9]+-?)+$', '^(a|a)*$', '(a*)*b', '^(a{1,30}){1,30}$', '^(.*a){20}$'])(
  '%s is answered, though backtracking would never end',
  (pattern) => {
    expect(outcome(pattern, `${'a'.repeat(2000)}!`)).toBeUndefined();
  },
);

// What Go 1.25 answers.
test.each([
  ['a|ab', 'ab', 'a'],
  ['(?U)a+', 'aa', 'a'],
  ['a(?i:b)c', 'aBC aBc', 'aBc'],
  ['^.$', '😀', '😀'],
  ['a$', 'a\n', undefined],
  ['(?m)^b$', 'a\nb\n', 'b'],
  ['\\s', '\u00a0', undefined],
  ['[[:^alpha:]\\p{Greek}]+', 'aβ1b', 'β1'],
  ['[]a-]+', 'x]-a', ']-a'],
  ['\\Q.*\\E+', 'a.**', '.**'],
  ['a{,2}', 'a{,2}', 'a{,2}'],
  ['\\x41\\101\\x{41}\\z', 'AAA', 'AAA'],
])('%s finds in %j: %j', (pattern, text, found) => {
  expect(outcome(pattern, text)).toBe(found);
});

test.each([
  ['^(?!a)', 'invalid or unsupported Perl syntax: `(?!`'],
  ['(?<=a)b', 'invalid named capture: `(?<=a)b`'],
  ['(a)\\1', 'invalid escape sequence: `\\1`'],
  ['a\\Z', 'invalid escape sequence: `\\Z`'],
  ['a++', 'invalid nested repetition operator: `++`'],
  ['*.txt', 'missing argument to repetition operator: `*`'],
  ['a{1001}', 'invalid repeat count: `{1001}`'],
  ['(a{100}){11}', 'invalid repeat count: `{11}`'],
  ['x[a-z', 'missing closing ]: `[a-z`'],
  ['[z-a]', 'invalid character class range: `z-a`'],
  ['\\p{Nothing}', 'invalid character class range: `\\p{Nothing}`'],
  ['(a', 'missing closing ): `(a`'],
  ['a)', 'unexpected ): `a)`'],
  ['a\\', 'trailing backslash at end of expression: ``'],
])('%s is refused: %s', (pattern, message) => {
  expect(outcome(pattern)).toBe(message);
});
