import { expect, it } from 'vitest';
import { parseYaml } from '../../../engine/cluster.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { BlockReader } from './block-reader.ts';
import { statefulSet } from './test-dumps.ts';

const VALUES = [
  '',
  'no',
  '0644',
  'a: b',
  'one\n\n  two: 2\n- three\n\n',
  'word '.repeat(40),
  'é"\\',
  1.5,
  null,
  false,
  {},
  [],
  [['a']],
];

it.each([
  goYaml(statefulSet({ name: 'db', on: [0] })),
  goYaml(VALUES.map((value) => ({ first: value, list: [value], 'f:key': { on: 1 }, last: value }))),
  '- mode: 0644\n  enabled: yes\n  empty:\n  folded: onelong\n    line\n  inner:\n    - a: false # why\n',
])('reads what the parser reads (%#)', (text) => {
  expect(new BlockReader().read(text)).toEqual(parseYaml(text).documents[0]?.value);
});

it.each(['- a: &x 1\n  b: *x\n', '- a: 1\n b: 2\n', '- a:\n    text\n', '- a: [1\n', '- a:\n\n    b: 1\n'])(
  'leaves %j to the parser',
  (text) => {
    expect(new BlockReader().read(text)).toBeUndefined();
  },
);
