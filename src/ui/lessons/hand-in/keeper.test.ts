import { afterEach, expect, it, vi } from 'vitest';
import { TestStorage } from '../../testing/storage.ts';
import { type Keeper, takeOver } from './keeper.ts';

afterEach(() => vi.unstubAllGlobals());

it('a tab that comes back from the history gives way to one that has opened the homework meanwhile', () => {
  const events = new EventTarget();
  vi.stubGlobal('window', { localStorage: new TestStorage() });
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  const openTab = (): (() => void) => {
    const onLoss = vi.fn();
    takeOver({ key: 'homework' } as Keeper, onLoss, new AbortController().signal);
    return onLoss;
  };
  const earlier = openTab();
  const later = openTab();
  events.dispatchEvent(new Event('pageshow'));
  expect(earlier).toHaveBeenCalledOnce();
  expect(later).not.toHaveBeenCalled();
});
