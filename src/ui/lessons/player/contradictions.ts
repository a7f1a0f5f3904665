/** Which differences from a lesson's script matter to its sentences, and what is said about them. */
import type { Difference } from '../../../lessons/format/comparison.ts';
import type { Stop } from '../../../lessons/format/lesson.ts';
import { ENGLISH_WORDS_FOR, TEXT } from './off-script-text.ts';

export type Passage = 'opening' | 'ending';

function textOf({ intro, say, question, tasks = [], cook }: Stop, passage: Passage): string {
  const right = question?.answers.find((answer) => answer.right);
  // A task that waits for exactly so many pods cannot be finished with another number.
  const awaited = tasks
    .flatMap(({ until }) => until)
    .map(({ pods, count }) => (pods && typeof count === 'number' ? count : ''));
  const sentences =
    passage === 'opening'
      ? [intro, question?.ask, cook?.taunt, ...tasks.map(({ text }) => text), ...awaited]
      : [say, right?.text, right?.reply, question?.evidence?.text];
  return sentences.join(' ');
}

/** Whether a text has one of the words. Those that end in `*` are stems. */
export function mentions(text: string, words: readonly string[]): boolean {
  const forms = words
    .filter(Boolean)
    .map((word) => word.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replaceAll('*', '\\p{L}*'));
  return new RegExp(`(?<![\\p{L}\\d]|\\d\\.)(${forms.join('|') || '(?!)'})(?![\\p{L}\\d]|\\.\\d)`, 'iu').test(text);
}

const wordsFor = (topic: keyof typeof ENGLISH_WORDS_FOR, place = 0): string[] =>
  [ENGLISH_WORDS_FOR[topic], TEXT.wordsFor[topic]].flatMap((lists) => lists.split('; ')[place]?.split(', ') ?? []);

/** Whether the stop's picture, conditions, commands or sentences name the object. */
export const isAbout = (stop: Stop, name: string): boolean =>
  mentions(JSON.stringify({ ...stop, prepare: undefined, prepareReason: undefined }), [name]);

function matters({ what, name, value, expected, isChoice }: Difference, text: string, stop: Stop): boolean {
  const isNeeded = isChoice || stop.goal ? mentions(text, [name]) : isAbout(stop, name);
  switch (what) {
    case 'exists':
      return isNeeded;
    case 'wanted':
    case 'ready':
    case 'endpoints':
      if (value === 0 && isNeeded) return true;
      if (expected === 0) return what !== 'wanted' && isNeeded;
      return mentions(text, [String(expected), ...wordsFor('counts', Number(expected) - 1)]);
    case 'image':
      return mentions(text, String(expected).split(':').slice(-1));
    case 'nodesOff':
    case 'cordoned':
      return mentions(text, [...wordsFor(what === 'cordoned' ? 'placement' : 'nodes'), ...name.split(', ')]);
    case 'served':
      return expected === 'all' || mentions(text, wordsFor('requests'));
    case 'failed':
      return stop.goal === undefined && mentions(text, wordsFor('requests'));
    case 'running':
    case 'condition':
      return true;
  }
}

/** Causes come before their effects. */
const ORDER: readonly Difference['what'][] = [
  'nodesOff',
  'running',
  'exists',
  'wanted',
  'image',
  'cordoned',
  'ready',
  'endpoints',
  'served',
  'failed',
  'condition',
];

/** The differences that a passage of the stop speaks of, or takes for granted. */
export function contradictionsOf(differences: readonly Difference[], stop: Stop, passage: Passage): Difference[] {
  const text = textOf(stop, passage);
  return differences
    .filter((one) => matters(one, text, stop))
    .sort((a, b) => ORDER.indexOf(a.what) - ORDER.indexOf(b.what));
}

const MOST_SENTENCES = 3;

/** What the cluster has instead, with one sentence for each thing. */
export const sentencesOn = (differences: readonly Difference[]): string =>
  differences
    .filter((one, i) =>
      one.what === 'condition' ? i === 0 : differences.findIndex(({ name }) => name === one.name) === i,
    )
    .slice(0, MOST_SENTENCES)
    .map(sentenceOn)
    .join(' ');

function sentenceOn({ what, kind, name, value, expected }: Difference): string {
  const { differs } = TEXT;
  if (what === 'condition') return differs.condition;
  if (what === 'exists') return differs.exists(kind, name);
  if (what === 'image') return differs.image(name, String(value), String(expected));
  if (what === 'served') return differs.served(String(value));
  if (what === 'failed') return differs.failed(Number(value) > Number(expected) ? 'more' : 'fewer');
  if (what === 'nodesOff' || what === 'cordoned') return differs[what](name, Number(value));
  if (kind === 'Pod') return differs.pod(name, Number(value));
  return differs[what](name, Number(value), Number(expected));
}
