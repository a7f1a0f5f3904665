import { expect, it } from 'vitest';
import { folded } from './fold.ts';

it('breaks wide rows between words, and leaves all else to the screen', () => {
  expect(folded('web   1/1   Running   app=web\n', 24)).toBe('web   1/1   Running\n    app=web\n');
  expect(folded('web   a-word-wider-than-the-screen', 10)).toBe('web\n    a-word-wider-than-the-screen');
  for (const line of ['web   1/1', 'a sentence and no table', '$ echo   typed by hand'])
    expect(folded(line, 10)).toBe(line);
});
