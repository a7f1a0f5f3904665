import type { StoreApi } from 'zustand/vanilla';

/** Resolves with a store's state as soon as something holds of it. */
export function when<State>(store: StoreApi<State>, holds: (state: State) => boolean): Promise<State> {
  return new Promise((resolve) => {
    const look = (state: State): void => {
      if (!holds(state)) return;
      stop();
      resolve(state);
    };
    const stop = store.subscribe(look);
    look(store.getState());
  });
}
