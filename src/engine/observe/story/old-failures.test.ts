// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { wordsOf } from '../../testing/stories.ts';
import { disagreements } from '../../testing/story-agreement.ts';
import { Lookahead } from './lookahead.ts';

const HEALTHY = createCluster({ seed: 1, workers: 1 });
HEALTHY.run('kubectl create deployment web --image=nginx:1.27');
HEALTHY.advance(30_000);

const old = (container: string): string =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: old, namespace: other}, spec: {selector: {matchLabels: {app: old}}, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: app, ${container}}]}}}}`;
const running = (script: string, more = ''): string => old(`image: busybox, command: [sh, -c, '${script}'], ${more}`);

function clusterWith(manifest: string, ms: number): SimulatedCluster {
  const cluster = HEALTHY.fork();
  cluster.run('kubectl create namespace other');
  cluster.apply(manifest);
  cluster.advance(ms);
  return cluster;
}

function storyOf(before: SimulatedCluster, line: string): string[] {
  const cluster = before.fork();
  perform(cluster, { act: 'type', terminal: '1', text: `${line}\n` });
  const look = new Lookahead(cluster.fork(), 'gist', Number.POSITIVE_INFINITY, true);
  look.goOn(() => false);
  expect(disagreements(cluster, look.beats), look.beats.map(wordsOf).join('\n')).toEqual([]);
  return look.beats.map(wordsOf);
}

const QUOTA = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: none, namespace: other}, spec: {hard: {pods: '0'}}}`;
const SCALE = 'kubectl scale deployment web --replicas=2';

describe('a story leaves out the retries of', () => {
  const { length } = storyOf(HEALTHY, SCALE);

  it.each([
    ['a missing image', old('image: nginx:no-such-tag'), 20_000],
    ['a container that exits at once', running('exit 1'), 20_000],
    ['a container that exits after a while', running('sleep 10; exit 1'), 45_000],
    ['a container that runs just now', running('sleep 20; exit 1'), 65_000],
    ['a container that ends without an error', running('true'), 20_000],
    ['a failing liveness probe', old('image: nginx:1.27, livenessProbe: {tcpSocket: {port: 81}}'), 110_000],
    ['pods beyond a quota', `${QUOTA}\n---\n${running('sleep 9999')}`, 20_000],
  ])('%s', (_name, manifest, ms) => {
    const story = storyOf(clusterWith(manifest, ms), SCALE);
    expect(story.join('\n')).not.toMatch(/\bold\b|again|exit|restart|refuse/i);
    expect(story, story.join('\n')).toHaveLength(length);
  });
});

describe('a story tells', () => {
  const optional = 'envFrom: [{configMapRef: {name: fix, optional: true}}]';
  const looping = clusterWith(
    running('test -z "$CODE" && exit 1; test $CODE = 0 || exit $CODE; sleep 9999', optional),
    20_000,
  );
  const withCode = (code: number): string =>
    storyOf(looping, `kubectl create configmap fix -n other --from-literal=CODE=${code}`).join('\n');

  it('the retry that succeeds', () => expect(withCode(0)).toMatch(/ready/));

  it('a retry that fails in another way', () => expect(withCode(7)).toMatch(/keeps exiting/));

  it('how a container is killed for the third time', () => {
    const cluster = clusterWith(old('image: nginx:1.27'), 30_000);
    const kill = 'kubectl exec -n other deploy/old -- kill 1';
    for (let i = 0; i < 2; i++) {
      cluster.run(kill);
      cluster.advance(30_000);
    }
    expect(storyOf(cluster, kill).join('\n')).toMatch(/exits/);
  });

  it('the failure of a pod that replaces a failing one', () => {
    const [pod] = looping.list('Pod', 'other') as Pod[];
    expect(storyOf(looping, `kubectl delete pod -n other ${pod?.metadata.name}`).join('\n')).toMatch(/exits/);
  });
});
