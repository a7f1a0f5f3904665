import type { HealthLine } from '../../model/cluster.ts';
import { healthTitle, healthTrouble, say } from '../../words/first-words.ts';
import { TEXT } from './text.ts';

export interface Summary {
  readonly state: HealthLine['state'];
  readonly text: string;
  /** The worst line, unless everything works. */
  readonly line?: HealthLine;
}

/** What matters most to people comes first: that nothing can be changed says more than why. */
const WEIGHT: readonly HealthLine['id'][] = ['writes', 'etcd', 'scheduling', 'controllers', 'nodes'];

/** All lines in one: the worst of them, in a few words. */
export function summaryOf(lines: readonly HealthLine[]): Summary {
  for (const state of ['stopped', 'degraded'] as const) {
    const bad = lines.filter((line) => line.state === state).map(({ id }) => id);
    const worst = WEIGHT.find((id) => bad.includes(id)) ?? bad[0];
    const line = lines.find(({ id }) => id === worst);
    const { fact } = line ?? {};
    if (fact?.say === 'nodes-report' && fact.nodes > fact.reporting && state === 'degraded')
      return { state, text: TEXT.silentNodes(fact.nodes - fact.reporting), line };
    if (fact?.say === 'writes-slow') return { state, text: TEXT.slowWrites, line };
    if (worst !== undefined) return { state, text: healthTrouble(worst, state), line };
  }
  return { state: 'works', text: TEXT.allWorks };
}

/** What there is to say aloud when the lines have changed: those that are not as before, the bad ones first. */
export function newsOf(before: readonly HealthLine[], after: readonly HealthLine[]): string {
  const changed = after.filter(({ id, state }) => before.find((line) => line.id === id)?.state !== state);
  const order = { stopped: 0, degraded: 1, works: 2 };
  return changed
    .toSorted((a, b) => order[a.state] - order[b.state])
    .map(textOf)
    .join(' ');
}

const textOf = ({ id, state, fact }: HealthLine): string => `${healthTitle(id)}: ${TEXT.states[state]}. ${say(fact)}`;

/** News that was said, or nothing once a part of it has changed. */
export const stillTrue = (news: string, lines: readonly HealthLine[]): string =>
  // The first frame comes before the words for its lines, and there is no news then.
  news !== '' && lines.reduce((rest, line) => rest.replace(textOf(line), ''), news).trim() === '' ? news : '';
