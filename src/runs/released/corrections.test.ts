// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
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

it('a run of an earlier release still pulls an invented tag, also when it is saved again, and a new run does not', () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl run web --image=someone/web:nope');
  const { statesLeniency: _new, ending: _ending, digest: _digest, ...old } = player.save();
  const reopened = open(readRun(JSON.stringify(old))).player.save();
  const endings = [reopened, open(reopened).player.save(), open(player.save()).player.save()];
  expect(endings.map(({ ending }) => ending?.['Pod web'])).toEqual(['1 Running', '1 Running', '1 ImagePullBackOff']);
});
