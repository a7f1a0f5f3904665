import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => vi.unstubAllGlobals());

it('keeps every draft that another replaces, also in the browser', async () => {
  const kept = new Map([
    ['orrery.lesson-draft', 'lab'],
    ['orrery.lesson-draft (earlier)', 'demo'],
  ]);
  const localStorage = {
    getItem: kept.get.bind(kept),
    setItem: kept.set.bind(kept),
    removeItem: kept.delete.bind(kept),
  };
  vi.stubGlobal('window', { localStorage });
  const { earlierDrafts, reopenDraft } = await import('./draft.ts');
  reopenDraft('lecture');
  expect(earlierDrafts()).toEqual(['lab', 'demo']);
  reopenDraft('demo');
  expect([...kept.values()]).toEqual(['demo', 'lecture', 'lab']);
});
