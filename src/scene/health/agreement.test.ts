// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { answered } from '../../headless/scene.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { objectsOf } from '../../model/state/cluster-state.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { anyTiers, appManifest } from '../../testing/scenes/random-apps.ts';
import { manifestOf } from '../../testing/scenes/random-stories.ts';
import { bringAbout, type Incident } from '../../testing/scenes/situations.ts';
import { mapAt } from '../map/index.ts';
import { openedIn } from './opened.ts';
import { shortfallOf } from './shortfall.ts';
import { isHarmful, whatIsSaid } from './what-is-said.ts';

const RELEASES: readonly Incident['name'][] = ['brokenRelease', 'hugeRelease', 'invalidImage', 'crashingRelease'];
const anyCase = fc.record({
  tiers: anyTiers,
  names: fc.shuffledSubarray([...RELEASES], { minLength: 2, maxLength: 2 }),
});
const cases = fc.sample(fc.noBias(anyCase), { seed: SEED, numRuns: bySuite({ ci: 2, long: 10 }) });
const TWO = appManifest(['one', 'two'].map((name) => ({ name: `a-${name}`, replicas: 2, service: 'NodePort' })));

/** Two Deployments of a random app are broken in different ways. */
function withTwoFaults({ tiers, names }: (typeof cases)[number]): Watched {
  const watched = watch(createCluster({ seed: 1, workers: 3 }));
  watched.cluster.apply(TWO);
  watched.cluster.apply(appManifest(tiers));
  watched.cluster.advance(60_000);
  for (const [pick, name] of names.entries()) bringAbout({ name, pick, thenMs: 0 }, watched);
  watched.cluster.advance(55_000);
  return watched;
}

const podsIn = ({ state }: Watched): Pod[] => objectsOf<Pod>(state, state.keysOfKind('Pod'));

it.each(cases)('counts the pods that kubectl shows with a running container: $names', (one) => {
  const watched = withTwoFaults(one);
  const counts = Array.from({ length: 5 }, () => {
    watched.cluster.advance(3_100);
    const running = podsIn(watched).filter(({ status }) =>
      [status?.initContainerStatuses ?? [], status?.containerStatuses ?? []].flat().some(({ state }) => state?.running),
    );
    return { said: Object(watched.state.health.find(({ id }) => id === 'pods')?.fact).pods, listed: running.length };
  });
  // The API server hears of a restart a moment after the runtime.
  expect(counts.filter(({ said, listed }) => said !== listed).slice(1)).toEqual([]);
});

it.each(cases)('says nothing about another fault than that of the opened pod: $names', (one) => {
  const watched = withTwoFaults(one);
  const { cluster, state } = watched;
  const diagnosis = cluster.diagnosis();
  const findings = diagnosis.findings.filter((finding) => isHarmful(finding) && finding.pod !== undefined);
  expect(findings.length).toBeGreaterThan(1);
  const examine = () => ({ ...diagnosis, health: [] });
  for (const own of findings) {
    const key = own.pod ?? '';
    const ways = [openedIn(state, `idea/pod/${key}`, null), openedIn(state, 'map', { type: 'object', key })];
    for (const opened of ways) {
      expect(whatIsSaid({ opened, examine })).toEqual({ voice: 'finding', finding: own });
      for (const { pod, id } of findings) {
        const beat = { fact: { say: 'image-missing' }, objects: [pod] } as unknown as Beat;
        const step = { beat, progress: 'shown', isFollowed: true } as const;
        const answer = {
          lines: [{ text: '', at: 0, objects: [], isDecisive: true }],
          findings: [id],
          now: 1,
          until: 2,
        };
        const said = [whatIsSaid({ opened, examine, step }), whatIsSaid({ opened, examine, answer })];
        const expected = id === own.id ? ['step', 'answer'] : ['finding', opened?.isCloseUp ? 'finding' : 'answer'];
        expect(said.map(({ voice }) => voice)).toEqual(expected);
      }
    }
  }
});

it.each(cases)('is not content while the map shows a Service that leads nowhere: $names', ({ tiers }) => {
  const watched = watch(createCluster({ seed: 1, workers: 3 }));
  const { cluster, state } = watched;
  const look = { choices: { layers: 'traffic,components,rules' } };
  cluster.apply(appManifest([{ name: 'a-one', replicas: 1, service: 'NodePort' }, ...tiers.slice(0, 1)]));
  const seen = new Set<string | undefined>();
  // A story stops at each of the messages between a ready pod and its rules, which take milliseconds.
  for (let ms = 0; ms < 30_000 && !(seen.size > 1 && seen.has(undefined) && ms > 1_000); ms += 2) {
    cluster.advance(2);
    const shortfall = ms < 200 ? '' : shortfallOf(state);
    seen.add(shortfall);
    if (shortfall !== undefined) continue;
    const { boxes } = answered(mapAt('map'), watched, look, { width: 1440, height: 750 });
    expect(textOf(boxes)).not.toMatch(/no\sendpoints|REJECT/);
  }
  // A second workload that is still starting is named before the missing endpoints.
  expect([...seen].join()).toMatch(/(has no ready endpoints|a-one is short.* is short of ready pods).*still rejects/);
});

/** A restart cures each of these, because the new container begins with the files of its image. */
const AILMENTS = ['rm /usr/share/nginx/html/50x.html', 'kill 1'];
const anyCure = fc.record({
  kind: fc.constantFrom('Deployment' as const, 'StatefulSet' as const),
  replicas: fc.integer({ min: 1, max: 3 }),
  periodSeconds: fc.constantFrom(1, 3, 10),
  ailments: fc.array(fc.record({ command: fc.constantFrom(...AILMENTS), pick: fc.nat(2) }), {
    minLength: 1,
    maxLength: 3,
  }),
});

it.each(fc.sample(fc.noBias(anyCure), { seed: SEED, numRuns: bySuite({ ci: 2, long: 25 }) }))(
  'does not say that a cured pod keeps restarting: %j',
  ({ kind, replicas, periodSeconds, ailments }) => {
    const cluster = createCluster({ seed: 1 });
    const manifest = JSON.parse(manifestOf([{ kind, replicas, behaves: 'works' }]));
    const [container] = manifest.items[0].spec.template.spec.containers;
    container.livenessProbe = { httpGet: { path: '/50x.html', port: 80 }, periodSeconds };
    cluster.apply(JSON.stringify(manifest));
    cluster.advance(40_000);
    for (const { command, pick } of ailments) {
      const pod = () => cluster.list('Pod', 'default')[pick % replicas] as Pod;
      const status = () => pod().status?.containerStatuses?.[0];
      const restarts = (status()?.restartCount ?? 0) + 1;
      cluster.run(`kubectl exec ${pod().metadata.name} -- sh -c '${command}'`);
      cluster.runUntil(() => status()?.restartCount === restarts && status()?.ready === true, 120_000);
      expect(status()).toMatchObject({ restartCount: restarts, ready: true });
      // After several restarts, the cure shows only when the container has outlasted its previous run.
      const { startedAt = '', finishedAt = '' } = status()?.lastState?.terminated ?? {};
      if (restarts > 1) cluster.advance(Date.parse(finishedAt) - Date.parse(startedAt) + 30_000);
      for (let look = 0; look < 5; look++) {
        cluster.advance(3_000);
        const symptoms = cluster.diagnosis().findings.flatMap((finding) => finding.symptoms.map(({ fact }) => fact));
        expect(symptoms.filter((fact) => fact.say === 'app-restarts' && !fact.isOnce)).toEqual([]);
      }
    }
  },
);
