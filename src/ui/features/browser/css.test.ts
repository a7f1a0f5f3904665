import { expect, it } from 'vitest';
import { type Files, withFiles } from './css.ts';

const SHEETS: Readonly<Record<string, string>> = {
  'http://app/css/a.css': '@import "b.css"; a{background:url(../dot.png)}',
  'http://app/css/b.css': '@import url(a.css); b{color:red}',
};
const files: Files = {
  sheet: (address) => (SHEETS[address] === undefined ? undefined : { address, text: SHEETS[address] }),
  picture: (address) => (/^http:\/\/app\/(dot|a%20\(1\))\.png$/.test(address) ? 'data:image/png;base64,AA' : undefined),
};
const filled = (css: string): string => withFiles(css, 'http://app/', files).replace(/\s+/g, ' ').trim();
const DOT = 'url("data:image/png;base64,AA")';

it('resolves addresses against their own sheet, and ends a circle of imports', () => {
  expect(filled("@import 'css/a.css';")).toBe(`b{color:red} a{background:${DOT}}`);
});

it('keeps the conditions of an import', () => {
  expect(filled('@import url("css/a.css") layer(base) print;')).toMatch(/^@media print \{@layer base \{ b\{/);
});

it.each([
  ['a{background:URL( "a (1).png#x" )}', `a{background:${DOT}}`],
  ['a{background:url(https://example.com/x.png)}', 'a{background:url("data:,")}'],
  ['@import url(https://example.com/css?wght@400;700); a{}', 'a{}'],
  ['/* url(dot.png) */a{content:"url(dot.png)";fill:url(#red)}', 'a{content:"url(dot.png)";fill:url(#red)}'],
  ['@font-face{src:url(dot.png)}a{}', 'a{}'],
])('fills %s', (css, expected) => {
  expect(filled(css)).toBe(expected);
});

it('reads a long address or string that is never closed', () => {
  expect(filled(`a{background:url(dot.png${' '.repeat(700_000)}`)).toBe(`a{background:${DOT}`);
  const string = `"${'\\"'.repeat(300_000)} url(dot.png)`;
  expect(filled(string) === string).toBe(true);
});
