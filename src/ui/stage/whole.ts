import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { telling } from './telling.ts';

const whole = createStore<boolean>(() => false);

telling.subscribe(({ told }, before) => {
  if (told?.beat !== before.told?.beat) whole.setState(false);
});

/** A small view shows all of the cluster, and not only the parts of the beat, until another one is told. */
export const showWhole = (): void => whole.setState(true);

export const useShowsWhole = (): boolean => useStore(whole);
