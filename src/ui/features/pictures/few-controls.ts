/** A newcomer's free play leaves out the controls that are marked `data-advanced`, until they ask for more. */
import { createStore } from 'zustand/vanilla';
import { isIdea } from '../../../model/view-addresses.ts';
import { store } from '../../kit/stored.ts';
import type { Session } from '../../session/session.ts';
import { NEWCOMER } from './newcomer.ts';
import { LEVELS } from './suggested.ts';

export const hasFewControls = createStore<boolean>(() => false);

function setFewControls(areFew: boolean): void {
  hasFewControls.setState(areFew);
  document.documentElement.toggleAttribute('data-few-controls', areFew);
}

let stopFollowing: (() => void) | undefined;

/** A map has them all, and they go away again back at the shop. */
export function beginWithFewControls({ view }: Session): void {
  store('localStorage', NEWCOMER, 'yes');
  setFewControls(isIdea(view.getState().address));
  stopFollowing = view.subscribe(({ address }, before) => {
    if (address === before.address) return;
    if (!isIdea(address) || address === LEVELS.shop.view) setFewControls(isIdea(address));
  });
}

export function showAllControls(): void {
  store('localStorage', NEWCOMER);
  stopFollowing?.();
  setFewControls(false);
}
