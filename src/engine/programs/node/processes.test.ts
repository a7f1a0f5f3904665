// @module-tag slow

import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '../../index.ts';
import { runApp, serverWith, stateOf } from '../../testing/node-apps.ts';
import { typeLine } from '../../testing/typist.ts';

const HELLO = serverWith("res.end('hello')");
const POLITE = `${HELLO}; process.on('SIGTERM', () => { console.log('bye'); process.exit(0); });`;
const PACKAGE = '{"name": "a", "version": "1.0.0", "scripts": {"prestart": "echo first", "start": "node app.js"}}';
const PROBED = { readinessProbe: { tcpSocket: { port: 3000 }, periodSeconds: 1 } };
const NPM_START = { args: ['npm', 'start'] };
const sh = (script: string, more: object = {}): object => ({ args: ['sh', '-c', script], ...more });
const inTmp = (script: string): object => sh(script, { workingDir: '/tmp' });

/** By the pod's name: its app.js and its container, how that stands after a while, and something that its log says. */
const CASES: Record<string, readonly [code: string, container: object, state: string, says?: string]> = {
  serves: [`${HELLO}; console.log(process.version, process.pid)`, PROBED, 'Ready', 'v22.21.1 1'],
  polite: [POLITE, {}, 'Ready'],
  'under-npm': [HELLO, NPM_START, 'Ready', 'first\n\n> a@1.0.0 start\n> node app.js'],
  'polite-under-npm': [POLITE, NPM_START, 'Ready'],
  'polite-behind-dash': [POLITE, sh('node app.js', { image: 'node:22-slim' }), 'Ready'],
  'polite-job': [POLITE, sh("trap 'kill $pid; wait $pid; exit' TERM; node app.js & pid=$!; wait"), 'Ready'],
  distroless: [
    `${HELLO}; console.log(process.version)`,
    { image: 'gcr.io/distroless/nodejs20-debian12:nonroot', securityContext: { runAsNonRoot: true }, ...PROBED },
    'Ready',
    'v20.19.',
  ],
  installed: [
    HELLO,
    sh('node -v; apk add nodejs; node app.js', { image: 'alpine', ...PROBED }),
    'Ready',
    'node: not found',
  ],
  'on-localhost': [HELLO.replace('3000', "3000, '127.0.0.1'"), PROBED, 'Running'],
  'wrong-port': [HELLO.replace('3000', '8080'), PROBED, 'Running'],
  'listens-later': [`setTimeout(() => { ${HELLO} }, 3000)`, PROBED, 'Ready'],
  'port-in-use': [HELLO, sh('node app.js & sleep 1; node app.js'), 'Error 1', 'EADDRINUSE'],
  'port-is-free-again': [
    HELLO,
    sh('timeout 1 node app.js; node app.js & sleep 1; kill $!; wait; node app.js', PROBED),
    'Ready',
  ],
  'not-copied': ['', { args: ['server.js'] }, 'Error 1', "Cannot find module '/app/server.js'"],
  ticks: ['let n = 0; setInterval(() => console.log(++n), 1000)', {}, 'Ready', '1\n2\n3\n'],
  'exits-later': ["setTimeout(() => { process.stdout.write('a'); process.exit(3); }, 2000)", {}, 'Error 3', 'a'],
  calls: [
    "setTimeout(() => fetch('http://serves').then((r) => r.text()).then(console.log), 8000)",
    {},
    'Completed 0',
    'hello',
  ],
  'calls-for-ever': [
    "(async () => { for (;;) await fetch('http://localhost:1234').catch(() => {}); })()",
    {},
    'Ready',
    'orrery: sending requests so often',
  ],
  piped: [
    "setTimeout(() => console.log('late'), 100)",
    sh('echo "$(node app.js)!"; echo "console.log(6*7)" | node'),
    'Completed 0',
    'late!\n42',
  ],
  'read-only': ["require('fs').writeFileSync('/app/x', '')", {}, 'Error 1', 'EROFS'],
  'not-root': ["require('fs').writeFileSync('/x', '')", { securityContext: { runAsUser: 1000 } }, 'Error 1', 'EACCES'],
  leaks: [
    'const kept = []; setInterval(() => kept.push(Buffer.alloc(8e6)), 500)',
    { resources: { limits: { memory: '30Mi' } } },
    'OOMKilled 137',
  ],
  'lacking-package': [
    "require('mongoose')",
    inTmp('npm i mongoose && cp /app/app.js . && node app.js'),
    'Error 1',
    'orrery: the code of mongoose is not modelled',
  ],
  'npm-without-project': ['', inTmp('npm install'), 'Error 254', "open '/tmp/package.json'"],
  'npm-broken-project': ['', inTmp('echo "{,}" >package.json; npm install'), 'Error 1', 'code EJSONPARSE'],
  'npm-without-lock': [
    '',
    inTmp('npm init -y; npm ci'),
    'Error 1',
    'can only install with an existing package-lock.json',
  ],
  'npm-without-script': ['', inTmp('npm init -y; npm start'), 'Error 1', 'Missing script: "start"'],
  'npm-versions': [
    '',
    inTmp('npm i express@^4.17.1 && npm i -D koa && rm -r node_modules && npm ci --omit=dev && cat node_modules/*/*'),
    'Completed 0',
    'added 1 package in 1s\n{\n  "name": "express",\n  "version": "4.',
  ],
  nodemon: [
    HELLO,
    {
      ...inTmp('npm i nodemon && npm init -y && sed -i "s,echo.*1,nodemon -L /app/app.js," package.json && yarn test'),
      ...PROBED,
    },
    'Ready',
  ],
};

const cluster = createCluster({ seed: 1, workers: 1 });

beforeAll(() => {
  for (const [name, [code, container]] of Object.entries(CASES))
    runApp(cluster, name, { 'app.js': code, 'package.json': PACKAGE }, container);
  cluster.advance(90_000);
}, 120_000);

describe('Node.js in a container', () => {
  it.each(Object.entries(CASES))('%s', (name, [, , state, says = '']) => {
    const log = cluster.logs('default', name);
    expect(stateOf(cluster, name), log).toBe(state);
    expect(log).toContain(says);
  });

  it('lets the cluster settle while its timers go on', () => {
    expect(cluster.fork().settle(60_000)).toBe(true);
  });

  it('runs in kubectl exec, where it reaches a port on localhost', () => {
    const line = `kubectl exec on-localhost -- node -e "fetch('http://localhost:3000').then((r) => r.text()).then(console.log)"`;
    expect(typeLine(cluster.fork(), line)).toEqual({ output: 'hello', status: 0 });
  });

  it.each([
    ['serves', 30, ''],
    ['polite', 0, 'bye'],
    ['under-npm', 0, 'npm error signal SIGTERM'],
    ['polite-under-npm', 0, 'bye'],
    ['polite-behind-dash', 30, ''],
    ['polite-job', 0, 'bye'],
  ])('%s stops %i s after SIGTERM', (name, seconds, says) => {
    const copy = cluster.fork();
    const { output } = typeLine(copy, `kubectl logs -f ${name} & sleep 1; kubectl delete pod ${name}`);
    expect(Math.floor((copy.now - cluster.now) / 10_000) * 10).toBe(seconds);
    expect(output).toContain(says);
  });
});
