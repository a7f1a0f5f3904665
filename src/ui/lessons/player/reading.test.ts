import { expect, it } from 'vitest';
import { read } from './reading.ts';

it('a lesson that is read in the page may apply an example by its name', () => {
  const text = 'lesson: 2\ntitle: Example\nstops:\n  - name: Apply\n    do:\n      - apply: web.yaml\n    say: Done.\n';
  expect(read(text)).toMatchObject({ lesson: { files: { 'web.yaml': expect.stringContaining('kind: Deployment') } } });
});
