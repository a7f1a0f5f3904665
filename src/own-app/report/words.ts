/** The small parts of a drill's sentences. Names stand between backticks. */
import english from '../../languages/en/drill.json' with { type: 'json' };
import { type Downtime, LONGEST_SECONDS } from '../../model/drill/rows.ts';
import type { DrillFailure } from '../../model/drill/survey.ts';
import { catalogue } from '../../words/catalogue.ts';
import { allOf } from '../../words/lists.ts';
import { groupsOf } from './groups.ts';

export const TEXT = catalogue('drill', english);

export const MOST_NAMES = 5;

export const code = (name: string): string => `\`${name.replaceAll('`', "'")}\``;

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

/** The longest downtime of each workload. Those that last come first, and then the longest. */
export const worstOf = (all: readonly Downtime[]): Downtime[] =>
  groupsOf(
    all.toSorted((a, b) => +b.isLasting - +a.isLasting || b.seconds - a.seconds),
    ({ workload }) => workload,
  )
    .map(([worst]) => worst)
    .sort((a, b) => +b.isLasting - +a.isLasting || b.seconds - a.seconds);

/** `6 min`, `up to 20 s` or `over 7 min`. */
export function lengthOf(all: readonly Downtime[]): string {
  const times = all.map(({ seconds, isLasting }) => (isLasting ? '' : timeOf(seconds)));
  if (times.includes('')) return TEXT.over(timeOf(LONGEST_SECONDS));
  const time = timeOf(Math.max(...all.map(({ seconds }) => seconds)));
  return times.every((one) => one === time) ? time : TEXT.upTo(time);
}

export const when = (isSo: unknown, sentence: () => string): string[] => (isSo ? [sentence()] : []);

/** The short answer to one question. With `unknown`, nothing bad was found, but not everything could be checked. */
export interface Answer {
  readonly tone: 'bad' | 'warn' | 'unknown' | 'good';
  /** The answer in a few words, where `lead` is too long to take in at a glance. Only the JSON report has it. */
  readonly gist?: string;
  /** Without a full stop. */
  readonly lead: string;
  /** The failure whose run shows what `lead` says. */
  readonly shownBy?: DrillFailure;
  readonly rest: readonly string[];
  /** So many of the first sentences of `rest` belong to the answer itself, and are never folded away. */
  readonly essential?: number;
}

export const MARKS = { bad: '✗', warn: '!', unknown: '?', good: '✓' };

/** Text from a manifest or from the cluster. A backtick in it must not pass for the start of a name. */
export const quoted = (text: string): string => text.replaceAll('`', "'");

/** The worst of the statements leads, and gives the tone. They have no full stops. */
export function answerFrom(statements: Partial<Record<Answer['tone'], readonly string[]>>, ifNone: string): Answer {
  const tones = Object.keys(MARKS) as Answer['tone'][];
  const [lead = ifNone, ...rest] = tones.flatMap((tone) => statements[tone] ?? []);
  return { tone: tones.find((tone) => statements[tone]?.length) ?? 'good', lead, rest: rest.map((one) => `${one}.`) };
}
