// @module-tag slow

import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster, restore } from '../../index.ts';
import { runApp, serverWith, stateOf } from '../../testing/node-apps.ts';
import { typeLine } from '../../testing/typist.ts';

const APP = serverWith(
  `const url = new URL(req.url, 'http://x');
  const ms = Number(url.searchParams.get('ms'));
  const get = (path) => fetch('http://back' + path).then((reply) => reply.text());
  const started = Date.now();
  const tenths = () => Math.round((Date.now() - started) / 100);
  if (url.pathname === '/slow') setTimeout(() => res.end('slept'), ms);
  else if (url.pathname === '/count') res.end(String(++count));
  else if (url.pathname === '/never') return;
  else if (url.pathname === '/wait') waiting = res;
  else if (url.pathname === '/release') [waiting, res].forEach((one) => one.end('released'));
  else if (url.pathname === '/crash') throw new Error('boom');
  else if (url.pathname === '/sick') res.end(String((isSick = true)));
  else if (url.pathname === '/health') setTimeout(() => res.writeHead(isSick ? 500 : 200).end(), 50);
  else if (url.pathname === '/in-turn') res.end([await get('/slow?ms=1000'), await get('/slow?ms=2000'), tenths()].join());
  else if (url.pathname === '/at-once') res.end([await Promise.all([get('/slow?ms=1000'), get('/slow?ms=2000')]), tenths()].join());
  else if (url.pathname === '/call')
    fetch(url.searchParams.get('to')).then((reply) => res.end('status ' + reply.status), (error) => res.end(error.cause.code));
  else {
    let body = '';
    req.on('data', (chunk) => (body += chunk)).on('end', () => res.end([req.method, req.url, req.headers['x-a'], body].join(' ')));
  }`,
  `let count = 0, waiting, isSick;
  process.on('SIGTERM', () => { console.log('closing'); server.close(() => process.exit(0)); });`,
);

const booted = createCluster({ seed: 1, workers: 1 });

beforeAll(() => {
  const readinessProbe = { httpGet: { path: '/health', port: 3000 }, periodSeconds: 2 };
  runApp(booted, 'front', { 'app.js': APP }, { readinessProbe });
  runApp(booted, 'back', { 'app.js': APP });
  booted.run('kubectl run client --image nginx; kubectl wait --for condition=Ready pods --all --timeout 5m');
  booted.advance(2_000);
}, 60_000);

function copy(cluster = booted.fork()) {
  const run = (line: string): string => typeLine(cluster, line).output;
  const inClient = (script: string): string => run(`kubectl exec client -- sh -c '${script}'`);
  return { cluster, run, inClient, curl: (args: string) => inClient(`curl -sS ${args}`) };
}

describe('requests to a Node.js app', () => {
  it('bring their method, headers and body, and get the headers of Node.js', () => {
    const answer = copy().curl('-i -X PUT -H X-A:b -d hello front/echo?c=d');
    expect(answer).toMatch(
      /Date: \w{3}, \d\d \w{3} 2026 [\d:]{8} GMT\s+Connection: keep-alive\s+Keep-Alive: timeout=5/,
    );
    expect(answer).toMatch(/Content-Length: 21\s+PUT \/echo\?c=d b hello$/);
  });

  it('are answered when the timers and the calls of the app are over', () => {
    const { curl } = copy();
    expect(curl('front/in-turn')).toMatch(/^slept,slept,3[01]$/);
    expect(curl('front/at-once')).toBe('slept,slept,20');
    expect(curl('-m 1 front/slow?ms=900')).toBe('slept');
    expect(curl('-m 1 front/slow?ms=1100')).toContain('timed out');
    expect(curl('-m 3 front/never')).toContain('timed out');
  });

  it('come through a forwarded port, and one can answer another', () => {
    const { run, curl } = copy();
    run('kubectl port-forward front 8080:3000 >/dev/null & sleep 1');
    expect(run('curl -s localhost:8080/slow?ms=500')).toBe('slept');
    run('curl -s localhost:8080/wait >first & sleep 1');
    expect(curl('front/release')).toBe('released');
    expect(run('wait $!; cat first')).toContain('released');
  });

  it('get an empty reply when the app crashes', () => {
    const { cluster, curl } = copy();
    expect(curl('front/crash')).toContain('Empty reply from server');
    cluster.advance(2_000);
    expect(stateOf(cluster, 'front')).toBe('Error 1');
    expect(cluster.logs('default', 'front')).toContain('Error: boom');
  });

  it('are finished by an app that closes its server on SIGTERM', () => {
    const { cluster, run } = copy();
    run('kubectl exec client -- curl -sS back/slow?ms=5000 >answer & sleep 1');
    const before = cluster.now;
    expect(run('kubectl delete pod back >/dev/null; cat answer')).toContain('slept');
    expect(cluster.now - before).toBeLessThan(8_000);
  });

  it('include probes, which notice a change', () => {
    const { cluster, curl } = copy();
    cluster.advance(30_000);
    curl('front/sick');
    cluster.advance(8_000);
    expect(stateOf(cluster, 'front')).toBe('Running');
  });

  it("and the app's own calls pass through DNS and policies", () => {
    const { cluster, curl } = copy();
    expect(curl('front/call?to=http://back')).toBe('status 200');
    expect(curl('front/call?to=http://nowhere')).toBe('ENOTFOUND');
    expect(curl('front/call?to=http://localhost:81')).toBe('ECONNREFUSED');
    const spec = { podSelector: { matchLabels: { app: 'back' } }, policyTypes: ['Ingress'] };
    cluster.apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec });
    cluster.advance(2_000);
    expect(curl('front/call?to=http://back')).toMatch(/ETIMEDOUT|UND_ERR_CONNECT_TIMEOUT/);
  });

  it('continue alike in a fork and after a snapshot, also while one waits', () => {
    const { cluster, curl, run } = copy();
    expect(curl('front/count front/count')).toBe('12');
    run('kubectl exec client -- curl -s front/in-turn >answer & sleep 1');
    const others = [cluster.fork(), restore(JSON.parse(JSON.stringify(cluster.snapshot())))];
    for (const one of [cluster, ...others]) {
      expect(copy(one).run('wait; cat answer')).toContain('slept,slept,3');
      expect(copy(one).curl('front/count')).toMatch(/(^|\n)3$/);
    }
    expect(others.map((one) => one.digest())).toEqual([cluster.digest(), cluster.digest()]);
  });

  it('from users get the last answer again beyond their budget, and the log says so', () => {
    const { cluster, curl } = copy();
    cluster.ask({ to: 'Service/default/back/count', from: 'Pod/default/client', perSecond: 50, times: 500 });
    cluster.advance(11_000);
    expect(cluster.users().find(({ name }) => name === 'users')?.total).toMatchObject({ answered: 500 });
    expect(Number(curl('back/count'))).toBeLessThan(115);
    expect(cluster.logs('default', 'back')).toContain("orrery: running this app's code for so many requests");
  });
});
