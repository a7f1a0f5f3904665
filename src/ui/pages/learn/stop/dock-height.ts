/** Until the reader drags it, the dock in a stop's column takes the room that the words and the task leave. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { useSession } from '../../../session/context.ts';

/** In rem: what a tool gets at the least, and what is enough for working in it. */
const NEEDS = {
  echo: { least: 9.5, enough: 9.5 },
  terminal: { least: 9.5, enough: 12 },
  editor: { least: 14, enough: 19 },
  panes: { least: 20, enough: 26 },
} as const;

export type Need = keyof typeof NEEDS;

/** A terminal that only echoes what is done in the picture is as high as that of free play. */
const ECHO_REM = 13.5;
const ECHO_LINES = 8;

/** Feedback, a hint or a later task. */
const UNDER_WAY = '[data-tone="bad"], [data-tone="plain"], [aria-live] > p, [data-state="done"]';

/** The dock's height in pixels. `shared` holds the column and the dock. */
export function useRoomLeft(
  shared: RefObject<HTMLElement | null>,
  column: RefObject<HTMLElement | null>,
  need: Need,
  staysLow: boolean,
): number {
  const [height, setHeight] = useState(200);
  useLayoutEffect(() => {
    const whole = shared.current;
    const words = column.current;
    if (whole === null || words === null) return;
    const measure = (): void => {
      const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
      const { least, enough } = NEEDS[need];
      const margin = Number.parseFloat(getComputedStyle(words).paddingBottom);
      const left = whole.clientHeight - bottomOf(words) - margin - 2;
      // The introduction scrolls away as a whole, once the reader is past it and the tool needs its room.
      const card = words.querySelector<HTMLElement>(`:scope > section:has(${UNDER_WAY})`);
      const gained = card && left < enough * rem ? card.offsetTop - margin : 0;
      words.toggleAttribute('data-tight', gained > 0);
      const room = Math.max(least * rem, left + gained);
      setHeight(Math.round(staysLow ? Math.min(room, ECHO_REM * rem) : room));
    };
    const sizes = new ResizeObserver(measure);
    const observe = (): void => {
      sizes.disconnect();
      for (const element of [whole, ...words.children]) sizes.observe(element);
      measure();
    };
    const changes = new MutationObserver(observe);
    changes.observe(words, { childList: true });
    observe();
    return () => {
      sizes.disconnect();
      changes.disconnect();
    };
  }, [shared, column, need, staysLow]);
  return height;
}

const bottomOf = ({ children }: HTMLElement): number =>
  Math.max(0, ...[...children].map((one) => (one instanceof HTMLElement ? one.offsetTop + one.offsetHeight : 0)));

/** Whether a command of the stop with this index has printed more than a low terminal shows. */
export function useHasLongOutput(index: number | undefined): boolean {
  const long = useStore(terminalsStore(useSession()), ({ shown, typedAt }) => {
    if (shown === undefined || typedAt?.terminal !== shown.id) return undefined;
    const printed = shown.text.slice(Math.max(0, typedAt.end - shown.from));
    return printed.split('\n', ECHO_LINES + 1).length > ECHO_LINES ? typedAt : undefined;
  });
  const [seen, setSeen] = useState({ index, earlier: long, isLong: false });
  if (seen.index !== index) setSeen({ index, earlier: long, isLong: false });
  else if (!seen.isLong && long !== undefined && long !== seen.earlier) setSeen({ ...seen, isLong: true });
  return seen.isLong;
}
