/** What goes on in a fleet as a whole. Among thousands of messages, the newest one says little about that. */
import { listed } from '../../../words/lists.ts';
import type { App } from '../../kit/apps.ts';
import type { Evictions } from '../../kit/evictions.ts';
import type { Situation } from '../../kit/scene.ts';
import type { Zone } from '../tiles/census.ts';
import { WORDS } from './text.ts';

/** A zone that is failing comes before a rollout. */
export function situationOf(zones: readonly Zone[], evictions: Evictions, app: App | undefined): Situation | undefined {
  const failing = zones.filter(({ outages }) => outages.length > 0);
  if (failing.length > 0) return ofOutage(failing, evictions);
  return (app && ofRollout(app)) ?? ofEmptyNodes(zones);
}

/** As after an outage: one zone has working nodes without pods, while every node of the others has some. */
function ofEmptyNodes(zones: readonly Zone[]): Situation | undefined {
  const emptyIn = ({ nodes }: Zone): number => nodes.filter(({ isReady, total }) => isReady && total === 0).length;
  const [zone, another] = zones.filter((one) => emptyIn(one) > 0);
  if (!zone?.name || another !== undefined || zones.length === 1) return undefined;
  return { lead: WORDS.situation.empty(zone.name, emptyIn(zone)), rest: WORDS.situation.noMoves };
}

function ofOutage(zones: readonly Zone[], evictions: Evictions): Situation | undefined {
  const words = WORDS.situation;
  const off = zones.flatMap(({ nodes }) => nodes.filter(({ isOn }) => !isOn));
  if (off.length === 0) return undefined;
  const names = listed(zones.map(({ name }) => name));
  const isWhole = zones.every(({ nodes }) => nodes.every(({ isOn }) => !isOn));
  const lead = isWhole ? words.zonesOff(names, zones.length) : words.nodesOff(names, off.length);
  if (off.every(({ isReady }) => isReady)) return { lead, rest: words.unnoticed };
  const hasEvicted = off.some(({ shares }) => shares.some(({ counts }) => counts.leaving > 0));
  const isDue = evictions.countdown(off) !== undefined;
  if (hasEvicted && off.every(({ total }) => total === 0)) return { lead, rest: words.evicted };
  const rates = new Set(zones.map((zone) => evictions.rateIn(zone)?.qps));
  const [qps] = rates;
  // Without a working node controller, or with zones at different rates, only their frames can tell.
  if (qps === undefined || rates.size > 1) return { lead, rest: words.notReady };
  if (qps === 0) return { lead, rest: words.suspended };
  const seconds = Math.round(1 / qps);
  if (hasEvicted && isDue) return { lead, rest: words.evicting(seconds) };
  const isSlowed = evictions.rateIn(zones[0] as Zone)?.state === 'PartialDisruption';
  if (off.some(({ isTainted }) => !isTainted))
    return { lead, rest: isSlowed ? words.slowed(seconds) : words.tainting(seconds) };
  return { lead, rest: isDue ? words.tainted : words.notReady };
}

function ofRollout({ object, revisions }: App): Situation | undefined {
  const count = (isOld: boolean): number =>
    revisions.reduce((sum, one) => (one.isOld === isOld ? sum + one.pods.length - one.leaving : sum), 0);
  const target = revisions.find(({ isOld }) => !isOld);
  if (target === undefined || count(true) === 0) return undefined;
  const { name } = object.metadata;
  return {
    lead: target.isImageTag ? WORDS.situation.rollout(name, target.tag) : WORDS.situation.rolloutWithoutTag(name),
    rest: WORDS.situation.versions(count(false), count(true)),
  };
}
