import type { FrameMessage, FromWorker } from '../../model/channel/messages.ts';
import type { UsersView } from '../../model/views/users.ts';

/** The page moves time on by itself for somewhat longer than this: MAX_EXTRAPOLATION_WALL_MS. */
const LONGEST_GAP_MS = 72;
/** As many as the engine puts into one frame. */
const MOST_ENDED = 40;

/**
 * In slow motion most frames say only that time has passed as announced, and which requests have ended. This leaves out up
 * to three of four, and passes their requests on with the next one.
 */
export function withFewerFrames(say: (message: FromWorker) => void, now: () => number): typeof say {
  let last = { at: 0, state: '' };
  let heardAt = 0;
  let leftOut: readonly UsersView[] | undefined;
  return (message) => {
    if (message.type !== 'frame') return say(message);
    const { epoch, playback, frame } = message;
    const state = JSON.stringify([epoch, playback, frame.settled, frame.inFlight.map(({ id }) => id)]);
    const isForeseen = playback.rate > 0 && state === last.state && !hasNews(message);
    const nextAt = 2 * now() - heardAt;
    heardAt = now();
    const users = frame.full ? frame.users : frame.users?.map((view) => withEarlier(view, leftOut));
    const isLeftOut = isForeseen && nextAt - last.at < LONGEST_GAP_MS;
    leftOut = isLeftOut ? users : undefined;
    if (isLeftOut) return;
    last = { at: now(), state };
    say(users ? { ...message, frame: { ...frame, users } } : message);
  };
}

function withEarlier(view: UsersView, earlier: readonly UsersView[] | undefined): UsersView {
  const ended = earlier?.find(({ name }) => name === view.name)?.ended ?? [];
  return { ...view, ended: [...ended, ...view.ended].slice(-MOST_ENDED) };
}

/** Whether a frame has anything that the next one will not repeat. */
function hasNews({ frame }: FrameMessage): boolean {
  const { now, full, gone, inFlight, faults, planned, settled, nextAt, etcdRevision, refused, users, ...news } = frame;
  const isEmpty = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.length === 0);
  return (
    full || frame.listeners !== undefined || ![...Object.values(news), ...Object.values(gone ?? {})].every(isEmpty)
  );
}
