// @module-tag slow

/** While a step stands, the top bar and the users' label say nothing that only a later step brings about. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Lookahead } from '../../engine/cluster.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { begin, lookAhead, STORIES, type StoryToTell, wordsOf } from '../../engine/testing/stories.ts';
import { type WatchedCluster, watchCluster } from '../../headless/scene.ts';
import { isReady } from '../../model/api/conditions.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { asShown } from '../../model/pods/as-shown.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { viewOf } from '../../model/views/components.ts';
import type { Watched } from '../../testing/scenes/clusters.ts';
import { anySituation, bringAbout, momentsOf } from '../../testing/scenes/situations.ts';
import { shortfallOf } from './shortfall.ts';
import { topBarStatusOf } from './top-bar.ts';

function readyPodsOf(state: ClusterState, key: string): number {
  const object = state.object(key) as Pod | undefined;
  if (object?.kind === 'Pod') return isReady(object) && !object.metadata.deletionTimestamp ? 1 : 0;
  return state.ownedBy(object?.metadata.uid ?? '-').reduce((sum, owned) => sum + readyPodsOf(state, owned), 0);
}

const isRouted = (state: ClusterState, service: string): boolean =>
  state.machineNames().some((node) => {
    const { endpoints } = viewOf(state.component(`machine@${node}`), 'machine') ?? {};
    return endpoints?.[service.slice('Service/'.length)]?.length;
  });

/** With `isHeld` false, the two are read from the cluster as it is, and not as it is shown. */
function contradictions({ cluster, state }: WatchedCluster, beats: readonly Beat[], isHeld = true): string[] {
  const wereServed = new Set(state.users.flatMap(({ name, total }) => (total.answered > 0 ? name : [])));
  return beats.flatMap((beat) => {
    cluster.advanceTo(Math.max(beat.to, cluster.now));
    cluster.publish();
    const shown = asShown(state, beat.heldBack);
    const read = isHeld ? shown : state;
    const { findings } = cluster.diagnosis({}, isHeld ? beat.heldBack : undefined);
    const { tone } = topBarStatusOf(read, { findings, health: [] });
    const found = tone === 'good' && shortfallOf(shown) ? [`all is well, but ${shortfallOf(shown)}`] : [];
    for (const { of, fact } of findings.flatMap(({ symptoms }) => symptoms)) {
      const isCounted = fact.say === 'app-short' || fact.say === 'app-starts' || fact.say === 'app-waits';
      if (isCounted && fact.ready > readyPodsOf(shown, of)) found.push(`${fact.ready} pods of ${of} are ready`);
    }
    for (const { name, service, served } of read.users) {
      if (!served?.percent || wereServed.has(name) || !service) continue;
      if (isRouted(shown, service)) wereServed.add(name);
      else found.push(`${name} are served without a rule`);
    }
    const waiting = objectsOf<Pod>(shown, shown.unboundPods()).filter(({ status }) => status?.conditions?.length);
    const blamesRoom = findings.some(({ fact }) => fact.say === 'no-room' || fact.say === 'request-too-large');
    if (blamesRoom && waiting.length === 0) found.push('a pod fits nowhere before the scheduler has tried');
    return found.map((one) => `${one}, at "${wordsOf(beat)}"`);
  });
}

const named = (name: string): [string, StoryToTell] => [name, STORIES[name] as StoryToTell];

it.each(bySuite({ ci: ['apply-for-users', 'too-big'].map(named), long: Object.entries(STORIES) }))(
  'shows the moment of each step in %s',
  (_name, story) => {
    const cluster = begin(story, SEED);
    for (const telling of ['gist', 'parts'] as const)
      expect.soft(contradictions(watchCluster(cluster.fork()), lookAhead(cluster, telling).beats)).toEqual([]);
  },
);

const situations = fc.sample(anySituation, { seed: SEED, numRuns: bySuite({ ci: 1, long: 12 }) });

it.each(situations.map((one) => [one.incidents.map(({ name }) => name), one] as const))(
  'shows the moment of each step after %j',
  { timeout: 120_000 },
  (_names, situation) => {
    const watched = [...momentsOf({ ...situation, incidents: [] })].at(-1) as Watched;
    const { cluster } = watched;
    for (const incident of situation.incidents) {
      bringAbout(incident, watched);
      const until = cluster.now + Math.min(incident.thenMs, 60_000);
      const look = new Lookahead(cluster.fork(), 'gist');
      look.goOn(() => look.now > until + 3_000);
      const beats = look.beats.filter(({ to }) => to <= until);
      expect.soft(contradictions(watched, beats), incident.name).toEqual([]);
      cluster.advanceTo(until);
      cluster.publish();
    }
  },
);

it('notices a top bar that is ahead of its step', () => {
  const cluster = begin(STORIES['apply-for-users'] as StoryToTell);
  const { beats } = lookAhead(cluster, 'parts');
  expect(contradictions(watchCluster(cluster), beats, false).join('\n')).toMatch(/all is well|are ready/);
});
