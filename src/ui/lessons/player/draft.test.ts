import { afterEach, expect, it, vi } from 'vitest';
import { TestStorage } from '../../testing/storage.ts';

afterEach(() => vi.unstubAllGlobals());

it('keeps every draft that another replaces, also in the browser', async () => {
  const storage = new TestStorage({ 'orrery.lesson-draft': 'lab', 'orrery.lesson-draft (earlier)': 'demo' });
  vi.stubGlobal('window', { localStorage: storage });
  const { lessonDrafts, reopenDraft } = await import('./draft.ts');
  reopenDraft('lecture');
  expect(lessonDrafts.others()).toEqual(['lab', 'demo']);
  reopenDraft('demo');
  expect(Object.fromEntries(storage.texts)).toEqual({
    'orrery.lesson-draft': 'demo',
    'orrery.lesson-draft (earlier)': 'lecture',
    'orrery.lesson-draft (earlier 2)': 'lab',
  });
});
