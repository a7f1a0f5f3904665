/** Rules for the tests in e2e/ that can be checked without a browser, and so also for those that CI does not run. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { messageAt } from '../e2e/words.ts';
import { cataloguesOf, messagesOf } from '../scripts/texts/catalogues.ts';

const SOURCES = readdirSync('e2e', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => ({ file, code: readFileSync(`e2e/${file}`, 'utf8').replace(/^ *(\/\/|\/?\*).*/gm, '') }));

/** Each first group of the pattern, with the file that it is in. */
const found = (pattern: RegExp) =>
  SOURCES.flatMap(({ file, code }) => [...code.matchAll(pattern)].map(([, text = '']) => ({ file, text })));

function exists(key: string): boolean {
  try {
    return messageAt(key) !== '';
  } catch {
    return false;
  }
}

it('they name only messages that exist', () => {
  const keys = found(/\b(?:say|like)\(\s*'([^']+)'/g);
  expect(keys).not.toEqual([]);
  expect(keys.filter(({ text }) => !exists(text))).toEqual([]);
});

it('they repeat no sentence of a catalogue', () => {
  const sentences = new Set([...messagesOf(cataloguesOf('en')).values()].filter((text) => /^[A-Z].* .* /.test(text)));
  expect(found(/'((?:[^'\\\n]|\\.)*)'/g).filter(({ text }) => sentences.has(text))).toEqual([]);
});

it('they never wait for real time to pass', () => {
  expect(found(/(waitForTimeout)/g)).toEqual([]);
});
