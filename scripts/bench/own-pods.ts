/** `npm run bench -- own-pods-http own-pods-express`: what pods that run their own code cost, compared with described ones. */
import { createCluster, perform, type SimulatedCluster } from '../../src/engine/index.ts';
import { typeLine } from '../../src/engine/testing/typist.ts';
import { cpuSeconds, percentile } from './engine.ts';
import type { Measured } from './figures.ts';

const PER_SECOND = 10;
const SLICE_SECONDS = 30;
/** Ten minutes. */
const SLICES = 20;

/** They log each request, as many beginners' apps do. */
const APPS = {
  http: "require('http').createServer((req, res) => { console.log(req.url); res.end('Hello'); }).listen(80);",
  express: "require('express')().get('/', (req, res) => { console.log(req.url); res.send('Hello'); }).listen(80);",
};

export type Framework = keyof typeof APPS;

/** The two clusters take turns, so that both meet the same compiler and the same load on the machine. */
export function costOfOwnPods(framework: Framework): Measured {
  // Otherwise the cluster that goes first would pay for compiling the path of a request.
  const warmUp = withPods(createCluster({ seed: 2 }), 'nginx');
  for (let slice = 0; slice < SLICES; slice++) secondsOfSlice(warmUp);
  const described = withPods(createCluster({ seed: 1 }), 'nginx');
  const own = withImage(createCluster({ seed: 1 }), APPS[framework]);
  const stop = cpuSeconds();
  withPods(own, 'hello:1');
  const start = stop();
  const slices = Array.from({ length: SLICES }, () => ({
    described: secondsOfSlice(described),
    own: secondsOfSlice(own),
  }));
  for (const cluster of [described, own])
    if (cluster.usersTotal().answered < 0.99 * PER_SECOND * SLICE_SECONDS * SLICES)
      throw new Error('the requests were not answered');
  const sum = (side: 'own' | 'described'): number => slices.reduce((all, slice) => all + slice[side], 0);
  const ratios = slices.map((slice) => slice.own / slice.described);
  const { own: firstOwn = 0, described: firstDescribed = 0 } = slices[0] ?? {};
  return {
    'ten-minutes': sum('own') / sum('described'),
    'median-30-s': { value: percentile(ratios, 50), unit: 'times the CPU time of described pods' },
    'first-30-s': { value: 1000 * firstOwn, unit: 'CPU ms' },
    'first-30-s-described': { value: 1000 * firstDescribed, unit: 'CPU ms' },
    start: { value: 1000 * start, unit: 'CPU ms' },
  };
}

function withImage(cluster: SimulatedCluster, app: string): SimulatedCluster {
  const dockerfile = 'FROM node:22-alpine\nWORKDIR /app\nRUN npm install express\nCOPY . .\nCMD ["node", "server.js"]';
  perform(cluster, { act: 'saveFile', path: 'hello/server.js', text: app });
  perform(cluster, { act: 'saveFile', path: 'hello/Dockerfile', text: dockerfile });
  run(cluster, 'docker build -t hello:1 hello && kind load docker-image hello:1');
  return cluster;
}

function withPods(cluster: SimulatedCluster, image: string): SimulatedCluster {
  run(cluster, `kubectl create deployment web --image ${image} --replicas 3`);
  run(cluster, 'kubectl expose deployment web --port 80 && kubectl rollout status deployment/web && sleep 5');
  cluster.ask({ to: 'Service/default/web', from: 'kind-worker', perSecond: PER_SECOND });
  return cluster;
}

function run(cluster: SimulatedCluster, line: string): void {
  const { output, status } = typeLine(cluster, line);
  if (status !== 0) throw new Error(output);
}

function secondsOfSlice(cluster: SimulatedCluster): number {
  const stop = cpuSeconds();
  cluster.advance(SLICE_SECONDS * 1000);
  return stop();
}
