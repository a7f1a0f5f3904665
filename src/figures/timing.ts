/** Gives each picture of a recording its time on the screen. */
import { type Film, type FilmFrame, type FilmRequest, LONGEST_TRAVEL_MS } from '../scene/figure/film.ts';
import type { Box } from '../scene/kit/scene.ts';
import { readingMs } from '../words/reading-time.ts';
import type { Shot } from './recorder.ts';

/** A step is shown at least this long, unless there are so many that the film would drag. */
const STEP_MS = 380;
/** Where no requests flow, the steps are all that there is to see. */
const SLOW_STEP_MS = 650;
const ALL_STEPS_MS = 10_000;
const REQUESTS_MS = 16_000;
/** No more requests are drawn than the eye can follow. */
const REQUESTS_APART_MS = 260;
const MANY_BEADS = 8;

/** Without its captions and its messages, a film is no longer than this. */
const LONGEST_MS = 24_000;
/** A picture's own sentences are many, and the picture says the same, so each gets only so long. */
const OWN_SENTENCE_MS = 2_400;

/** A sentence that would be gone sooner is left out, unless the film waits for it. */
const GLANCE_MS = 1_200;

/** A sentence in which only a number has changed need not be read again. */
const gist = (shot: Shot | undefined): string | undefined => shot?.caption.replace(/\d+/g, '');

/** Up to `realMs` passes as it does in the cluster. Each doubling of a longer wait adds a little. */
const shortened = (ms: number, realMs: number): number => (ms <= realMs ? ms : realMs + 550 * Math.log2(ms / realMs));

/** The index ranges between the shots at which something begins. */
function spans(shots: readonly Shot[], begins: (shot: Shot, i: number) => boolean): [number, number][] {
  const starts = shots.flatMap((shot, i) => (i === 0 || begins(shot, i) ? i : []));
  return starts.map((start, i) => [start, starts[i + 1] ?? shots.length]);
}

/** What a film keeps of a shot. */
export function frameOf(shot: Shot): Omit<FilmFrame, 'startMs'> {
  const { caption, isFiller, position, isStep, moves, isDone } = shot;
  const { width, height, boxes, wires, tints, touches, ways } = shot.scene;
  const scene = { width, height, boxes, wires, ...(tints && { tints }), ...(touches && { touches }) };
  return { scene, ways, caption, ...(isFiller && { isFiller }), position, isStep, moves, isDone };
}

/** For a frame of a live run: one request from each place at which requests set out. */
export function requestsOf({ beads, scene }: Shot): Omit<FilmRequest, 'endMs'>[] {
  const byStart = new Map(beads.map(({ way }) => [JSON.stringify(scene.ways?.[way]?.points[0]), way]));
  return [...byStart.values()].map((way) => ({ way }));
}

type Timed = Pick<Film, 'frames' | 'durationMs' | 'requests'>;

/** If it `beginsWithStill`, the reader has read its first sentence before pressing Play. */
export function timed(shots: readonly Shot[], beginsWithStill = true): Timed {
  const lengths = lengthsOf(shots);
  const unread = makeTimeToRead(shots, lengths, beginsWithStill);
  return filmOf(shots, lengths, unread);
}

const hasRequestsIn = (shots: readonly Shot[]): boolean => shots.some(({ beads, ended }) => beads.length + ended > 0);

/** Changes the lengths in a span so that their sum becomes the wanted one. */
function stretch(lengths: number[], [from, to]: [number, number], wanted: (ms: number) => number): void {
  const sum = lengths.slice(from, to).reduce((all, one) => all + one);
  const scale = wanted(sum) / sum;
  for (let i = from; i < to; i++) lengths[i] = (lengths[i] as number) * scale;
}

