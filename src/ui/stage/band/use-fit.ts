import { type RefObject, useLayoutEffect } from 'react';
import { TYPE } from '../../../scene/kit/scales.ts';

/** The steps of the type scale, from a headline down to ordinary text. */
const SHRINKS = [TYPE.xl, TYPE.l, TYPE.m].map((size) => size / TYPE.xl);
/** The text gets a little smaller rather than touch the edges. */
const SLIGHT_SHRINKS = SHRINKS.slice(0, 2);
const MARGINS_PX = 8;

/** Sets `--shrink` on an element to the largest value at which its text fits. If none does, the keyboard can scroll it. */
export function useFit(element: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const box = element.current;
    if (box === null) return;
    const fitsAt = (shrink: number): boolean => {
      box.style.setProperty('--shrink', String(shrink));
      return box.scrollHeight <= box.clientHeight;
    };
    const hasMarginsAt = (shrink: number): boolean => fitsAt(shrink) && heightIn(box) + MARGINS_PX <= box.clientHeight;
    const fit = (): void => {
      if (SLIGHT_SHRINKS.some(hasMarginsAt) || SHRINKS.some(fitsAt)) box.removeAttribute('tabindex');
      else box.tabIndex = 0;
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

const heightIn = (box: HTMLElement): number =>
  extentOf(
    [...box.children]
      .filter((child) => !child.matches('.visually-hidden'))
      .map((child) => child.getBoundingClientRect()),
  );

const extentOf = (boxes: readonly DOMRect[]): number =>
  Math.max(...boxes.map(({ bottom }) => bottom)) - Math.min(...boxes.map(({ top }) => top));
