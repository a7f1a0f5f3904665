/** The small parts of a drill's sentences. Names stand between backticks. */
import english from '../../languages/en/drill.json' with { type: 'json' };
import { type Downtime, LONGEST_SECONDS } from '../../model/drill-rows.ts';
import type { DrillFailure } from '../../model/drill-survey.ts';
import { catalogue } from '../../words/catalogue.ts';
import { allOf } from '../../words/lists.ts';
import { groupsOf } from './groups.ts';

export const TEXT = catalogue('drill', english);

export const MOST_NAMES = 5;

export const code = (name: string): string => `\`${name}\``;

export const plain = (sentence: string): string => sentence.replaceAll('`', '');

export const listOf = (items: readonly string[], most = MOST_NAMES): string =>
  allOf(items.length > most + 1 ? [...items.slice(0, most), TEXT.more(items.length - most)] : items);

/** A longer time is rounded to minutes. */
export const timeOf = (seconds: number): string =>
  seconds < 100 && seconds !== 60 ? TEXT.seconds(seconds) : TEXT.minutes(Math.round(seconds / 60));

/** Each workload once. */
export const keysOf = (all: readonly { readonly workload: string }[]): string[] => [
  ...new Set(all.map(({ workload }) => workload)),
];

/** The longest downtime of each workload. Those that last come first, and then the weightiest. */
export const worstOf = (all: readonly Downtime[]): Downtime[] =>
  groupsOf(
    all.toSorted((a, b) => +b.isLasting - +a.isLasting || b.seconds - a.seconds),
    ({ workload }) => workload,
  )
    .map(([worst]) => worst)
    .sort((a, b) => +b.isLasting - +a.isLasting || b.weight - a.weight);

/** `6 min`, `up to 20 s` or `over 7 min`. */
export function lengthOf(all: readonly Downtime[]): string {
  const times = all.map(({ seconds, isLasting }) => (isLasting ? '' : timeOf(seconds)));
  if (times.includes('')) return TEXT.over(timeOf(LONGEST_SECONDS));
  const time = timeOf(Math.max(...all.map(({ seconds }) => seconds)));
  return times.every((one) => one === time) ? time : TEXT.upTo(time);
}

/** A count of requests rests on assumptions, so it gets two digits at most. */
export const rounded = (count: number): number => Number(count.toPrecision(count > 20 && count < 100 ? 1 : 2));

export interface Namer {
  names(keys: readonly string[], most?: number): string;
  name(key: string): string;
}

export const when = (isSo: unknown, sentence: () => string): string[] => (isSo ? [sentence()] : []);

/** The short answer to one question. With `unknown`, nothing bad was found, but not everything could be checked. */
export interface Answer {
  readonly tone: 'bad' | 'warn' | 'unknown' | 'good';
  /** The answer in a few words, where `lead` is too long to take in at a glance. */
  readonly gist?: string;
  /** The sentence that bears out `gist`, where `lead` is about other nodes. */
  readonly basis?: string;
  /** Without a full stop. */
  readonly lead: string;
  /** The failure whose run shows what `lead` says. */
  readonly shownBy?: DrillFailure;
  readonly rest: readonly string[];
  /** So many of the first sentences of `rest` belong to the answer itself, and are never folded away. */
  readonly essential?: number;
  /** The sentence of `rest` without which `gist` and `lead` would mislead. It is shown however little room there is. */
  readonly caveat?: string;
}

export const MARKS = { bad: '✗', warn: '!', unknown: '?', good: '✓' };
