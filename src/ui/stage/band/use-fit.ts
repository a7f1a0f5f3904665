import { type RefObject, useLayoutEffect } from 'react';
import { TYPE } from '../../../scene/kit/scales.ts';

/** The steps of the type scale, from a headline down to ordinary text. */
const SHRINKS = [TYPE.xl, TYPE.l, TYPE.m].map((size) => size / TYPE.xl);
/** The text gets a little smaller rather than touch the edges. */
const SLIGHT_SHRINKS = SHRINKS.slice(0, 2);
const MARGINS_PX = 8;
/** The lines that a quote may be cut to. */
const QUOTED_LINES = [6, 5, 4, 3, 2, 1];

/**
 * Sets `--shrink` on an element to the largest value at which its text fits, if need be in the denser layout that
 * `data-tight` asks for. If none does, a part with `data-quote` is cut. Otherwise the keyboard can scroll the text.
 * A part with `data-optional` is shown only if it then fits whole, and the one with the lowest number is tried first.
 */
export function useFit(element: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const box = element.current;
    if (box === null) return;
    const fitsAt = (shrink: number): boolean => {
      box.style.setProperty('--shrink', String(shrink));
      return box.scrollHeight <= box.clientHeight;
    };
    const hasMargins = (): boolean => heightIn(box) + MARGINS_PX <= box.clientHeight;
    const hasMarginsAt = (shrink: number): boolean => fitsAt(shrink) && hasMargins();
    const hasMarginsInAnyLayout = (shrink: number): boolean => {
      if (hasMarginsAt(shrink)) return true;
      box.toggleAttribute('data-tight', true);
      return box.toggleAttribute('data-tight', hasMarginsAt(shrink));
    };
    const fitsCutTo = (lines: number): boolean => {
      box.style.setProperty('--quoted-lines', String(lines));
      return box.querySelector('[data-quote]') !== null && SHRINKS.some(lines > 1 ? hasMarginsAt : fitsAt);
    };
    const fit = (): void => {
      const optional = optionalIn(box);
      for (const part of optional) part.hidden = true;
      box.removeAttribute('data-tight');
      box.style.removeProperty('--quoted-lines');
      if (SLIGHT_SHRINKS.some(hasMarginsInAnyLayout) || SHRINKS.some(fitsAt) || QUOTED_LINES.some(fitsCutTo))
        box.removeAttribute('tabindex');
      else box.tabIndex = 0;
      for (const part of optional) {
        part.hidden = false;
        part.hidden = !hasMargins();
      }
    };
    // Sizes are known when an observer calls back, so measuring them then forces no layout of the map.
    const sizes = new ResizeObserver(fit);
    const watch = (): void => {
      sizes.disconnect();
      sizes.observe(box);
    };
    const texts = new MutationObserver(watch);
    texts.observe(box, { subtree: true, childList: true, characterData: true });
    watch();
    return () => {
      texts.disconnect();
      sizes.disconnect();
    };
  }, [element]);
}

const optionalIn = (box: HTMLElement): HTMLElement[] =>
  [...box.querySelectorAll<HTMLElement>('[data-optional]')].sort(
    (a, b) => Number(a.dataset.optional) - Number(b.dataset.optional),
  );

const heightIn = (box: HTMLElement): number =>
  extentOf(
    [...box.children]
      .filter((child) => !child.matches('.visually-hidden'))
      .map((child) => child.getBoundingClientRect()),
  );

const extentOf = (boxes: readonly DOMRect[]): number =>
  Math.max(...boxes.map(({ bottom }) => bottom)) - Math.min(...boxes.map(({ top }) => top));
