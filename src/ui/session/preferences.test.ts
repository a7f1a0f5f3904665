import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { TestStorage } from '../testing/storage.ts';
import { keepPreferences, preferences, readPreferences } from './preferences.ts';

const storageWith = (text: string): Storage => ({ getItem: () => text }) as unknown as Storage;

it('reads what has the right type, and nothing else', () => {
  const kept = JSON.stringify({ theme: 'dark', leftOpen: 'yes', dockHeight: 300, stranger: 1 });
  expect(readPreferences(() => storageWith(kept))).toEqual({ theme: 'dark', dockHeight: 300 });
  expect(readPreferences(() => storageWith('{"theme":"pink"}'))).toEqual({});
  expect(readPreferences(() => storageWith('not JSON'))).toEqual({});
});

it('leaves the dock as usual where an earlier version had stored its own choice', () => {
  const file = new URL('../../testing/testdata/released/own-manifest.storage.json', import.meta.url);
  const kept = JSON.parse(readFileSync(file, 'utf8'))['orrery.preferences'];
  const opened = readPreferences(() => storageWith(kept));
  expect(opened).toEqual({
    theme: 'system',
    leftOpen: true,
    showPeriodic: false,
    showMinimap: true,
  });
  const kepts: string[] = [];
  const storage = { getItem: () => kept, setItem: (_: string, text: string) => kepts.push(text) };
  keepPreferences(() => storage as unknown as Storage);
  expect(preferences.getState()).toMatchObject({ dockOpen: true, dockHeight: 0 });
  // Who closes it now finds it closed.
  preferences.setState({ dockOpen: false });
  expect(readPreferences(() => storageWith(kepts.at(-1) ?? ''))).toMatchObject({ dockOpen: false });
});

it('keeps the sizes to which the boxes of version 2 were dragged', () => {
  const kept = { version: 2, dockOpen: false, dockHeight: 240, terminalHeight: 300, dockWidth: 520 };
  expect(readPreferences(() => storageWith(JSON.stringify(kept)))).toEqual({ dockHeight: 300, editorWidth: 520 });
});

it('does without a storage that is forbidden', () => {
  keepPreferences(() => {
    throw new DOMException('forbidden', 'SecurityError');
  });
  preferences.setState({ theme: 'dark' });
  expect(preferences.getState().theme).toBe('dark');
});

it('leaves alone what another tab has chosen', () => {
  const storage = new TestStorage();
  keepPreferences(() => storage);
  storage.setItem('orrery.preferences', JSON.stringify({ theme: 'projector', version: 2 }));
  preferences.setState({ dockHeight: 123 });
  expect(readPreferences(() => storage)).toMatchObject({ theme: 'projector', dockHeight: 123 });
});
