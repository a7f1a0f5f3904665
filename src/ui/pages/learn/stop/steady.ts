/**
 * On a phone the picture stands below the task, so a longer or shorter text would move it under the reader's finger.
 * From a tap in the picture on, the column keeps its height and scrolls by itself, until the reader turns to a tool.
 */
import { type RefObject, useEffect } from 'react';

/** `page` holds the column and the picture. Each stop begins afresh, and without a stop nothing is kept. */
export function useSteadyPicture(page: RefObject<HTMLElement | null>, stop: number | undefined): void {
  useEffect(() => {
    const element = page.current;
    if (element === null || stop === undefined) return;
    const release = (): void => element.removeAttribute('data-steady');
    const hear = ({ target }: Event): void => {
      if (!(target instanceof Element)) return;
      if (!element.contains(target)) release();
      else if (target.closest('[data-stage]')) hold(element);
    };
    addEventListener('click', hear, true);
    return () => {
      removeEventListener('click', hear, true);
      release();
    };
  }, [page, stop]);
}

function hold(page: HTMLElement): void {
  page.style.setProperty('--steady', `${page.querySelector('main')?.getBoundingClientRect().height}px`);
  page.setAttribute('data-steady', '');
}
