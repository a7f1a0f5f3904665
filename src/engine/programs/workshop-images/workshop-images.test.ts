// @module-tag slow

import { expect, it } from 'vitest';
import { restore } from '../../index.ts';
import { typist } from '../../testing/typist.ts';

it('DockerCoins waits for its Services, mines, and cannot pass the ten hashes a second of one rng', () => {
  const { cluster, run } = typist();
  run('kubectl create deployment redis --image=redis');
  run(
    'for app in hasher rng webui worker; do kubectl create deployment $app --image=dockercoins/$app:v0.1; done; sleep 20',
  );
  expect(run('kubectl logs deploy/worker')).toMatch(/redis:6379: Name does not resolve\n.*Waiting 10s/);
  run('kubectl expose deployment redis --port=6379; kubectl expose deployment hasher rng webui --port=80; sleep 12');
  const json = () => JSON.parse(run('kubectl exec deploy/hasher -- curl -s webui/json'));
  const rate = (): number => {
    const before = json();
    cluster.advance(8_000);
    const after = json();
    return (after.hashes - before.hashes) / (after.now - before.now);
  };
  expect(rate()).toBeCloseTo(3, 0);
  run('kubectl scale deployment worker --replicas=6; sleep 8');
  expect(rate() / 10).toBeCloseTo(1, 0.5);
  expect(json().coins).toBeGreaterThan(0);
  expect(run('kubectl exec deploy/hasher -- curl -s -d hello localhost')).toMatch(/^2cf24dba5fb0a30e/);
  const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
  for (const one of [cluster, copy]) one.advance(2_000);
  expect(copy.digest()).toBe(cluster.digest());
});

it('HAProxy needs its file and its Services, takes turns between them, and names what it does not understand', () => {
  const { run } = typist();
  const start = (name: string, ...lines: string[]): void => {
    run(`printf '%s\\n' ${lines.map((line) => `'${line}'`).join(' ')} > haproxy.cfg`);
    const container = `{"name":"main","image":"haproxy:1","volumeMounts":[{"name":"c","mountPath":"/usr/local/etc/haproxy/"}]}`;
    const spec = `{"spec":{"containers":[${container}],"volumes":[{"name":"c","configMap":{"name":"${name}"}}]}}`;
    run(`kubectl create configmap ${name} --from-file=haproxy.cfg`);
    run(`kubectl run ${name} --image=haproxy:1 --port=80 --expose --overrides='${spec}'`);
  };
  run('for color in blue green; do kubectl run $color --image=jpetazzo/color --port=80 --expose; done');
  run('kubectl run bare --image=haproxy:3.0; kubectl create service clusterip empty --tcp=80');
  start('two', 'listen lb', 'bind *:80', 'server a blue:80', 'server b green.default.svc:80');
  start(
    'checked',
    'frontend in',
    'bind :80',
    'default_backend out',
    'backend out',
    'server a empty check',
    'server b blue',
  );
  start('down', 'defaults', 'mode http', 'listen lb', 'bind *:80', 'server a empty:80');
  start('early', 'listen lb', 'bind *:80', 'server a red:80');
  start('clever', 'listen lb', 'bind *:80', 'http-request deny');
  run('sleep 20');
  const ask = (name: string): string => run(`kubectl exec blue -- sh -c 'for i in 1 2 3; do wget -qO- ${name}; done'`);
  expect(ask('two').match(/blue|green/g)).toEqual(['blue', 'green', 'blue']);
  expect(ask('checked').match(/blue|green/g)).toEqual(['blue', 'blue', 'blue']);
  expect(ask('down')).toContain('503 Service Unavailable');
  expect(run('kubectl logs bare')).toContain('Cannot open configuration file');
  expect(run('kubectl logs early')).toContain(":3] : 'server lb/a' : could not resolve address 'red'.");
  expect(run('kubectl logs clever')).toMatch(/^orrery: "http-request deny" in HAProxy's configuration is not modelled/);
});
