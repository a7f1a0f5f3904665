// @module-tag slow

import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster, perform, restore, type SimulatedCluster } from '../../index.ts';
import { typeLine } from '../../testing/typist.ts';

const APP = `const app = require('express')();
let visits = 0;
app.get('/', (req, res) => res.send('Hello, visitor ' + ++visits));
app.listen(3000, () => console.log('listening'));
`;
const DOCKERFILE = `FROM node:22-alpine
WORKDIR /app
COPY package.json .
RUN npm install --omit=dev && node -e "console.log('built with', require('express/package.json').version)"
COPY . .
USER node
CMD ["npm", "start"]
`;
const PACKAGE = '{"name": "hello", "version": "1.0.0", "dependencies": {"express": "^5.1.0"}}';

function run(cluster: SimulatedCluster, line: string): string {
  const { output, status } = typeLine(cluster, line);
  expect(status, output).toBe(0);
  return output;
}

function ship(cluster: SimulatedCluster, tag: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) perform(cluster, { act: 'saveFile', path: `hello/${name}`, text });
  run(cluster, `docker build -t hello:${tag} hello && kind load docker-image hello:${tag}`);
}

const visit = (cluster: SimulatedCluster): string => run(cluster, 'kubectl exec client -- curl -sS hello');

const deployed = createCluster({ seed: 1, workers: 1 });

beforeAll(() => {
  ship(deployed, '1', { 'server.js': APP, 'package.json': PACKAGE, Dockerfile: DOCKERFILE });
  run(deployed, 'kubectl create deployment hello --image hello:1 && kubectl run client --image nginx');
  run(deployed, 'kubectl expose deployment hello --port 80 --target-port 3000');
  run(deployed, 'kubectl wait --for condition=Ready pods --all --timeout 2m; sleep 2');
}, 60_000);

describe('an app of your own', () => {
  it('keeps its memory in forks and snapshots, and loses it in a rollout', () => {
    const cluster = deployed.fork();
    let frames = '';
    const stop = cluster.observe((frame) => {
      frames += JSON.stringify(frame);
    });
    expect([visit(cluster), visit(cluster)]).toEqual(['Hello, visitor 1', 'Hello, visitor 2']);
    stop();
    expect(frames).not.toContain('lastAnswers');
    expect(run(cluster, 'kubectl logs deployment/hello')).toContain('> node server.js\n\nlistening');
    const copies = [cluster.fork(), restore(JSON.parse(JSON.stringify(cluster.snapshot())))];
    for (const one of [cluster, ...copies]) expect(visit(one)).toBe('Hello, visitor 3');
    expect(visit(deployed.fork())).toBe('Hello, visitor 1');

    ship(cluster, '2', { 'server.js': APP.replace('Hello', 'Welcome') });
    run(
      cluster,
      'kubectl set image deployment/hello hello=hello:2 && kubectl rollout status deployment/hello; sleep 3',
    );
    expect(visit(cluster)).toBe('Welcome, visitor 1');
  }, 60_000);

  it('runs on the laptop too', { tags: 'long' }, () => {
    const cluster = deployed.fork();
    run(cluster, 'docker run -d --name hello -p 8080:3000 hello:1; sleep 1');
    expect(run(cluster, 'curl -sS localhost:8080 localhost:8080')).toBe('Hello, visitor 1Hello, visitor 2');
    expect(run(cluster, 'docker stop hello; docker logs hello')).toContain('npm error signal SIGTERM');
  });

  it("runs as its image's user, unless it is given another", () => {
    const cluster = deployed.fork();
    const users = `sh -c 'whoami; ps -o user,pid | grep " 1$"; node -p "process.getuid()"'`;
    const overrides = JSON.stringify({ spec: { securityContext: { runAsUser: 65_534 } } });
    run(cluster, `kubectl run other --image hello:1 --overrides '${overrides}'`);
    run(cluster, 'docker run -d --name own hello:1; docker run -d --name root --user root hello:1; sleep 9');
    expect(run(cluster, `docker exec own ${users}`)).toMatch(/^node\nnode +1\n1000$/);
    expect(run(cluster, 'docker top own')).toMatch(/^UID .*\n1000 /);
    expect(run(cluster, `docker exec root ${users}`)).toMatch(/^root\nroot +1\n0$/);
    expect(run(cluster, `kubectl exec deployment/hello -- ${users}`)).toMatch(/^node\nnode +1\n1000$/);
    expect(run(cluster, `kubectl exec other -- ${users}`)).toMatch(/^nobody\nnobody +1\n65534$/);
  }, 30_000);

  it('has the size of its packages, each of them once', () => {
    const cluster = deployed.fork();
    ship(cluster, '2', { Dockerfile: DOCKERFILE.replace('COPY . .', 'RUN npm install body-parser') });
    const history = run(cluster, "docker history hello:2 --format '{{.Size}} {{.CreatedBy}}' --no-trunc");
    expect(history).toMatch(/^2\.\d+MB RUN .*npm install --omit=dev/m);
    expect(history).toMatch(/^\d+B RUN .*npm install body-parser/m);
  }, 30_000);

  it("has curl say so if Orrery's limit ends it during a request", { tags: 'long' }, () => {
    const cluster = deployed.fork();
    const server = `const fail = () => require('dgram').createSocket('udp4');
      require('http').createServer((req) => (req.url === '/now' ? fail() : setTimeout(fail, 50))).listen(3000);`;
    ship(cluster, '2', { 'server.js': server });
    for (const path of ['now', 'later']) {
      run(cluster, 'docker run -d -p 8080:3000 hello:2; sleep 1');
      expect(run(cluster, `curl -sS localhost:8080/${path}; sleep 1`)).toMatch(
        /^orrery: Orrery's Node.js does not have dgram.createSocket\. .*\ncurl: \(52\) Empty reply from server$/,
      );
    }
  });

  it.each([
    [
      'listens on localhost',
      { 'server.js': APP.replace('3000', "3000, 'localhost'") },
      { say: 'port-closed', listens: 'local' },
    ],
    ['has another port', { 'server.js': APP.replace('3000', '8080') }, { say: 'port-closed', open: '8080' }],
    [
      'lacks a file',
      { 'server.js': `require('./routes');`, 'routes.js': '', '.dockerignore': 'routes.js' },
      { say: 'file-not-in-image', path: '/app/routes' },
    ],
    [
      'has its file elsewhere',
      { Dockerfile: 'FROM node:22-slim\nCOPY . /app\nCMD ["node", "server.js"]' },
      { say: 'file-not-in-image', path: '/server.js', elsewhere: '/app/server.js' },
    ],
    [
      'lacks a package',
      { 'package.json': '{}', Dockerfile: DOCKERFILE.replace(/RUN.*/, '') },
      { say: 'package-not-installed', name: 'express' },
    ],
    [
      'needs a module that Orrery lacks',
      { 'server.js': "require('dgram').createSocket('udp4')" },
      { say: 'limit-of-orrery' },
    ],
  ])('is diagnosed if it %s', { tags: 'long', timeout: 30_000 }, (_mistake, files, fact) => {
    const cluster = deployed.fork();
    ship(cluster, '2', files);
    run(cluster, 'kubectl delete deployment hello; kubectl create deployment hello --image hello:2');
    cluster.ask({ to: 'Service/default/hello', from: 'Pod/default/client' });
    cluster.advance(40_000);
    const facts = cluster.diagnosis().findings.flatMap((one) => [one.fact, ...one.details]);
    expect(facts).toContainEqual(expect.objectContaining(fact));
  });
});
