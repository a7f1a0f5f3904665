// @module-tag slow

import { beforeEach, describe, expect, it } from 'vitest';
import ingress from '../../../examples/ingress.yaml?raw';
import type { Pod } from '../../../model/api/generated/types.ts';
import { ANY_NODE } from '../../../model/views/users.ts';
import { continueFrom, createCluster, perform, restore, type SimulatedCluster, type UsersSpec } from '../../index.ts';

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
`;

let cluster: SimulatedCluster;

function ask(users: Partial<UsersSpec> = {}): void {
  const outcome = perform(cluster, { act: 'ask', users: { to: 'Service/default/web', perSecond: 100, ...users } });
  if (typeof outcome !== 'function') throw new Error(outcome.error?.message);
}

const seen = () => cluster.users(0)[0] as ReturnType<SimulatedCluster['users']>[number];

describe('users', () => {
  beforeEach(() => {
    cluster = createCluster({ seed: 1 });
    cluster.apply(WEB);
    cluster.settle();
  });

  it('are answered by all pods alike, and keep nothing from settling', () => {
    ask({ times: 900 });
    expect(cluster.settle()).toBe(true);
    cluster.advance(10_000);
    const { total, endpoints, isAsking, latency } = seen();
    expect(total).toEqual({ sent: 900, answered: 900, failed: 0, refused: 0, lost: 0 });
    expect(isAsking).toBe(false);
    expect(endpoints.map(({ node }) => node)).toEqual(['kind-worker', 'kind-worker2', 'kind-worker3']);
    for (const { answered } of endpoints) expect(Math.abs(answered - 300)).toBeLessThan(60);
    expect(latency?.p50).toBeGreaterThan(1);
  });

  it('inside the cluster reach the ready pods of a headless Service, whose name is gone without them', () => {
    cluster.run('kubectl expose deployment web --name=all --cluster-ip=None --port=80');
    cluster.settle();
    ask({ to: 'Service/default/all', from: ANY_NODE, perSecond: 5 });
    cluster.advance(6_000);
    expect([seen().total.failed, seen().total.refused, seen().endpoints.length]).toEqual([0, 0, 3]);
    cluster.run('kubectl scale deployment web --replicas=0');
    cluster.advance(6_000);
    expect(cluster.follow({ isBad: true })?.failure).toMatchObject({ because: 'no-name' });
  });

  it('lose a third when a node dies, until the rules follow', () => {
    ask();
    cluster.advance(2_000);
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    cluster.advance(20_000);
    const { total, endpoints, ended } = seen();
    expect(total.lost / (total.lost + total.answered)).toBeGreaterThan(0.2);
    expect(endpoints[0]).toMatchObject({ node: 'kind-worker', lately: { answered: 0 } });
    expect(ended.find(({ end }) => end === 'lost')).toMatchObject({ stoppedAt: 'kind-worker' });
    cluster.advance(60_000);
    expect(seen().endpoints[0]?.lately.sent).toBe(0);
  });

  it('are refused by a Service without endpoints, and by one without a way in', () => {
    cluster.delete({ kind: 'Deployment', namespace: 'default', name: 'web' });
    cluster.advance(60_000);
    ask({ times: 10 });
    ask({ name: 'lost', to: 'Service/default/nobody', times: 1 });
    cluster.advance(900);
    // A machine refuses six at once, and then one a second: the others hear nothing, and ask again.
    expect(cluster.users(0).map(({ total }) => [total.refused, total.lost])).toEqual([
      [6, 4],
      [1, 0],
    ]);
  });

  it('stay with one pod over a connection that is kept alive', () => {
    ask({ keepAlive: true, times: 50 });
    cluster.advance(5_000);
    expect(seen().endpoints).toHaveLength(1);
    expect(seen().total.answered).toBe(50);
  });

  it('can be followed: addresses change where a rule says so, and are put back', () => {
    ask({ times: 20 });
    cluster.advance(1_000);
    const request = cluster.follow();
    const { stops = [], endpoint } = request ?? {};
    const entry = stops[1];
    expect(entry).toMatchObject({ place: 'kind-worker2', came: { destination: '172.18.0.4', port: 30080 } });
    expect(`${entry?.goes.destination}:${entry?.goes.port}`).toBe(endpoint);
    const facts = entry?.matches.map(({ rule }) => rule.fact.say) ?? [];
    for (const fact of ['rule-node-port', 'rule-picks', 'rule-sends', 'rule-masquerades'])
      expect(facts).toContain(fact);
    expect(stops.at(-1)).toMatchObject({ place: 'outside', isBack: true, came: { source: '172.18.0.4', port: 32787 } });
    expect(cluster.follow(1_000_000)).toBeUndefined();
  });

  it('learn from a lost request which fault it was', () => {
    ask({ times: 30 });
    const fault = cluster.inject({ kind: 'node-power-off', target: 'kind-worker3' });
    cluster.advance(10_000);
    const lost = cluster.users(0)[0]?.ended.find(({ end }) => end === 'lost');
    const { about } = cluster.follow(lost?.id) ?? {};
    expect(cluster.why(about as number).at(-1)).toMatchObject({ end: 'fault' });
    expect(fault).toBe('fault-1');
  });

  const blamed = () => cluster.why(cluster.follow({ isBad: true })?.about as number).at(-1);

  const blamedFault = () =>
    cluster.kernel.log.acts.find(({ id }) => id === cluster.follow({ isBad: true })?.about)?.body;

  it('blame the loss of power, whatever else was done to that machine', () => {
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker3' });
    cluster.inject({ kind: 'clock-skew', target: 'kind-worker3' });
    ask({ times: 30 });
    cluster.advance(6_000);
    expect(blamedFault()).toMatchObject({ fault: { kind: 'node-power-off' } });
  });

  it('do not wait for an answer that a slow wire brings too late', () => {
    cluster.inject({ kind: 'link-latency', target: 'kind-worker3', to: 'kind-worker2', ms: 1_500 });
    ask({ times: 30 });
    cluster.advance(10_000);
    const { total, nodes } = seen();
    expect(nodes?.['kind-worker3']).toMatchObject({ answered: 0, lost: 30 - total.answered });
    expect(blamedFault()).toMatchObject({ fault: { kind: 'link-latency' } });
  });

  it('learn why an Ingress controller says 504, and then 503', () => {
    cluster.apply(ingress);
    cluster.advance(40_000);
    const pod = cluster.list('Pod', 'default').find(({ metadata }) => metadata.labels?.app === 'coffee') as Pod;
    cluster.inject({ kind: 'node-power-off', target: pod.spec?.nodeName });
    ask({ to: 'http://kind-control-plane/coffee', host: 'shop.example.com', perSecond: 1, patienceMs: 10_000 });
    cluster.advance(10_000);
    expect(cluster.follow()).toMatchObject({ status: 504, failure: { because: 'no-power' } });
    expect(blamed()).toMatchObject({ end: 'fault' });
    cluster.advance(60_000);
    expect(cluster.follow()).toMatchObject({ status: 503, failure: { service: 'default/coffee' } });
    expect(blamed()).toMatchObject({ end: 'timer' });
  });

  it('learn that the rules were old because kube-proxy was stopped', () => {
    cluster.inject({ kind: 'kube-proxy-stop', target: 'kind-worker' });
    cluster.apply(WEB.replace('1.27', '1.28'));
    cluster.advance(60_000);
    ask({ via: 'kind-worker', times: 10 });
    cluster.advance(10_000);
    expect(seen().total.answered).toBe(0);
    expect(blamed()).toMatchObject({ end: 'fault' });
  });

  it('learn which timer has taken the last pod from a Service', () => {
    cluster.apply(WEB.replace('replicas: 3', 'replicas: 1'));
    cluster.settle();
    const [pod] = cluster.list('Pod', 'default') as Pod[];
    cluster.inject({ kind: 'node-power-off', target: pod?.spec?.nodeName });
    cluster.advance(70_000);
    ask({ times: 1 });
    cluster.advance(1_000);
    expect(seen().total.refused).toBe(1);
    expect(blamed()).toMatchObject({ end: 'timer' });
  });

  it('lose nothing in a rolling update only with both a readiness probe and a preStop', () => {
    const ready = ', readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}';
    const preStop = ', lifecycle: {preStop: {sleep: {seconds: 5}}}';
    const missed = (more: string): number => {
      const app = WEB.replace(
        '"nginx:1.27"',
        `"nginx:1.27", command: [sh, -c, "sleep 3; exec nginx -g 'daemon off;'"]${more}`,
      );
      cluster.apply(app);
      cluster.advance(60_000);
      const before = cluster.usersTotal().answered;
      ask({ name: `users-${more.length}`, perSecond: 50, times: 1_500 });
      cluster.apply(app.replace('1.27', '1.28'));
      cluster.advance(40_000);
      return before + 1_500 - cluster.usersTotal().answered;
    };
    const plain = missed('');
    const probed = missed(ready);
    const both = missed(ready + preStop);
    expect(plain).toBeGreaterThan(probed);
    expect(probed).toBeGreaterThan(0);
    expect(both).toBe(0);
  });

  it('cannot follow a request that is long gone, though it is still counted', () => {
    ask({ perSecond: 1_000, times: 1_500 });
    cluster.advance(100);
    const id = cluster.follow()?.id as number;
    cluster.advance(2_000);
    expect(cluster.follow(id)).toBeUndefined();
    expect(seen().total.answered).toBe(1_500);
  });

  it('go on in a copy and in a restored snapshot as they would have', () => {
    ask({ from: 'kind-worker', patienceMs: 1_500 });
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker3' });
    cluster.advance(1_003);
    const others = [continueFrom(cluster.moment()), restore(JSON.parse(JSON.stringify(cluster.snapshot())))];
    cluster.advance(1_000);
    for (const other of others) {
      other.advance(1_000);
      expect(other.users(0)).toEqual(cluster.users(0));
      expect(other.digest()).toBe(cluster.digest());
    }
  });

  it.each([
    [{ perSecond: 1_000_000 }, 'perSecond: 1000000 is not above 0 and up to 1000'],
    [
      { to: 'web' },
      'to: "web" is none of http[s]://HOST[:PORT][/PATH], Service/NAMESPACE/NAME[:PORT][/PATH], Gateway/NAMESPACE/NAME[:PORT][/PATH] and dns:NAME[?type=SRV]',
    ],
    [{ to: 'http://10.96.0.1:70000/' }, 'to: 70000 is not a whole number above 0 and up to 65535'],
    [{ from: 'nowhere' }, 'from: "nowhere" is neither outside, nor Pod/NAMESPACE/NAME, nor a machine'],
    [{ via: 'kind-worker9' }, 'via: there is no machine named kind-worker9'],
  ])('are refused with a reason: %j', (users, message) => {
    expect(() => ask(users)).toThrow(message);
    expect(cluster.users()).toEqual([]);
  });
});
