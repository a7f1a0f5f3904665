/** On a phone the column has a limited height, above all while the keyboard is open. */
import { type RefObject, useEffect } from 'react';
import { TOUCH } from '../../../kit/use-media.ts';

/** Hides a line that the column's lower edge would cut through, and closes the keyboard to make room for feedback. */
export function useShortColumn(ref: RefObject<HTMLElement | null>, isDocked: boolean): void {
  useEffect(() => {
    const column = ref.current;
    if (column === null || !isDocked) return;
    const measure = (): void => hideCutLine(column);
    const sizes = new ResizeObserver(measure);
    const changes = new MutationObserver((records) => {
      if (records.some(({ addedNodes }) => [...addedNodes].some(isFeedback))) closeIdleKeyboard();
      measure();
    });
    const listening = new AbortController();
    sizes.observe(column);
    changes.observe(column, { childList: true, subtree: true });
    for (const name of ['scroll', 'animationend']) column.addEventListener(name, measure, { signal: listening.signal });
    return () => {
      sizes.disconnect();
      changes.disconnect();
      listening.abort();
      column.removeAttribute('data-cut');
    };
  }, [ref, isDocked]);
}

const isFeedback = (node: Node): boolean => node instanceof Element && node.matches('[data-tone], :has([data-tone])');

function closeIdleKeyboard(): void {
  const prompt = document.querySelector<HTMLInputElement>('[data-low="true"] [data-prompt]:focus');
  if (prompt?.value === '' && matchMedia(TOUCH).matches) prompt.blur();
}

function hideCutLine(column: HTMLElement): void {
  const { top, bottom } = column.getBoundingClientRect();
  const actions = column.querySelector<HTMLElement>('[data-actions]');
  const edge = actions?.offsetHeight ? Math.min(bottom, actions.getBoundingClientRect().top) : bottom - 1;
  const cut =
    column.scrollHeight > column.clientHeight
      ? linesIn(column).filter((line) => line.top < edge && line.bottom > edge + 1)
      : [];
  column.toggleAttribute('data-cut', cut.length > 0);
  if (cut.length === 0) return;
  column.style.setProperty('--cut-from', `${Math.min(...cut.map((line) => line.top)) - top}px`);
  column.style.setProperty('--cut-to', `${edge - top}px`);
}

function linesIn(column: HTMLElement): DOMRect[] {
  const walker = document.createTreeWalker(column, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  const lines: DOMRect[] = [];
  while (walker.nextNode()) {
    range.selectNodeContents(walker.currentNode);
    lines.push(...range.getClientRects());
  }
  return lines;
}
