/** What 17140cd0 left in a browser. e2e/released.spec.ts has the keys that only a whole page reads. */
import { afterEach, expect, it, vi } from 'vitest';
import { keptBy, sample, storageWith } from '../../server/test-released.ts';
import { isFirstVisit } from '../kit/first-visit.ts';
import { wantedLanguage } from '../kit/language.ts';
import { keptTheme } from '../session/manual-theme.ts';
import { progress, takeIn } from './learn/progress/progress.ts';

/** A browser at the plain address, which has only these keys of the visitor's. */
function openBrowserWith(...keys: string[]): void {
  const items = Object.entries(keptBy('visitor').localStorage).filter(([key]) => keys.includes(key));
  const globals = {
    localStorage: storageWith(Object.fromEntries(items)),
    sessionStorage: storageWith({}),
    location: new URL('https://example.org/orrery/'),
    history: { state: null },
  };
  vi.stubGlobal('window', globals);
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
}

afterEach(() => void vi.unstubAllGlobals());

it('the language and the theme of the manual are kept, and still lead to the first visit', () => {
  openBrowserWith('orrery.language', 'orrery-manual.theme');
  expect([wantedLanguage(), keptTheme(), isFirstVisit()]).toEqual(['de', 'dark', true]);
});

it('whoever has had the first visit does not get it again', () => {
  openBrowserWith('orrery.welcomed');
  expect(isFirstVisit()).toBe(false);
});

it.each(['17140cd0', 'c8ab79a5'])('a file of progress of %s is taken in whole', (version) => {
  const text = sample(`${version}/progress.json`);
  progress.setState({ lessons: {} });
  expect(takeIn(text)).toBe(true);
  expect(progress.getState().lessons).toEqual(JSON.parse(text).lessons);
});
