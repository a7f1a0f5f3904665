// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Lookahead } from '../../engine/cluster.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { wordsOf } from '../../engine/testing/stories.ts';
import { type Claim, disagreements } from '../../engine/testing/story-agreement.ts';
import { answered } from '../../headless/scene.ts';
import type { Node } from '../../model/api/generated/types.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { Watched } from '../../testing/scenes/clusters.ts';
import { claimsOfHealth, percentOnMap } from '../../testing/scenes/health-claims.ts';
import { appManifest, THREE_TIERS } from '../../testing/scenes/random-apps.ts';
import {
  anySituation,
  bringAbout,
  type Incident,
  MISTAKES,
  momentsOf,
  type RandomSituation,
} from '../../testing/scenes/situations.ts';
import { claimsOnScene } from '../../testing/scenes/step-claims.ts';
import type { Scene } from '../kit/scene.ts';
import { loadView } from '../views.ts';

const MAP = await loadView('map');
/** The last story of a situation is followed until the pods of a dead node have been replaced. */
const LAST_STORY_MS = 420_000;
/** A step is known a little after its end. */
const LOOK_FURTHER_MS = 3_000;
/** The health is also compared with the map in every frame at 1× in which something has happened. */
const FRAME_MS = 48;

interface Played {
  /** The steps of the last story. */
  readonly beats: readonly Beat[];
  readonly wrong: readonly string[];
}

/** Each act interrupts the story of the one before it, as on the page. */
function play(situation: RandomSituation): Played {
  const watched = [...momentsOf({ ...situation, incidents: [] })].at(-1) as Watched;
  const { cluster } = watched;
  const wrong: string[] = [];
  let beats: readonly Beat[] = [];
  for (const [i, incident] of situation.incidents.entries()) {
    const isLast = i === situation.incidents.length - 1;
    const silentBefore = silentNodes(watched);
    bringAbout(incident, watched);
    const since = cluster.now;
    const until = since + (isLast ? LAST_STORY_MS : incident.thenMs);
    const look = new Lookahead(cluster.fork(), 'gist');
    look.goOn(() => look.now > until + LOOK_FURTHER_MS);
    beats = look.beats.filter(({ to }) => to <= until);
    const lookAt = (at: number): void => {
      cluster.advanceTo(at);
      const claims = claimsOfHealth(watched, mapOf(watched));
      wrong.push(
        ...claims.flatMap(([said, found]) =>
          said === found ? [] : `The health says ${said}, but the map has ${found}`,
        ),
      );
    };
    const frameAfter = (at: number): number => (Math.floor(at / FRAME_MS) + 1) * FRAME_MS;
    const frames = [...new Set([since, ...look.changes].map(frameAfter))]
      .filter((at) => at > since && at < until)
      .sort((a, b) => a - b);
    for (const beat of beats) {
      while ((frames[0] ?? until) < beat.to) lookAt(frames.shift() as number);
      wrong.push(...disagreements(cluster, [beat], 0, (step) => claimsAt(step, watched)));
    }
    for (const at of frames) lookAt(at);
    lookAt(isLast ? Math.max(cluster.now, since + 60_000) : until);
    if (!isLast) continue;
    const named = beats.flatMap(({ fact }) => (fact.say === 'nodes-silent' ? fact.nodes : []));
    for (const node of silentNodes(watched))
      if (!silentBefore.includes(node) && !named.includes(node))
        wrong.push(`No step says that ${node} is unreachable.`);
  }
  return { beats, wrong: [...new Set(wrong)] };
}

function mapOf(watched: Watched, step?: Beat): Scene {
  watched.cluster.publish();
  return answered(MAP, watched, { step }, { width: 1600, height: 900 });
}

function claimsAt(step: Beat, watched: Watched): Claim[] {
  const scene = mapOf(watched, step);
  const { say } = step.fact;
  const areServed = `all are served: ${percentOnMap(scene) === 100}`;
  const ofUsers: Claim[] =
    say === 'requests-healed' || say === 'requests-fail'
      ? [[`all are served: ${say === 'requests-healed'}`, areServed]]
      : [];
  return [
    ...ofUsers,
    ...claimsOfShare(step, watched),
    ...claimsOnScene(step, watched.cluster, 'map', scene),
    ...claimsOfHealth(watched, scene),
  ];
}

