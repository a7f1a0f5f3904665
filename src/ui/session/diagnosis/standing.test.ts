import { expect, it } from 'vitest';
import { lastTypedWriteAt, perform } from '../../../engine/cluster.ts';
import { createCluster } from '../../../engine/index.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Mark } from '../../../model/cluster.ts';
import type { Finding, Outlook, Repair } from '../../../model/protocol/diagnosis.ts';
import { lastChangeAmong, StandingRepairs } from './standing.ts';
import { outlookToSay } from './use-prospect.ts';

const NEVER: Outlook = { heals: 'no', until: 600_000, isFinal: true };
const KEY = 'Deployment/default/web';
const FINDING: Finding = {
  id: 'one',
  subject: KEY,
  harm: 'waits',
  fact: { say: 'rollout-paused', app: 'web' },
  details: [],
  symptoms: [],
  chain: [],
};
const REPAIR: Repair = {
  acts: [{ act: 'scale', ref: { kind: 'Deployment', namespace: 'default', name: 'web' }, replicas: 1 }],
};

const running = createCluster({ seed: 1, workers: 1 });
running.run('kubectl create deployment web --image=nginx');
running.advance(10_000);

it.each([
  ['kubectl logs deploy/web', false],
  ['kubectl get pods | grep web', false],
  ['kubectl -n kube-system get pods', false],
  ['alias k=kubectl; cd /tmp', false],
  ['kubectl scale deploy/web --replicas=2', true],
  ['kubectl get pods -o name | xargs kubectl delete', true],
  ['kubectl get deploy web -o name "$(kubectl label deploy web a=b -o name)"', true],
])('knows whether a forecast is needed after %s', (command, isNeeded) => {
  const cluster = running.fork();
  const marks: Mark[] = [];
  cluster.observe((frame) => marks.push(...frame.marks));
  perform(cluster, { act: 'cordon', node: 'kind-worker', unschedulable: true });
  cluster.advance(1_000);
  perform(cluster, { act: 'type', terminal: '1', text: `${command}\n` });
  cluster.advance(3_000);
  cluster.publish();
  expect(marks).toHaveLength(2);
  expect(lastChangeAmong(marks, lastTypedWriteAt(cluster.kernel))).toBe(isNeeded ? 1 : 0);
});

it('keeps a repair during the next forecast, unless its object is changed or that forecast ends without it', () => {
  const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec: { replicas: 0 } };
  const objects = new Map<string, KubernetesObject>([[KEY, web]]);
  const repairs = new StandingRepairs((key) => objects.get(key));
  const after = (change: object): Record<string, Repair> => {
    objects.set(KEY, { ...web, ...change });
    return repairs.of([FINDING]);
  };
  repairs.learn({ prognoses: [{ id: 'one', outlook: NEVER, repair: REPAIR }], isDone: true }, [FINDING]);
  repairs.learn({ prognoses: [{ id: 'one', outlook: NEVER }], isDone: false }, [FINDING]);
  expect(after({ status: { replicas: 2 } })).toEqual({ one: REPAIR });
  expect(repairs.of([])).toEqual({});
  expect(after({ spec: { replicas: 5 } })).toEqual({});
  repairs.learn({ prognoses: [{ id: 'one', outlook: NEVER }], isDone: true }, [FINDING]);
  expect(after({})).toEqual({});
});

it('offers the repair of a selector long before the blame and the outlook are known', () => {
  const cluster = running.fork();
  cluster.run('kubectl create service clusterip web --tcp=80');
  cluster.run('kubectl set selector service web app=wep');
  cluster.advance(5_000);
  const { findings } = cluster.diagnosis();
  const repairs = new StandingRepairs(() => undefined);
  for (const known of cluster.forecast()) {
    if (known.blame) break;
    repairs.learn({ ...known, isDone: false }, findings);
  }
  expect(Object.values(repairs.of(findings))).toMatchObject([{ command: 'kubectl set selector service/web app=web' }]);
});

it('does not say of pods on their way that Kubernetes will not fix them', () => {
  const starting: Finding = { ...FINDING, harm: 'starts', fact: { say: 'pods-start', app: 'web' } };
  expect(outlookToSay(starting, NEVER)).toBeUndefined();
  expect(outlookToSay(starting, { heals: 'fully', at: 5_000 })).toEqual({ heals: 'fully', at: 5_000 });
  expect(outlookToSay(FINDING, NEVER)).toBe(NEVER);
});
