// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import type { Run } from '../../model/runs/run.ts';
import { sample } from '../../server/test-released.ts';
import { readRun } from '../file/run-file.ts';
import { differencesOf } from '../saving/ending.ts';
import { open, Player } from '../saving/test-runs.ts';
import { newFailures } from './corrections.ts';

// The engine of dbdfc09f saved these runs, and `ending` is what its cluster had at their end. Never update them.
const SAVED: { name: string; ending: Record<string, string>; run: object }[] = readFileSync(
  new URL('../../testing/testdata/released/corrected-runs.jsonl', import.meta.url),
  'utf8',
)
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line));

it.each(SAVED)('a run without an ending gets a notice only if it ends differently: $name', ({ name, ending, run }) => {
  const { player, report } = open(readRun(JSON.stringify(run)));
  const differs = differencesOf(ending, player.cluster).length > 0;
  expect(report.missed?.map(({ act }) => act)).toEqual(differs ? ['start pod app'] : undefined);
  const annotated = [{ of: expect.stringMatching(/^kubectl annotate.*=b$/), was: 'Error', is: 'OK' }];
  expect(report.differences).toEqual(name === 'change-cause' ? annotated : undefined);
});

it('the notice names a full node, a starved server and a probe that has killed a busy one', () => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const add = (name: string, container: string, perSecond?: number): void => {
    const metadata = `{name: ${name}, labels: {app: ${name}}}`;
    cluster.apply(
      `{apiVersion: v1, kind: Pod, metadata: ${metadata}, spec: {containers: [{name: main, ${container}}]}}`,
    );
    cluster.advance(40_000);
    if (perSecond === undefined) return;
    cluster.run(`kubectl expose pod ${name} --port=80 --type=NodePort`);
    cluster.advance(3_000);
    cluster.ask({ name, to: `Service/default/${name}`, perSecond });
    cluster.advance(20_000);
  };
  const server = 'image: registry.k8s.io/hpa-example';
  add('quiet', server, 20);
  expect(newFailures(cluster)).toEqual([]);
  add(
    'probed',
    `${server}, resources: {limits: {cpu: 100m}}, livenessProbe: {httpGet: {port: 80}, periodSeconds: 2}`,
    30,
  );
  add('hog', 'image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 9G], resources: {requests: {cpu: 1m}}');
  add('burner', 'image: polinux/stress, command: [stress, --cpu, "8"], resources: {requests: {cpu: 3}}');
  cluster.advance(30_000);
  expect(newFailures(cluster).map(({ act }) => act)).toEqual([
    'keep pod probed ready',
    'run pods on kind-worker',
    'send requests to Service/default/quiet',
  ]);
});

/** A run as a release before 1.0.0 has saved it, whose pods all ran. */
function asOld(player: Player, ending?: Record<string, string>): Run {
  const { release: _new, ending: _ending, digest: _digest, ...old } = player.save();
  return readRun(JSON.stringify({ ...old, ...(ending && { ending, digest: '0' }) }));
}

it('a run of an earlier release no longer pulls an invented tag, and its notice says why', () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl run web --image=someone/web:nope');
  expect(open(asOld(player, { ...player.save().ending, 'Pod web': '1 Running' })).report).toMatchObject({
    differences: [{ of: 'Pod web', was: '1 Running', is: '1 ImagePullBackOff' }],
    removed: ['lenient'],
  });
  expect(open(asOld(player)).report).toEqual({
    missed: [{ act: 'start pod web', why: expect.stringContaining('someone/web:nope') }],
    removed: ['lenient'],
  });
  expect(open(player.save()).report).toEqual({});
});

it('a run whose users ignored the calls gets a note only if a call fails', () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.act({ act: 'apply', text: sample('2b3f78eb/cafe.yaml') });
  player.act({ act: 'ask', users: { to: 'Service/default/shop' } });
  expect(open(asOld(player)).report).toEqual({});
  player.type('kubectl scale deployment stock --replicas=0');
  expect(open(asOld(player)).report).toEqual({ removed: ['ignoredCalls'] });
  expect(open(player.save()).report).toEqual({});
});