/** The share of dead pods is that of the failed requests only while no call between the tiers is lost too. */
function claimsOfShare({ fact }: Beat, { cluster }: Watched): Claim[] {
  if (fact.say !== 'requests-fail' || fact.oneIn === undefined) return [];
  return [[cluster.usersTotal().lost, cluster.shownTotal().lost]];
}

const silentNodes = ({ cluster }: Watched): string[] =>
  (cluster.list('Node') as Node[])
    .filter(({ status }) => status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'Unknown'))
    .map(({ metadata }) => metadata.name);

/** Every other situation begins with a mistake. */
function withMistake(situation: RandomSituation, i: number): RandomSituation {
  const names = Object.keys(MISTAKES) as Incident['name'][];
  const name = i % 2 === 0 ? names[(i / 2) % names.length] : undefined;
  return name ? { ...situation, incidents: [{ name, pick: i, thenMs: 4_000 }, ...situation.incidents] } : situation;
}

/** `SCENE_CLUSTERS=100 SCENE_SEED=7` tries more. */
const situations = fc
  .sample(anySituation, {
    seed: Number(process.env.SCENE_SEED ?? SEED),
    numRuns: Number(process.env.SCENE_CLUSTERS ?? bySuite({ ci: 1, long: 5 })),
  })
  .map(withMistake);

it.each(situations.map((one, i) => [i, one.incidents.map(({ name }) => name), one] as const))(
  'the steps, the health and the map agree in situation %i: %j',
  { timeout: 120_000 },
  (_i, _incidents, situation) => {
    const { beats, wrong } = play(situation);
    expect(wrong.slice(0, 4), beats.map(wordsOf).join('\n')).toEqual([]);
  },
);

/** The words of the story that follows the second incident, all of which have been checked. */
function toldAfter(first: Incident, second: Omit<Incident, 'thenMs'>): string {
  const { beats, wrong } = play({
    options: { workers: 3 },
    manifest: appManifest(THREE_TIERS.slice(0, 2)),
    incidents: [first, { ...second, thenMs: 0 }],
  });
  const words = beats.map(wordsOf).join('\n');
  expect(wrong.slice(0, 4), words).toEqual([]);
  return words;
}

it('tells both outages when a second node loses power 25 seconds after the first', {
  tags: 'long',
  timeout: 120_000,
}, () => {
  const words = toldAfter({ name: 'powerOff', pick: 0, thenMs: 25_000 }, { name: 'powerOff', pick: 2 });
  expect(words).toMatch(
    /kind-worker has not come back.*kind-worker3 has not come back.*Both workloads are ready, with 5 pods/s,
  );
});

it('tells the rest of a rollout and the whole outage when a node dies during it', {
  tags: 'long',
  timeout: 120_000,
}, () => {
  const words = toldAfter({ name: 'goodRelease', pick: 1, thenMs: 700 }, { name: 'powerOff', pick: 0 });
  expect(words).toMatch(/ReplicaSet tickets-.*no heartbeat.*has not come back.*pods.* are ready/s);
});

it('counts all pods that wait for an image, and none of them as running', { timeout: 120_000 }, () => {
  const { cluster } = [
    ...momentsOf({ options: { workers: 3 }, manifest: appManifest([{ name: 'web', replicas: 5 }]), incidents: [] }),
  ].at(-1) as Watched;
  const told = (): string => {
    const look = new Lookahead(cluster.fork(), 'gist');
    look.goOn(() => look.now > cluster.now + 40_000);
    expect(disagreements(cluster.fork(), look.beats)).toEqual([]);
    return look.beats.map(wordsOf).join('\n');
  };
  cluster.run('kubectl set image deployment/web main=nginx:1.288');
  cluster.advance(20_000);
  expect(told().match(/(The pod|\d+ pods) waits? while/g)).toContain('3 pods wait while');
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  expect(told()).toMatch(/\d of the \d pods there still counts? as running/);
});

it('tells the rest of an outage when an app is scaled during it', { tags: 'long', timeout: 120_000 }, () => {
  const words = toldAfter({ name: 'powerOff', pick: 0, thenMs: 20_000 }, { name: 'scaleUp', pick: 1 });
  expect(words).toMatch(/You scale.*no heartbeat.*has not come back.*pods.* are ready/s);
});

it('tells the rest of an outage when another app is applied during it', { tags: 'long', timeout: 120_000 }, () => {
  const words = toldAfter({ name: 'powerOff', pick: 0, thenMs: 20_000 }, { name: 'secondApp', pick: 0 });
  expect(words).toMatch(/no heartbeat.*has not come back.*pods.* are ready/s);
});
