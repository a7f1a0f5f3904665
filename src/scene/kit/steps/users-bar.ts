/** How the users have fared during a story, from the record that the timeline draws too. */
import type { Beat } from '../../../model/protocol/story.ts';
import type { RequestSpan } from '../../../model/runs/run.ts';
import { failuresIn } from '../../../model/traffic/failure-spans.ts';
import type { Moment } from './moments.ts';
import { TEXT } from './text.ts';

export interface Fared extends RequestSpan {
  readonly label: string;
}

/** Requests are counted by the second, and the rules follow a second after a change, so a moment shows so much more. */
const AFTER_MS = 2_000;

/** When each column begins, waits and moments alike, and when the last one ends. Nothing is known beyond `newest`. */
export function edgesOf(moments: readonly Moment[], beats: readonly Beat[], newest: number): number[] {
  const edges = moments.flatMap(({ at, wait, steps }, i) => [
    ...(wait ? [i === 0 ? at - wait.ms : (moments[i - 1] as Moment).until + AFTER_MS] : []),
    ...(steps.length > 0 ? [at] : []),
  ]);
  const last = moments.at(-1);
  if (last === undefined) return [];
  const end = last.steps.length > 0 ? Math.max(last.until, ...beats.map(({ to }) => to)) + AFTER_MS : last.at;
  return [...edges, last.steps.length > 0 ? Math.max(last.at, Math.min(end, newest)) : end];
}

/** The stretches between two times, without gaps. There are none unless users have asked then. */
export function faredBetween(
  requests: readonly RequestSpan[],
  from: number,
  to: number,
  beats: readonly Beat[],
): Fared[] {
  const asked = requests.filter((span) => span.to > from && span.from < to);
  if (asked[0] === undefined) return [];
  const stretches: Fared[] = [];
  let at = Math.max(from, asked[0].from);
  const serve = (until: number): void => {
    const label = stretches.length === 0 ? TEXT.users.served : TEXT.users.again;
    if (until > at) stretches.push({ from: at, to: until, isBad: false, label });
  };
  for (const failure of failuresIn(requests).filter((span) => span.to > from && span.from < to)) {
    serve(failure.from);
    const span = { from: Math.max(failure.from, from), to: Math.min(failure.to, to), isBad: true };
    stretches.push({ ...span, label: failureLabel(span, beats) });
    at = span.to;
  }
  serve(Math.min(to, asked.at(-1)?.to ?? to));
  return stretches;
}

function failureLabel({ from, to }: RequestSpan, beats: readonly Beat[]): string {
  const shares = beats.flatMap(({ fact, to: at }) =>
    fact.say === 'requests-fail' && at >= from && at <= to ? (fact.oneIn ?? 1) : [],
  );
  const [oneIn = 1, other] = new Set(shares);
  return oneIn > 1 && other === undefined ? TEXT.users.oneIn(oneIn) : TEXT.users.fail;
}

/** Where a time lies, if the columns that begin at `edges` begin at `xs`. Time runs evenly within a column. */
export function placeOf(at: number, edges: readonly number[], xs: readonly number[]): number {
  const i = Math.max(
    0,
    edges.slice(0, -1).findLastIndex((edge) => edge <= at),
  );
  const [from = 0, to = from] = edges.slice(i);
  const [left = 0, right = left] = xs.slice(i);
  return to > from ? left + (right - left) * Math.min(1, Math.max(0, (at - from) / (to - from))) : right;
}
