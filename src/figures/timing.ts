/** Gives each picture of a recording its time on the screen. */
import type { Film, FilmRequest } from '../scene/figure/film.ts';
import type { Shot } from './recorder.ts';

/** A step is shown at least this long, unless there are so many that the film would drag. */
const STEP_MS = 380;
const ALL_STEPS_MS = 10_000;
/** No more requests are drawn than the eye can follow. */
const REQUESTS_APART_MS = 260;

const readingMs = (caption: string): number => (caption === '' ? 0 : 700 + 45 * caption.length);

/** Up to a second passes as it does in the cluster. Each doubling of a longer wait adds a little. */
const shortened = (ms: number): number => (ms <= 1000 ? ms : 1000 + 550 * Math.log2(ms / 1000));

/** The index ranges between the shots at which something begins. */
function spans(shots: readonly Shot[], begins: (shot: Shot, i: number) => boolean): [number, number][] {
  const starts = shots.flatMap((shot, i) => (i === 0 || begins(shot, i) ? i : []));
  return starts.map((start, i) => [start, starts[i + 1] ?? shots.length]);
}

export function timed(shots: readonly Shot[]): Pick<Film, 'frames' | 'durationMs' | 'requests'> {
  const lengths = shots.map(({ position, moves }, i) => {
    const next = shots[i + 1];
    // The reader's own waiting is not played back.
    return next?.moves === moves ? Math.max(0.01, next.position.at - position.at) : 0.01;
  });
  const stretch = ([from, to]: [number, number], wanted: (ms: number) => number): void => {
    const sum = lengths.slice(from, to).reduce((all, one) => all + one);
    const scale = wanted(sum) / sum;
    for (let i = from; i < to; i++) lengths[i] = (lengths[i] as number) * scale;
  };
  const steps = spans(shots, ({ isStep }) => isStep);
  const leastMs = Math.min(STEP_MS, ALL_STEPS_MS / steps.length);
  for (const span of steps) stretch(span, (ms) => Math.max(leastMs, shortened(ms)));
  for (const span of spans(shots, ({ caption }, i) => caption !== shots[i - 1]?.caption).slice(0, -1))
    stretch(span, (ms) => Math.max(ms, readingMs(shots[span[0]]?.caption ?? '')));

  let ms = 0;
  const requests: FilmRequest[] = [];
  const lastOnWay = new Map<string, number>();
  const frames = shots.map(({ ended, beads, scene: { cardOfPod, ways, empty: _, ...scene }, ...shot }, i) => {
    const before = lengths[i - 1] ?? 0;
    const [since, now] = [shots[i - 1]?.position.at ?? shot.position.at, shot.position.at];
    for (const { sentAt, way } of before > 0 ? beads : []) {
      const endMs = Math.round(ms - before * Math.min(1, (now - sentAt) / Math.max(1, now - since)));
      if (endMs - (lastOnWay.get(way) ?? -Infinity) < REQUESTS_APART_MS) continue;
      lastOnWay.set(way, endMs);
      requests.push({ endMs, way, isBad: false });
    }
    // Failures first, so that a sample never hides them; then each pod in turn.
    const each = [...ended.slice(i % Math.max(1, ended.length)), ...ended]
      .slice(0, ended.length)
      .sort((one, other) => Number(other.isBad) - Number(one.isBad));
    const count = Math.min(
      each.reduce((sum, one) => sum + one.count, 0),
      Math.ceil(before / REQUESTS_APART_MS),
    );
    for (let k = 0; k < count && cardOfPod !== undefined; k++) {
      const { pod, isBad } = each[k % each.length] as Shot['ended'][number];
      const endMs = Math.round(ms - (before * (count - 1 - k)) / count);
      if (
        (isBad && !requests.at(-1)?.isBad) ||
        endMs - (requests.at(-1)?.endMs ?? -Infinity) >= REQUESTS_APART_MS * 0.7
      )
        requests.push({ endMs, way: cardOfPod?.[pod] ?? '', isBad });
    }
    const startMs = Math.round(ms);
    ms += Math.max(1, lengths[i] as number);
    return { ...shot, scene, ways, startMs };
  });
  return {
    frames,
    durationMs: frames.at(-1)?.startMs ?? 0,
    requests: requests.sort((one, other) => one.endMs - other.endMs),
  };
}
