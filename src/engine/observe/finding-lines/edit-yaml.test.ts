import { expect, it } from 'vitest';
import { parseYaml } from '../../api/yaml.ts';
import { editYaml } from './edit-yaml.ts';

const read = (text: string): unknown => parseYaml(text).documents[0]?.value;

it.each([
  ['a value, with its comment', 'a:   1 # one\n\nb: 2\n', 'a:   3 # one\n\nb: 2\n'],
  ['quoted values', `a: "x"\nb: 'y'\n`, `a: "z"\nb: 'it''s'\n`],
  ['a text that looks like a number', 'a: x\n', 'a: "80"\n'],
  ['a value in brackets', 'a: { b: [1, 2] } # c\n', 'a: { b: [1, 5] } # c\n'],
  ['a new key in brackets', 'a: {b: 1} # c\n', 'a: {b: 1, c: x} # c\n'],
  ['a new key in a list', 'p:\n- port: 80 # web\nq: 1\n', 'p:\n- port: 80 # web\n  targetPort: 8080\nq: 1\n'],
  ['new keys at two depths', 'a:\n  b: 1', 'a:\n  b: 1\n  c: 2\nd:\n  e: 3'],
  ['a key that goes', 'a: 1\nb:\n  c: 2 # gone\n# stays\nd: 3\n', 'a: 1\n# stays\nd: 3\n'],
  ['another key', 's:\n  name: web\nt: 1\n', 's:\n  app: web\nt: 1\n'],
  ['a longer list', '# a\nl:\n  - x\nm: 1\n', '# a\nl:\n  - x\n  - z\nm: 1\n'],
  ['a block text', 'a: |\n  one\n  two\nb: 1\n', 'a: |\n  one\n  three\nb: 1\n'],
  ['JSON', '{\n  "a": {"b": "x"},\n  "c": 1\n}\n', '{\n  "a": {"b": "y"},\n  "c": 1\n}\n'],
  ['the line ends of Windows', 'a: 1\r\nb: 2\r\nc: 3\r\n', 'a: 1\r\nc: 3\r\nd: 4\r\n'],
])('changes %s, and nothing else', (_, before, after) => {
  expect(editYaml(before, read(before), read(after))).toBe(after);
});

it('declines a change that an anchor would carry to another place', () => {
  const text = 'a: &same {x: 1}\nb: *same\n';
  expect(editYaml(text, read(text), { a: { x: 2 }, b: { x: 1 } })).toBeUndefined();
});
