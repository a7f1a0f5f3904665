// @module-tag slow

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Node } from '../../../model/api/generated/types.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';
import { sampleInCi } from '../effort.ts';
import { whoAnswers } from '../who-answers.ts';
import { addressOf, linesOf, Namespaces, whyNot } from './namespaces.ts';

/** Three web servers and a client on two workers, and Services of many kinds in front of them. */
const pod = (name: string, nodeName: string, app: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${app}}}
spec: {nodeName: ${nodeName}, containers: [{name: web, image: "nginx:1.27"}]}
---`;
const service = (name: string, clusterIP: string, spec: string): string => `
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {clusterIP: ${clusterIP}, ${spec}}
---`;
const APP = `
${pod('web-a', 'kind-worker', 'web')}
${pod('web-b', 'kind-worker', 'web')}
${pod('web-c', 'kind-worker2', 'web')}
${pod('client', 'kind-worker', 'client')}
${service('plain', '10.96.1.1', 'selector: {app: web}, ports: [{port: 80}]')}
${service('sticky', '10.96.1.2', 'sessionAffinity: ClientIP, selector: {app: web}, ports: [{port: 80}]')}
${service('node', '10.96.1.3', 'type: NodePort, selector: {app: web}, externalIPs: [198.51.100.7], ports: [{port: 80, nodePort: 30080}]')}
${service('empty', '10.96.1.4', 'type: NodePort, selector: {app: nobody}, ports: [{port: 80, nodePort: 30081}]')}
${service('local', '10.96.1.5', 'type: NodePort, externalTrafficPolicy: Local, selector: {app: web}, ports: [{port: 80, nodePort: 30082}]')}
${service('near', '10.96.1.6', 'internalTrafficPolicy: Local, selector: {app: web}, ports: [{port: 80}]')}
`;
const SERVERS = ['web-a', 'web-b', 'web-c'];

/** From whom to which address, how often. `NODE` stands for the address of a machine. */
const CONNECTIONS = [
  ['client', '10.96.1.1:80', 90],
  ['web-a', '10.96.1.1:80', 60],
  ['kind-worker', '10.96.1.1:80', 60],
  ['client', '10.96.1.2:80', 10],
  ['outside', 'kind-worker:30080', 60],
  ['outside', 'kind-worker2:30080', 60],
  ['outside', 'kind-control-plane:30080', 30],
  ['client', 'kind-worker2:30080', 30],
  ['kind-worker', '127.0.0.1:30080', 30],
  ['client', '198.51.100.7:80', 30],
  ['client', '10.96.1.4:80', 2],
  ['web-c', '10.96.1.1:81', 1],
  ['outside', 'kind-worker:30081', 2],
  ['outside', 'kind-worker2:30082', 10],
  ['outside', 'kind-control-plane:30082', 1],
  ['client', '10.96.1.6:80', 30],
  ['kind-control-plane', '10.96.1.6:80', 1],
] as const;

const LAYOUTS = sampleInCi(
  [
    ['iptables', '1.35'],
    ['nftables', '1.35'],
    ['nftables', '1.36'],
  ] as const,
  1,
);
const MODES = LAYOUTS.map(([mode, version]) => [mode, whyNot(mode), version] as const);
const [skipped, need] = MODES.find(([, missing]) => missing !== undefined) ?? [];
if (need !== undefined)
  process.stdout.write(`Skipped: the comparison with the real ${skipped} of this computer ${need}.\n`);

for (const [mode, missing, version] of MODES)
  describe.skipIf(missing !== undefined)(
    `${mode} of ${version}: the model's packets and those of this computer (${missing ?? 'with its kernel'})`,
    () => {
      let cluster: SimulatedCluster;
      let real: Namespaces;

      beforeAll(async () => {
        cluster = createCluster({ workers: 2, seed: 1, version, proxyConfig: { mode } });
        cluster.apply(APP);
        cluster.advance(30_000);
        real = new Namespaces(cluster);
        await Promise.all(SERVERS.map((name) => real.listen(name)));
      }, 120_000);

      afterAll(() => real?.close());

      it.each(['kind-control-plane', 'kind-worker', 'kind-worker2'])(
        'the kernel takes the rules of %s, and gives back the same',
        (node) => {
          expect(real.rulesOf(node)).toEqual(linesOf(cluster.iptablesSave(node)));
        },
      );

      it.each(CONNECTIONS)('%s asks %s, %i times', { timeout: 60_000 }, (from, to, times) => {
        const [host = '', port] = to.split(':');
        const node = cluster.get('Node', '', host) as Node | undefined;
        const address = node === undefined ? host : addressOf(node.status);
        const here = whoAnswers(cluster, from, `${address}:${port}`, times);
        // Only silence is waited out: a busy computer may take long for an answer.
        const there = real.ask(from, address, Number(port), times, 'silence' in here ? 700 : 20_000);
        if (to.startsWith('10.96.1.2')) {
          // Who it is was drawn by each on its own.
          expect([Object.keys(there).length, Object.keys(here).length]).toEqual([1, 1]);
          return;
        }
        expect(Object.keys(here).sort()).toEqual(Object.keys(there).sort());
        // Five standard deviations between two draws.
        const total = Object.values(here).reduce((sum, count) => sum + count, 0);
        expect(total).toBe(times);
        for (const [answer, count] of Object.entries(there))
          expect(Math.abs(count - (here[answer] ?? 0)), answer).toBeLessThanOrEqual(5 * Math.sqrt(times / 2));
      });
    },
  );
