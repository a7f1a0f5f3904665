import { expect, it } from 'vitest';
import { pictureFlaws } from '../../../../testing/pictures/flaws.ts';
import { DESK, PHONE, Reader } from '../../../../testing/pictures/reader.ts';
import { typed } from '../../../kit/sheet/acts.ts';
import { illustration } from '../../../kit/staging.ts';
import { picture } from './picture.ts';

const examples = new Map();

function inLesson(...touch: string[]): Reader {
  const reader = new Reader(picture, examples).example().wait(1_000);
  const staging = illustration(touch, { secrets: { before: reader.cluster.now } });
  reader.focus = { hasControls: false, staging };
  return reader;
}

function wordsOf(reader: Reader): string {
  for (const size of [DESK, PHONE]) expect(pictureFlaws(reader.scene(size))).toEqual([]);
  return reader.words;
}

it('has no verdict until a lesson’s button really sends its request', () => {
  const reader = inLesson('request/*');
  expect(wordsOf(reader)).toContain('checks every request');
  expect(wordsOf(reader.press('request/list-pods').wait(1_000))).toMatch(/2 pods listed.*Allowed/);
  expect(reader.cluster.terminal('1').text).toMatch(/kubectl get pods.*Running/s);
});

it('clears the verdict when a binding changes', () => {
  const reader = inLesson('request/*', 'bind/*').press('request/delete-pods').wait(1_000);
  expect(wordsOf(reader)).toContain('Forbidden');
  expect(wordsOf(reader.press(/bind\/restarter/))).toContain('checks every request');
  expect(wordsOf(reader.press('request/delete-pods').wait(1_000))).toMatch(/deleted.*Allowed/);
});

it('says what would happen in a lesson without buttons, until a request is typed', () => {
  const reader = inLesson('bind/*');
  expect(wordsOf(reader)).toMatch(/^(?!.*listed).*List pods.*would allow it/);
  reader.act(typed('kubectl get secrets -o yaml -n dev --as=system:serviceaccount:dev:robot')).wait(1_000);
  expect(wordsOf(reader)).toMatch(/List Secrets.*Forbidden/);
  reader.act(typed('kubectl get secrets -n dev')).wait(1_000);
  expect(wordsOf(reader)).toContain('would allow it');
});
