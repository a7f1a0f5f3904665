import type { FrameMessage, FromWorker } from './protocol.ts';

/** The page moves time on by itself for somewhat longer than this: MAX_EXTRAPOLATION_WALL_MS. */
const LONGEST_GAP_MS = 56;

/** In slow motion most frames say only that time has passed as announced. This leaves out up to three of four. */
export function withFewerFrames(say: (message: FromWorker) => void, now: () => number): typeof say {
  let last = { at: 0, state: '' };
  return (message) => {
    if (message.type === 'frame') {
      const { epoch, playback, frame } = message;
      const state = JSON.stringify([epoch, playback, frame.settled, frame.inFlight.map(({ id }) => id)]);
      const isForeseen = playback.rate > 0 && state === last.state && !hasNews(message);
      if (isForeseen && now() - last.at < LONGEST_GAP_MS) return;
      last = { at: now(), state };
    }
    say(message);
  };
}

/** Whether a frame has anything that the next one will not repeat. */
function hasNews({ frame }: FrameMessage): boolean {
  const { now, full, gone, inFlight, faults, planned, settled, nextAt, etcdRevision, users = [], ...news } = frame;
  const isEmpty = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.length === 0);
  return (
    full ||
    users.some(({ ended }) => ended.length > 0) ||
    ![...Object.values(news), ...Object.values(gone ?? {})].every(isEmpty)
  );
}
