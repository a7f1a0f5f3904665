import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fieldsIn, itemsIn, textOfItems, withField } from './fields-in-text.ts';
import { stopsIn } from './stops-in-text.ts';

it('a change of one field leaves the rest of the stop as it was written', () => {
  const stop = '  # First.\n  - name: One\n    do: [a,  b] # Two.\n\n';
  expect(withField(stop, 'name', 'a: b')).toBe(stop.replace('One', "'a: b'"));
  expect(withField(stop, 'say', 'Done.')).toBe(stop.replace('Two.', 'Two.\n    say: Done.'));
  expect(withField('- { name: One }\n', 'minutes', 2)).toBe('- name: One\n  minutes: 2\n');
  expect(fieldsIn('- name: [')).toBeUndefined();
});

it.each(['architecture', 'architecture-lab'])('every field of %s can be replaced and removed', (name) => {
  const text = readFileSync(`src/lessons/course/lectures/${name}.yaml`, 'utf8');
  for (const { from, to } of stopsIn(text)) {
    const stop = text.slice(from, to);
    const fields = fieldsIn(stop) ?? {};
    expect(itemsIn(textOfItems(fields.prepare))).toEqual(fields.prepare);
    for (const key of Object.keys(fields))
      for (const value of [undefined, 'it’s "two"\n\n# lines', fields[key]])
        expect(fieldsIn(withField(stop, key, value))).toEqual({ ...fields, [key]: value });
  }
});

it('commands of several lines come back from their one line', () => {
  const steps = ['cat <<END\na: b\nEND', { apply: 'kind: Pod\nspec: {}\n' }, '{ echo a; }'];
  expect(itemsIn(textOfItems(steps))).toEqual(steps);
});
