/** Keeps a figure's controls in step with its film. */
import type { Tick } from '../../../../scene/figure/live.ts';
import { type Controls, ICONS, named, showShare } from '../controls.ts';
import { h, icon } from '../dom.ts';
import type { FigureView } from '../view.ts';

const SIGNS = { ...ICONS, pause: 'M4 3h2v10H4zm6 0h2v10h-2z' };

/** Each move of the thumb lays out and paints the page, which leaves 25 kB of garbage that Chromium frees late. */
const THUMB_EVERY_MS = 100;
const movedAt = new WeakMap<HTMLInputElement, number>();

interface Progress {
  readonly state: 'play' | 'pause' | 'replay';
  /** Of the whole run, from 0 to 1. */
  readonly share: number;
  readonly moves: number;
  readonly isDone: boolean;
}

/** While a run is computed, the outdated picture fades, and a sign on it says why. */
export function showBusy({ element: figure, words }: FigureView, isBusy: boolean): void {
  figure.ariaBusy = `${isBusy}`;
  const shown = figure.querySelector('.busy');
  if (!isBusy) shown?.remove();
  if (!isBusy || shown) return;
  const sign = h('p', { className: 'note busy' }, words.simulating);
  figure.append(sign);
  sign.animate({ opacity: [0, 1] }, { delay: 400, duration: 200, fill: 'backwards' });
}

export function showProgress(controls: Controls | undefined, { state, share, moves, isDone }: Progress): void {
  if (controls === undefined) return;
  const { play, track, again, task, done, words } = controls;
  if (play && play.title !== words[state]) {
    const sign = icon(SIGNS[state]);
    if (state === 'replay') sign.style.fill = 'none';
    named(play, words[state]).replaceChildren(sign);
  }
  const now = performance.now();
  if (track && (state !== 'pause' || now - (movedAt.get(track) ?? 0) >= THUMB_EVERY_MS)) {
    movedAt.set(track, now);
    showShare(track, share);
  }
  if (again) again.ariaDisabled = `${moves === 0}`;
  task?.classList.toggle('done', isDone);
  if (isDone !== (done.textContent !== '')) done.textContent = isDone ? words.done : '';
}

/** Shows the cluster's time, unless the picture does. */
export function showClock({ clock, words }: Controls, { elapsedMs, frame }: Tick): void {
  clock.hidden = frame.scene.boxes.some(({ id }) => id === 'clock');
  const seconds = Math.floor(elapsedMs / 1000);
  clock.textContent = `${words.clock} ${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`;
}