/** For how long each shot is shown for the sake of its picture. */
function lengthsOf(shots: readonly Shot[]): number[] {
  const lengths = shots.map(({ position, moves }, i) => {
    const next = shots[i + 1];
    // The reader's own waiting is not played back.
    return next?.moves === moves ? Math.max(0.01, next.position.at - position.at) : 0.01;
  });
  const steps = spans(shots, ({ isStep }) => isStep);
  // Requests are worth watching for longer, the more so where little else happens.
  const hasRequests = hasRequestsIn(shots);
  const leastMs = Math.min(hasRequests ? STEP_MS : SLOW_STEP_MS, ALL_STEPS_MS / steps.length);
  const realMs = hasRequests ? Math.max(1_000, REQUESTS_MS / steps.length) : 1_000;
  for (const span of steps) stretch(lengths, span, (ms) => Math.max(leastMs, shortened(ms, realMs)));
  for (const span of spans(shots, ({ moves }, i) => moves !== shots[i - 1]?.moves))
    stretch(lengths, span, (ms) => Math.min(ms, LONGEST_MS));
  // The next sentence has waited for the picture to come to rest, and the reader need not.
  for (const span of steps) if (shots[span[1]]?.hasWaited) stretch(lengths, span, (ms) => Math.min(ms, STEP_MS));
  for (const span of steps)
    if (shots[span[0]]?.isFlight) stretch(lengths, span, (ms) => Math.max(ms, LONGEST_TRAVEL_MS + 100));
  return lengths;
}

/** Lengthens the shots whose sentences need it, and returns those whose sentences are gone too soon to be shown. */
function makeTimeToRead(shots: readonly Shot[], lengths: number[], beginsWithStill: boolean): Set<Shot> {
  const hasRequests = hasRequestsIn(shots);
  const isWritten = (shot: Shot | undefined): boolean => shot?.isWritten === true;
  const isNews = (shot: Shot, i: number): boolean =>
    isWritten(shot) ? shot.caption !== shots[i - 1]?.caption : gist(shot) !== gist(shots[i - 1]);
  const sentences = spans(shots, isNews).slice(0, -1);
  const unread = new Set<Shot>();
  const read = new Set<string | undefined>();
  for (const span of sentences) {
    const first = shots[span[0]];
    const shownMs = lengths.slice(...span).reduce((all, one) => all + one);
    if (read.has(first?.caption)) continue;
    if (first?.isFiller) {
      if (span[0] > 0 && shownMs < GLANCE_MS) for (const shot of shots.slice(...span)) unread.add(shot);
      continue;
    }
    if (isWritten(first)) read.add(first?.caption);
    const most = isWritten(first) ? Infinity : Math.min(OWN_SENTENCE_MS, LONGEST_MS / sentences.length);
    const needsGlance = span[0] === 0 && (beginsWithStill || !isWritten(first));
    const wanted = Math.min(needsGlance ? GLANCE_MS : most, first?.caption ? readingMs(first.caption, 'normal') : 0);
    const missing = wanted - shownMs;
    // A sentence is read while it is sure to be true, unless that would stop the requests.
    if (hasRequests || !isWritten(first)) stretch(lengths, span, (ms) => Math.max(ms, wanted));
    else if (missing > 0) stretch(lengths, [span[0], span[0] + 1], (ms) => ms + missing);
  }
  return unread;
}

function filmOf(shots: readonly Shot[], lengths: readonly number[], unread: ReadonlySet<Shot>): Timed {
  // Most boxes are the same in many frames, and the page keeps each only once.
  const known = new Map<string, Box>();
  const shared = (box: Box): Box => {
    const key = JSON.stringify(box);
    return known.get(key) ?? (known.set(key, box).get(key) as Box);
  };
  let ms = 0;
  const requests: FilmRequest[] = [];
  const lastOnWay = new Map<string, number>();
  const frames = shots.map((shot, i) => {
    const { beads } = shot;
    const before = lengths[i - 1] ?? 0;
    const now = shot.position.at;
    // A picture knows only its latest requests. They stand for all since the last shot, or they would come in bursts.
    const oldest = beads.length >= MANY_BEADS ? Math.min(...beads.map(({ sentAt }) => sentAt)) : 0;
    const since = Math.max(oldest, shots[i - 1]?.position.at ?? now);
    for (const { sentAt, way } of before > 0 ? beads : []) {
      const endMs = Math.round(ms - before * Math.min(1, (now - sentAt) / Math.max(1, now - since)));
      if (endMs - (lastOnWay.get(way) ?? -Infinity) < REQUESTS_APART_MS) continue;
      lastOnWay.set(way, endMs);
      requests.push({ endMs, way });
    }
    const startMs = Math.round(ms);
    ms += Math.max(1, lengths[i] as number);
    const frame = frameOf(shot);
    const scene = { ...frame.scene, boxes: frame.scene.boxes.map(shared) };
    return { ...frame, scene, startMs, ...(unread.has(shot) && { caption: '', isFiller: true }) };
  });
  return {
    frames,
    durationMs: frames.at(-1)?.startMs ?? 0,
    requests: requests.sort((one, other) => one.endMs - other.endMs),
  };
}
