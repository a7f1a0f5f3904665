// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { type Finding, isOfUsers } from '../../model/protocol/diagnosis.ts';
import { Reader } from '../../testing/pictures/reader.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { appManifest } from '../../testing/scenes/random-apps.ts';
import { troubleOf } from './at-rest.ts';
import { briefOf, linkOf } from './finding-text.ts';

it('reports an outage for exactly as long as the picture shows it', async () => {
  const reader = (await Reader.of('cluster')).example('nodes').wait(10_000);
  reader.act({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  reader.wait(40_000);
  const seen = new Set<boolean>();
  for (let second = 40; second < 60; second++) {
    const isServed = /All customers.are served/.test(reader.wait(1_000).words);
    expect(reader.watched.cluster.diagnosis().findings[0]?.harm !== 'users', `after ${second} s`).toBe(isServed);
    seen.add(isServed);
  }
  expect(seen.size).toBe(2);
});

/** One pod of web calls one pod of db, which runs on another node. */
function twoTiers(): Watched {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.apply(appManifest(['web', 'db'].map((name) => ({ name, replicas: 1, service: 'NodePort' }))));
  watched.cluster.advance(20_000);
  return watched;
}

const podOf = ({ state }: Watched, app: string): string =>
  state.keysOfKind('Pod').find((key) => key.startsWith(`Pod/default/${app}-`)) ?? '';
const nodeOf = (watched: Watched, app: string): string =>
  watched.state.machineNames().find((node) => watched.state.podsOnNode(node).includes(podOf(watched, app))) ?? '';

/** The sentences at rest, while users fail. */
function saidAfter({ cluster }: Watched, ms: number): string[] {
  cluster.advance(ms);
  const diagnosis = cluster.diagnosis();
  const trouble = diagnosis.findings[0]?.symptoms.some(isOfUsers) ? troubleOf([], diagnosis) : undefined;
  return trouble ? [trouble.lead, trouble.rest] : [];
}

const briefsIn = ({ cluster }: Watched): (string | undefined)[] => cluster.diagnosis().findings.map(briefOf);

it('does not wait for the timeout of requests that hang on a lost call', () => {
  const watched = twoTiers();
  watched.cluster.ask({ to: 'Service/default/web', via: nodeOf(watched, 'web'), perSecond: 10, followsCalls: true });
  expect(saidAfter(watched, 3_000)).toEqual([]);
  watched.cluster.inject({ kind: 'node-power-off', target: nodeOf(watched, 'db') });
  expect(saidAfter(watched, 2_000)).toEqual([
    expect.stringMatching(/^web answers \d?\d %/),
    expect.stringMatching(/^It depends on db, which has a pod on (\S+)\. \1 has no power\./),
  ]);
  const { total, seconds } = watched.state.users[0]!;
  expect(total.lost).toBeGreaterThan(15);
  expect(seconds.reduce((sum, { lost }) => sum + lost, 0)).toBe(total.lost);
});

it('names each link between the users’ app and the cause, although other users have a shorter way', () => {
  const cluster = createCluster({ seed: 1, workers: 2 });
  for (const name of ['recipes', 'search', 'cache'])
    cluster.run(
      `kubectl create deployment ${name} --image=nginx && kubectl expose deployment ${name} --port=80 --type=NodePort`,
    );
  cluster.run('kubectl set env deployment/recipes SEARCH_URL=http://search');
  cluster.run('kubectl set env deployment/search CACHE_URL=http://cache');
  cluster.run('kubectl scale deployment cache --replicas=0');
  cluster.advance(40_000);
  for (const name of ['recipes', 'search'])
    cluster.ask({ name, to: `Service/default/${name}`, perSecond: 2, followsCalls: true });
  cluster.advance(5_000);
  const [finding] = cluster.diagnosis().findings as [Finding];
  expect([briefOf(finding), linkOf(finding)]).toEqual([
    expect.stringMatching(/^recipes /),
    'Through search, it depends on cache.',
  ]);
  expect(linkOf(finding, 'Deployment/default/search')).toBe('It depends on cache.');
  expect(linkOf(finding, 'Service/default/cache')).toBe('');
});

it('puts failing users before an unused Service', () => {
  const watched = twoTiers();
  const { cluster } = watched;
  cluster.run('kubectl create service clusterip spare --tcp=80');
  cluster.run('kubectl set selector service web app=typo');
  cluster.ask({ to: 'Service/default/web', perSecond: 10 });
  cluster.advance(5_000);
  expect(briefsIn(watched)).toEqual(['web answers 0 % of requests', 'spare has no endpoints']);
});

it('says that nobody is served as soon as the last pod is gone', () => {
  const watched = twoTiers();
  watched.cluster.ask({ to: 'Service/default/web', perSecond: 10 });
  expect(saidAfter(watched, 3_000)).toEqual([]);
  watched.cluster.run('kubectl scale deployment web --replicas=0');
  while (saidAfter(watched, 100).length === 0);
  expect(saidAfter(watched, 0)[0]).toBe('web answers 0 % of requests.');
});

it('does not blame an app when the pod that called it is gone', () => {
  const watched = twoTiers();
  watched.cluster.ask({ to: 'Service/default/db', from: podOf(watched, 'web'), perSecond: 5 });
  expect(saidAfter(watched, 3_000)).toEqual([]);
  watched.cluster.run('kubectl rollout restart deployment web');
  expect(saidAfter(watched, 30_000)).toEqual([]);
  expect(watched.state.users).toMatchObject([{ isAsking: false }]);
});

it('names the caller, the Service and the cause when the called pod is gone', () => {
  const watched = twoTiers();
  watched.cluster.ask({ to: 'http://db', from: podOf(watched, 'web'), perSecond: 5 });
  expect(saidAfter(watched, 3_000)).toEqual([]);
  watched.cluster.run('kubectl scale deployment db --replicas=0');
  expect(saidAfter(watched, 6_000)).toEqual([
    'db answers 0 % of requests from web.',
    expect.stringContaining('scaled to zero'),
  ]);
});

it('does not call a Service unreachable while only its new pod is not listening', () => {
  const watched = twoTiers();
  const { cluster } = watched;
  cluster.run(`kubectl create deployment slow --image=nginx -- sh -c "sleep 20; exec nginx -g 'daemon off;'"`);
  cluster.run('kubectl expose deployment slow --port=80');
  cluster.advance(40_000);
  cluster.run('kubectl scale deployment slow --replicas=4');
  cluster.advance(15_000);
  expect(briefsIn(watched)).toEqual(['slow refuses some connections']);
});

it('calls a Service unreachable only once its endpoints have followed its selector', () => {
  const cluster = createCluster({ seed: 1 });
  for (const name of ['front', 'back'])
    cluster.run(`kubectl create deployment ${name} --image=nginx && kubectl expose deployment ${name} --port=80`);
  cluster.run('kubectl set env deployment/front BACK_URL=http://back');
  cluster.advance(40_000);
  const isCutOff = (): boolean =>
    cluster.diagnosis().findings.some(({ symptoms }) => symptoms.some(({ fact }) => fact.say === 'app-cut-off'));
  cluster.inject({ kind: 'component-crash', target: 'kube-controller-manager', stay: true });
  cluster.run('kubectl set selector service/back app=other');
  cluster.advance(2_000);
  expect(isCutOff()).toBe(false);
  cluster.heal();
  cluster.advance(90_000);
  expect(isCutOff()).toBe(true);
});
