/** Which differences from a lesson's script matter to a stop, and what is said about them. */
import type { Difference } from '../../../lessons/format/comparison.ts';
import type { Passage, Stop } from '../../../lessons/format/lesson.ts';
import { isAbout } from '../../../lessons/format/references.ts';
import { TEXT } from './off-script-text.ts';

function assumptionsOf({ assumes, tasks = [] }: Stop, passage: Passage): string[] {
  // A task that waits for exactly so many pods cannot be finished with another number.
  const awaited = tasks
    .flatMap(({ until }) => until)
    .flatMap(({ pods, count }) => (pods && typeof count === 'number' ? count : []));
  return [...(assumes?.[passage] ?? []), ...(passage === 'intro' ? awaited : [])].map(String);
}

function matters(
  { what, name, value, expected, isChoice }: Difference,
  assumed: readonly string[],
  stop: Stop,
): boolean {
  const isNeeded = isChoice || stop.goal ? assumed.includes(name) : isAbout(stop, name);
  switch (what) {
    case 'exists':
      return isNeeded;
    case 'wanted':
    case 'ready':
    case 'endpoints':
      if (value === 0 && isNeeded) return true;
      if (expected === 0) return what !== 'wanted' && isNeeded;
      return assumed.includes(String(expected));
    case 'image':
      return assumed.includes(String(expected).replace(/.*:/, ''));
    case 'nodesOff':
    case 'cordoned':
      return [what === 'cordoned' ? 'placement' : 'nodes', ...name.split(', ')].some((one) => assumed.includes(one));
    case 'served':
      return expected === 'all' || assumed.includes('requests');
    case 'failed':
      return stop.goal === undefined && assumed.includes('requests');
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

/** The differences that a passage of the stop takes for granted. */
export function contradictionsOf(differences: readonly Difference[], stop: Stop, passage: Passage): Difference[] {
  const assumed = assumptionsOf(stop, passage);
  return differences
    .filter((one) => matters(one, assumed, stop))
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
