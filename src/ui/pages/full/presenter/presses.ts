/** When a key went down, which on a busy page is long before it is handled, and whether it is being held. */
export type Press = Pick<KeyboardEvent, 'timeStamp' | 'repeat'>;

/** Nobody reacts to a stop sooner than this. */
const REACTION_MS = 600;

/** Whether a press can be meant for a stop that has been on the wall since then, if it is there yet. */
export const isMeantFor = (shownAt: number | undefined, { timeStamp, repeat }: Press): boolean =>
  shownAt !== undefined && !repeat && timeStamp - shownAt >= REACTION_MS;
