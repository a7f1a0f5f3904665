import { createStore } from 'zustand/vanilla';
import { perSession } from '../../session/per-session.ts';
import type { TEXT } from './text.ts';

/** What the panel of rules shows. A click on a node's rules on the map sets it too. */
export interface RulesPanel {
  readonly chosen?: string;
  readonly how: keyof typeof TEXT.views;
  readonly find: string;
}

export const rulesStore = perSession(() => createStore<RulesPanel>(() => ({ how: 'service', find: '' })));
