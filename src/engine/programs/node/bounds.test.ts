// @module-tag slow

import { beforeAll, describe, expect, it } from 'vitest';
import type { ContainerdState } from '../../components/runtime/state.ts';
import { createCluster } from '../../index.ts';
import { runApp, serverWith, stateOf } from '../../testing/node-apps.ts';
import { typeLine } from '../../testing/typist.ts';
import { appsOf, store } from './app.ts';
import { OF_CLIENT, spent } from './budget.ts';
import { readOutput } from './machine/output.ts';

const FORGED = { printed: [], answered: [{ id: 0 }], calls: [], listening: [], handles: [], nextTimerAt: 0 };
const APPS: Record<string, string> = {
  forger: `setInterval(() => {}, 1); JSON.stringify = () => '${JSON.stringify(FORGED)}';`,
  source: "fs.writeFileSync('/tmp/a.js', ';'.repeat(3e6)); require('/tmp/a.js');",
  lines: "const say = () => console.log('x'.repeat(1e5)); say(); setTimeout(say, 10);",
  files: `const text = 'x'.repeat(2 ** 20);
    let n = 0;
    const write = () => fs.writeFileSync('/tmp/' + n, text);
    setInterval(() => {
      try { write(); write(); n++; } catch ({ code }) { fs.rmSync('/tmp/0'); write(); console.log(code, n); process.exit(); }
    }, 1);`,
  paths: `for (const call of [fs.statSync, fs.readFileSync, fs.mkdirSync, (path) => fs.writeFileSync(path, '')])
    try { call('/a'.repeat(3000)); } catch ({ code }) { console.log(code); }`,
  counter: serverWith('res.end(String(++n))', 'let n = 0;'),
};
const FILLED = { npm: ['npm', 'start'], node: ['node', 'server.js'] };

const cluster = createCluster({ seed: 1, workers: 1 });
const logOf = (name: string): string => cluster.logs('default', name);

beforeAll(() => {
  for (const [name, code] of Object.entries(APPS))
    runApp(cluster, name, { 'app.js': `const fs = require('fs'); ${code}` });
  runApp(cluster, 'piped', { 'app.js': APPS.lines as string }, { args: ['sh', '-c', 'node app.js | cat'] });
  const volumeMounts = [{ name: 'code', mountPath: '/app' }];
  for (const [name, command] of Object.entries(FILLED)) {
    const spec = {
      initContainers: [{ name: 'fill', image: 'example.com/fetch-code:1', volumeMounts }],
      containers: [{ name: 'main', image: 'node:20', command, workingDir: '/app', volumeMounts }],
      volumes: [{ name: 'code', emptyDir: {} }],
    };
    cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
  }
  cluster.run('kubectl run client --image nginx');
  cluster.advance(90_000);
}, 120_000);

describe('what an app can make the model do', () => {
  it('slows down timers whose output is forged', () => {
    expect(logOf('forger')).toContain('running timers so often');
    expect(readOutput(JSON.stringify(FORGED).replace(/0}$/, '1e999}'))).toBeUndefined();
  });

  it('refuses a huge source file', () => {
    expect(logOf('source')).toContain('source files is larger than 2 MiB');
  });

  it.each(['lines', 'piped'])('cuts every line of the log: %s', (name) => {
    expect(
      logOf(name)
        .match(/x+/g)
        ?.map(({ length }) => length),
    ).toEqual([16_384, 16_384]);
  });

  it('limits the files that are kept, and does not count replaced or removed ones', () => {
    expect(logOf('files')).toMatch(/keeps at most 32 MiB.*\nENOSPC 31/);
  });

  it('refuses long paths', () => {
    expect(logOf('paths').trim().split('\n')).toEqual(Array(4).fill('ENAMETOOLONG'));
  });

  it('rations a client that varies its requests', () => {
    const copy = cluster.fork();
    const line = "kubectl exec client -- sh -c 'for i in $(seq 1100); do curl -s counter/?n=$i; echo; done | tail -1'";
    expect(Number.parseInt(typeLine(copy, line).output, 10)).toBeLessThan(1100);
    expect(copy.logs('default', 'counter')).toContain('get its last answer again');
  }, 60_000);

  it('rations costly probes', { tags: 'long', timeout: 120_000 }, () => {
    const copy = createCluster({ seed: 1, workers: 1 });
    const readinessProbe = { httpGet: { port: 3000 }, periodSeconds: 10 };
    for (const [name, turns] of Object.entries({ cheap: 1, costly: 3e6 })) {
      const code = serverWith(`for (let i = 0; i < ${turns}; i++); res.end(String(Date.now()))`);
      runApp(copy, name, { 'app.js': code }, { name, readinessProbe });
    }
    typeLine(copy, 'kubectl wait --for condition=Ready pods --all --timeout 2m');
    const state = copy.kernel.state<ContainerdState>('containerd@kind-worker') as ContainerdState;
    const charged = [...state.containers.values()].flatMap((row) =>
      Object.entries(appsOf(row)).flatMap(([key, app]) => ('probes' in app.budgets ? { row, key, app } : [])),
    );
    expect(charged.map(({ row }) => row.config.name)).toEqual(['costly']);
    // Using up the ration with real probes would take a billion steps.
    for (const { row, key, app } of charged) {
      const budgets = spent(app.budgets, 'probes', OF_CLIENT, 2e9, copy.now);
      store({ state, id: row.id, key, now: copy.now, wallNow: 0 }, { ...app, budgets });
    }
    copy.advance(40_000);
    expect(copy.logs('default', 'costly')).toContain('get its last answer again');
    expect(stateOf(copy, 'costly')).toBe('Ready');
  });

  it('limits the sum of the timers in a build', () => {
    const run = `RUN node -e "const s = 'a'.repeat(2e6); setInterval(() => Buffer.byteLength(s), 1)"`;
    const line = `mkdir a; cat >a/Dockerfile <<'END'\nFROM node:22\n${run}\nEND\ndocker build a`;
    expect(typeLine(cluster.fork(), line).output).toContain('300 million steps in all');
  }, 60_000);

  it.each(Object.keys(FILLED))('assumes that %s starts an app that an unknown program may have brought', (name) => {
    expect(stateOf(cluster, name), logOf(name)).toBe('Ready');
    expect(logOf(name)).toContain('it is assumed to keep running');
  });
});
