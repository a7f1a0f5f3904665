import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { type Act, createCluster, perform, type SimulatedCluster } from '../../index.ts';
import { stepsIn } from './actions.ts';
import { type Replayable, Replays } from './replay.ts';

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: nginx, readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 2}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}], type: NodePort}`;

const HARMLESS = 'kubectl set env deploy/web THEME=dark';
const REMOVAL = 'rm /usr/share/nginx/html/index.html';

/** A number is a pause in seconds. A function makes its step from the cluster as it is by then. */
type Step = string | number | Act;

/** The package's types leave the journal out. */
type WithJournal = SimulatedCluster & Replayable;

const base = createCluster({ seed: 1 });
base.apply(WEB);
base.advance(30_000);

function webAfter(...steps: readonly (Step | ((cluster: SimulatedCluster) => Step))[]): WithJournal {
  const cluster = base.fork() as WithJournal;
  for (const given of steps) {
    const step = typeof given === 'function' ? given(cluster) : given;
    if (typeof step === 'number') cluster.advance(step * 1_000);
    else if (typeof step === 'string') expect(cluster.run(step).status, step).toBe(0);
    else perform(cluster, step);
  }
  return cluster;
}

const typing = (line: string): Act => ({ act: 'type', terminal: 'own', text: `${line}\n` });
const newestPod = (cluster: SimulatedCluster): string =>
  (cluster.list('Pod', 'default') as Pod[]).toSorted((a, b) =>
    `${b.metadata.creationTimestamp}`.localeCompare(`${a.metadata.creationTimestamp}`),
  )[0]?.metadata.name as string;
const blamedIn = (cluster: SimulatedCluster) =>
  cluster.diagnose()[0]?.changes?.map(({ how, command, to }) => (how === 'ran' ? command : to));

describe('a command that goes past the API server', () => {
  it('is blamed among harmless ones on the same node', () => {
    const lines = ['ssh kind-worker', 'touch /tmp/a', 'systemctl stop kubelet', 'touch /tmp/b', 'exit'];
    const [first] = webAfter(HARMLESS, 15, ...lines.flatMap((line) => [typing(line), 6])).diagnose();
    expect(first?.sentence).toBe('You ran “systemctl stop kubelet” on kind-worker. kubelet is stopped on kind-worker.');
    expect(first).toMatchObject({ subject: 'kubelet@kind-worker', changes: [{ how: 'ran' }] });
  });

  it('is repeated with what its editor has saved', () => {
    const edit = 'vi kube-scheduler.yaml';
    const save = (cluster: SimulatedCluster): Act => ({
      act: 'leaveEditor',
      terminal: 'own',
      text: cluster.terminal('own').editor?.text.replace('--leader-elect', '--leader-elekt'),
    });
    const lines = ['ssh kind-control-plane', 'cd /etc/kubernetes/manifests', edit];
    expect(blamedIn(webAfter(...lines.flatMap((line) => [typing(line), 1]), 10, save, 40))).toEqual([edit]);
  });

  it('is blamed for a fault that it has started', () => {
    expect(blamedIn(webAfter(HARMLESS, 15, 'docker stop kind-worker', 10))).toEqual(['docker stop kind-worker']);
  });

  it('is blamed for requests of which no rule knows why they fail', () => {
    const rule = 'ssh kind-worker iptables -I FORWARD -j DROP';
    expect(blamedIn(webAfter({ act: 'ask', users: { to: 'Service/default/web' } }, 6, rule, 50))).toEqual([rule]);
  });

  it('is blamed in a container, and not the rollout that has made the pod', { tags: 'long' }, () => {
    const cluster = webAfter(HARMLESS, 15, (now) => `kubectl exec ${newestPod(now)} -- ${REMOVAL}`, 15);
    expect(blamedIn(cluster)).toEqual([expect.stringContaining(REMOVAL)]);
  });

  it('is repeated with the lines of its session', () => {
    const opening = typing('kubectl exec -it deploy/web -- sh');
    const cluster = webAfter(opening, 6, typing(REMOVAL), 6, typing('exit'), 6, 'kubectl label deploy/web a=b', 6);
    expect(blamedIn(cluster)).toEqual(['kubectl exec -it deploy/web -- sh']);
  });

  it('is not blamed if it is harmless, although its pod exists only because of the guilty change', () => {
    const probe = '/spec/template/spec/containers/0/readinessProbe/httpGet/port';
    const edit = `kubectl patch deploy web --type=json -p '[{"op":"replace","path":"${probe}","value":81}]'`;
    expect(blamedIn(webAfter(edit, 15, (now) => `kubectl exec ${newestPod(now)} -- touch /tmp/a`, 15))).toEqual(['81']);
  });

  it('is told apart from a write on the same line', { tags: 'long' }, () => {
    const stop = `${HARMLESS}; ssh kind-worker systemctl stop kubelet`;
    expect(blamedIn(webAfter(stop, 10))).toEqual([stop]);
    const edit = 'kubectl set image deploy/web nginx=orrery/shop:9.9; ssh kind-worker touch /tmp/a';
    expect(blamedIn(webAfter(edit, 20))).toEqual(['orrery/shop:9.9']);
  });
});

it('blames nothing for what no replay brings about', () => {
  const cluster = webAfter(HARMLESS, 15);
  const entries = cluster.journal.past.entries;
  cluster.run(`kubectl exec ${newestPod(cluster)} -- ${REMOVAL}`);
  // As if a real kubectl had run it, whose sessions are not in the journal.
  cluster.journal.past = { ...cluster.journal.past, entries };
  cluster.advance(15_000);
  const [first] = cluster.diagnose();
  expect(first?.sentence).toMatch(/^The readiness probe/);
  expect(first?.changes).toBeUndefined();
});

it('keeps the moment before a change through many commands that only read', () => {
  const looks = Array.from({ length: 20 }, () => ['kubectl get pods', 6]).flat();
  const cluster = webAfter('kubectl set image deploy/web nginx=orrery/shop:9.9', ...looks);
  expect(blamedIn(cluster)).toEqual(['orrery/shop:9.9']);
});

it.each([true, false])('replays users with followsCalls: %s, whenever they began to ask', (followsCalls) => {
  const asking = (name: string): Act => ({
    act: 'ask',
    users: { name, to: 'Service/default/web', followsCalls },
  });
  const cluster = webAfter(asking('early'), 6, HARMLESS, 1, asking('late'), 1);
  const copies: Replayable[] = [];
  const copyOf = cluster.copyOf.bind(cluster);
  cluster.copyOf = (moment) => copies[copies.push(copyOf(moment)) - 1] as Replayable;
  Array.from(new Replays(cluster, stepsIn(cluster.kernel, cluster.journal.past), 'sample').run({ without: [] }));
  expect(copies[0]?.journal.askingUsers).toMatchObject([
    { name: 'early', followsCalls },
    { name: 'late', followsCalls },
  ]);
});

it('requests that are dropped on the way to one of two pods count as failing until that pod answers again', () => {
  const cluster = webAfter({ act: 'ask', users: { to: 'Service/default/web' } }, 6);
  cluster.run('ssh kind-worker iptables -I FORWARD -j DROP');
  cluster.advance(10_000);
  const percentAfter = (ms: number) => {
    cluster.advance(ms);
    return cluster.users()[0]?.served?.percent;
  };
  for (let i = 0; i < 20; i++) expect(percentAfter(1_000)).toSatisfy((percent: number) => percent > 0 && percent < 100);
  cluster.run('ssh kind-worker iptables -D FORWARD -j DROP');
  expect(percentAfter(12_000)).toBe(100);
});
