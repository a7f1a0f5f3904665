// @module-tag slow

/** What is said while a healthy app is being changed under traffic. */
import { expect, it } from 'vitest';
import { WITH_CALLS } from '../../../model/views/users.ts';
import { createCluster, perform, type SimulatedCluster } from '../../index.ts';
import { bySuite, SEED } from '../../testing/effort.ts';
import { Dice } from '../../testing/known-causes/random-app.ts';

/** Users call web, which calls api. Neither has a probe or a preStop hook. */
function shop(seed: number, perSecond: number): SimulatedCluster {
  const cluster = createCluster({ seed, workers: 2 });
  for (const name of ['web', 'api']) {
    cluster.run(`kubectl create deployment ${name} --image=nginx:1.27 --replicas=2`);
    cluster.run(`kubectl expose deployment ${name} --port=80 --type=NodePort`);
  }
  cluster.run('kubectl set env deployment/web API_URL=http://api');
  cluster.advance(30_000);
  cluster.ask({ to: 'Service/default/web', perSecond, ...WITH_CALLS });
  cluster.advance(2_000);
  return cluster;
}

const start = shop(1, 20);

const CHANGES = [
  'kubectl rollout restart deployment $app',
  'kubectl delete pods -l app=$app --wait=false',
  'kubectl scale deployment $app --replicas=1',
  'kubectl scale deployment $app --replicas=4',
];
const SEEDS = Array.from({ length: bySuite({ ci: 3, long: 10 }) }, (_, i) => (SEED - 1) * 1_000 + i + 1);

it.each(SEEDS)('every request that a change costs has a cause: seed %i', (seed) => {
  const dice = new Dice(seed);
  const cluster = start.fork();
  for (let change = 0; change < 3; change++) {
    const line = dice.pick(CHANGES).replace('$app', dice.pick(['web', 'api']));
    cluster.run(line);
    for (let look = 0; look < 30; look++) {
      cluster.advance(dice.between(20, 300));
      const unknown = cluster.diagnosis().findings.filter(({ isUnknown }) => isUnknown);
      expect(unknown, `${line}, at ${cluster.now} ms`).toEqual([]);
    }
  }
});

it('an image is no longer blamed from the moment in which it has been rolled back', () => {
  const cluster = start.fork();
  const blamesImage = (): boolean => cluster.diagnosis().findings.some(({ fact }) => fact.say === 'image-unavailable');
  cluster.run('kubectl set image deployment/web nginx=nginx:no-such-tag');
  cluster.advance(10_000);
  expect(blamesImage()).toBe(true);
  cluster.run('kubectl rollout undo deployment web');
  for (let look = 0; look < 50; look++) {
    expect(blamesImage(), `after ${look * 5} ms`).toBe(false);
    cluster.advance(5);
  }
});

it.each([
  'kubectl scale deployment api --replicas=0',
  'kubectl set selector service api app=typo',
  'kubectl delete service api',
])('curl and the log agree with the users after %s', (line) => {
  const cluster = start.fork();
  const port = "$(kubectl get service web -o jsonpath='{.spec.ports[0].nodePort}')";
  const status = (): string => cluster.run(`curl -sI kind-worker:${port}`).text;
  expect(status()).toContain('200 OK');
  cluster.run(line);
  cluster.advance(8_000);
  expect(cluster.users()[0]?.served?.percent).toBe(0);
  expect(status()).toContain(' 500 ');
  expect(cluster.run('kubectl logs deployment/web --tail=1').text).toMatch(/need api .* has failed/);
});

it('users do not count as served once their Service has no pod in the API or in the rules', () => {
  const cluster = shop(2, 0.2);
  cluster.advance(10_000);
  expect(cluster.users()[0]?.served?.percent).toBe(100);
  cluster.run('kubectl set selector service web app=typo');
  cluster.advance(1_500);
  expect(cluster.users()[0]?.served).toBeUndefined();
});

it('a rollout loses requests to the rules of a kube-proxy that still waits for an API server without power', () => {
  const cluster = createCluster({ seed: 1, profile: 'ha' });
  cluster.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  cluster.run('kubectl expose deployment web --port=80 --type=NodePort');
  cluster.advance(60_000);
  cluster.ask({ to: 'Service/default/web', via: '*', perSecond: 20 });
  cluster.inject({ kind: 'node-power-off', target: 'kind-control-plane3' });
  cluster.advance(15_000);
  cluster.run('kubectl rollout restart deployment web');
  cluster.advance(15_000);
  const [first, ...others] = cluster.diagnose();
  expect(first).toMatchObject({ harm: 'users', subject: 'Node//kind-control-plane3' });
  expect(first?.details.map(({ say }) => say)).toContain('watch-hangs');
  expect(others).toEqual([]);
});

it('the failures of a headless Service keep their cause just after its selector has been repaired', () => {
  const cluster = start.fork();
  cluster.run('kubectl delete service api');
  cluster.run('kubectl expose deployment api --port=80 --cluster-ip=None --selector=app=typo');
  cluster.advance(10_000);
  cluster.run('kubectl set selector service api app=api');
  cluster.advance(100);
  expect(cluster.diagnose({ forecast: false }).map(({ fact }) => fact.say)).toEqual(['service-was-empty']);
});

it('an app with more pods than it wants is not yet in its desired state', () => {
  const cluster = start.fork();
  const said = (): string[] => cluster.diagnose({ forecast: false }).map(({ fact }) => fact.say);
  perform(cluster, { act: 'scale', ref: { kind: 'Deployment', namespace: 'default', name: 'api' }, replicas: 1 });
  cluster.runUntil(() => said().length > 0, 1_000);
  expect(said()).toEqual(['change-awaited']);
  cluster.advance(30_000);
  expect(said()).toEqual([]);
});
