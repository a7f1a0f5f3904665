import { immer } from 'zustand/middleware/immer';
import { createStore } from 'zustand/vanilla';

/**
 * A zustand store whose `setState` also takes a function that changes an immer draft. Only small state goes through a
 * draft: a long list is replaced as a whole, with `setState({ list })`, which immer never sees.
 */
export const createImmerStore = <State extends object>(initial: State) => createStore<State>()(immer(() => initial));

export type ImmerStore<State extends object> = ReturnType<typeof createImmerStore<State>>;
