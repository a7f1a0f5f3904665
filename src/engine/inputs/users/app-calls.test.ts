import { describe, expect, it } from 'vitest';
import { callId } from '../../../model/apps/calls.ts';
import { createCluster, restore, type SimulatedCluster, type UsersSpec } from '../../index.ts';

/** A Deployment with its Service, whose variables name the Services that it calls. */
const app = (name: string, ...calls: string[]): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - {name: app, image: "nginx:1.27", env: [${calls.map((to) => `{name: ${to.toUpperCase()}_HOST, value: ${to}}`)}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {type: NodePort, selector: {app: ${name}}, ports: [{port: 80}]}
---`;

const SHOP = [app('web', 'api', 'ads', 'extra'), app('api', 'db'), app('ads'), app('db')];

function running(apps: readonly string[]): SimulatedCluster {
  const cluster = createCluster({ seed: 1 });
  cluster.apply(apps.join(''));
  cluster.settle();
  return cluster;
}

function changed(cluster: SimulatedCluster, command: string): SimulatedCluster {
  cluster.run(command);
  cluster.settle();
  cluster.advance(2_000);
  return cluster;
}

/** Sends five requests, and returns their counts and the calls with how often each failed. */
function ask(cluster: SimulatedCluster, how: Partial<UsersSpec> = {}) {
  cluster.ask({ to: 'Service/default/web', perSecond: 10, times: 5, followsCalls: true, ...how });
  cluster.advance(6_000);
  const { total, calls = [] } = cluster.users()[0] ?? {};
  const failures = calls.map(({ from, to, failed }) => [`${from}>${to}`.replace(/\w+\/default\//g, ''), failed]);
  return { ...total, calls: Object.fromEntries(failures) };
}

const switched = (from: string, to: string, isOn: boolean): Partial<UsersSpec> => ({
  callSwitches: { [callId(`Deployment/default/${from}`, `Service/default/${to}`)]: isOn },
});

describe('requests that continue along calls', () => {
  it('are answered by a healthy app, although it names a Service that does not exist', () => {
    const cluster = running(SHOP);
    const { answered, calls } = ask(cluster);
    expect({ answered, calls }).toEqual({ answered: 5, calls: { 'web>api': 0, 'web>ads': 0, 'api>db': 0 } });
    expect(ask(cluster, switched('web', 'extra', true))).toMatchObject({ failed: 5, calls: { 'web>extra': 5 } });
  });

  it('fail with a dead database, unless its call or the switch is off', () => {
    const cluster = changed(running(SHOP), 'kubectl scale deployment db --replicas=0');
    expect(ask(cluster)).toMatchObject({ failed: 5, calls: { 'web>api': 5, 'web>ads': 0, 'api>db': 5 } });
    const followed = cluster.follow();
    expect(followed).toMatchObject({
      status: 500,
      failure: { because: 'call-failed', service: 'Service/default/api' },
    });
    expect(followed?.about).toMatchObject({ kind: 'EndpointSlice', name: expect.stringMatching(/^db-/) });
    const api = followed?.calls?.find(({ to }) => to === 'Service/default/api')?.request;
    expect(api?.calls?.[0]?.request).toMatchObject({
      lookUp: { name: expect.stringContaining('db.default.svc') },
      failure: { because: 'rejected' },
    });
    expect(ask(cluster, switched('api', 'db', false)).answered).toBe(5);
    expect(ask(cluster, { followsCalls: undefined })).toMatchObject({ answered: 0, failed: 5 });
    expect(ask(cluster, { followsCalls: false })).toMatchObject({ answered: 5 });
    expect(cluster.users()[0]?.calls).toBeUndefined();
  });

  it('fail when a Service that they have called is deleted', () => {
    const cluster = running(SHOP);
    ask(cluster);
    expect(ask(changed(cluster, 'kubectl delete service db')).failed).toBe(5);
    expect(cluster.users()[0]?.calls?.find(({ to }) => to.endsWith('/db'))?.failure?.because).toBe('no-name');
  });

  it('get an error in time when a policy drops a call, and continue from a snapshot', () => {
    const policy = `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {matchLabels: {app: db}}}`;
    const cluster = running([...SHOP, policy]);
    cluster.ask({ to: 'Service/default/web', times: 2, followsCalls: true });
    cluster.advance(1_500);
    expect(cluster.shownTotal().lost).toBe(2);
    expect(cluster.users()[0]?.total).toMatchObject(cluster.shownTotal());
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, copy]) one.advance(5_000);
    expect(cluster.users()[0]?.total).toMatchObject({ failed: 2, lost: 0 });
    expect(cluster.follow()?.about).toMatchObject({ kind: 'NetworkPolicy', name: 'closed' });
    expect(copy.users()).toEqual(cluster.users());
  });

  it('end when every app calls every other, and make each call', () => {
    const names = ['web', ...'abcdefg'];
    const cluster = running(names.map((name) => app(name, ...names)));
    const { answered, calls } = ask(cluster, { times: 1 });
    expect(answered).toBe(1);
    expect(Object.keys(calls)).toHaveLength(8 * 7);
    expect(cluster.users()[0]?.calls?.reduce((sum, { made }) => sum + made, 0)).toBeLessThan(64 + 8 * 7 + 8);
  });

  it('are refused when the switches make no sense', () => {
    const cluster = createCluster({ seed: 1 });
    expect(() => ask(cluster, JSON.parse('{ "followsCalls": 1 }'))).toThrow('followsCalls: 1 is neither');
    expect(() => ask(cluster, { callSwitches: { web: true } })).toThrow('callSwitches: "web"');
  });
});
