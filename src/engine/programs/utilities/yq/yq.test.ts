import { expect, it } from 'vitest';
import { typist } from '../../../testing/typist.ts';
import recorded from './recorded.json';

const { cluster, run } = typist();
cluster.submitFiles('1', recorded.files);
cluster.advance(1_000);

it.each(Object.entries(recorded.printed))('prints what the real yq does: %s', (line, printed) => {
  run(`${line} > out`);
  expect(cluster.laptopFile('out')).toBe(printed);
});

it('changes a file in place, and keeps the text of all other values', () => {
  run(`printf '# top\\nv: 1.10\\nok: yes # why\\nmode: 0644\\nn: 1\\n' > d.yaml; yq -i '.n = 2' d.yaml`);
  expect(cluster.laptopFile('d.yaml')).toBe('# top\nv: 1.10\nok: yes # why\nmode: 0644\nn: 2\n');
});

it.each([
  '.a style="double"',
  'explode(.)',
  'if .a then 1 else 2 end',
  '.kind | ascii_upcase',
  '.spec *+ .spec',
  '.kind - 1',
])('refuses %s, and leaves the file alone', (expression) => {
  expect(run(`yq -i '${expression}' b.yaml`)).toMatch(/^orrery: .* is not modelled$/);
  expect(cluster.laptopFile('b.yaml')).toBe(recorded.files['b.yaml']);
});
