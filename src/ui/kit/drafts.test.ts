import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { TestStorage } from '../testing/storage.ts';
import { Drafts } from './drafts.ts';
import { unsavedWork } from './unsaved.ts';

const KEY = 'draft';
let storage: TestStorage;
let events: EventTarget;

const openTab = (): Drafts => new Drafts({ key: KEY, work: 'lesson', most: 3 });
const tellTabs = (): boolean => events.dispatchEvent(Object.assign(new Event('storage'), { key: KEY }));

/** What the next visit finds. */
function kept(): (string | undefined)[] {
  const tab = openTab();
  return [tab.text, ...tab.others()];
}

beforeEach(() => {
  storage = new TestStorage();
  events = new EventTarget();
  vi.stubGlobal('window', { localStorage: storage });
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.stubGlobal('removeEventListener', events.removeEventListener.bind(events));
});
afterEach(() => vi.unstubAllGlobals());

it('keeps the last version of the draft of each tab, however often they take turns', () => {
  const first = openTab();
  first.edit('Week 1');
  const second = openTab();
  second.replace('Week 2', second.text);
  for (const version of ['a', 'b', 'c']) {
    first.edit(`Week 1${version}`);
    tellTabs();
    second.edit(`Week 2${version}`);
    tellTabs();
  }
  expect(kept()).toEqual(['Week 2c', 'Week 1c']);
});

it('keeps the draft of an open tab when another tab begins with it and writes over it', () => {
  openTab().edit('web');
  const second = openTab();
  for (const text of ['d', 'db']) {
    second.edit(text);
    tellTabs();
  }
  expect(kept()).toEqual(['db', 'web']);
});

it('keeps what another tab has set aside, but no text without work in it', () => {
  const first = openTab();
  const second = openTab();
  second.replace('example', 'lab');
  second.replace('demo', undefined);
  first.replace('exam', 'lecture');
  expect(kept()).toEqual(['exam', 'lecture', 'demo', 'lab']);
});

it('drops the oldest drafts', () => {
  const tab = openTab();
  for (const worked of ['a', 'b', 'c', 'a long one']) tab.replace('new', worked);
  expect(kept()).toEqual(['new', 'a long one', 'c', 'b']);
  tab.replace('new', 'd');
  expect(kept()).toEqual(['new', 'd', 'a long one', 'c']);
});

it('loses nothing in a full storage, warns, and catches up when there is room', () => {
  const tab = openTab();
  tab.replace('lab', 'the oldest draft');
  storage.fill();
  tab.edit('longer lab');
  tab.replace('demo', tab.text);
  expect(kept()).toEqual(['lab', 'the oldest draft']);
  expect(tab.others()).toEqual(['longer lab', 'the oldest draft']);
  expect(unsavedWork.getState()).toEqual(['lesson']);
  storage.room *= 10;
  tab.edit('demo 2');
  expect(kept()).toEqual(['demo 2', 'longer lab', 'the oldest draft']);
  expect(unsavedWork.getState()).toEqual([]);
});

it('has its drafts as long as the page lasts when storage is forbidden, and warns', () => {
  vi.stubGlobal('window', {
    get localStorage(): never {
      throw new DOMException('forbidden', 'SecurityError');
    },
  });
  const tab = openTab();
  tab.replace('demo', 'lab');
  expect([tab.text, ...tab.others()]).toEqual(['demo', 'lab']);
  expect(unsavedWork.getState()).toEqual(['lesson']);
});
