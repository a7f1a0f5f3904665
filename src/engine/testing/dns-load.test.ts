// @module-tag slow

import { expect, it } from 'vitest';
import type { UsersSpec, UsersView } from '../index.ts';
import { health } from '../observe/health.ts';
import { typist } from './typist.ts';

const NAME = 'web.default.svc.cluster.local';

/** CoreDNS has 20 ms of CPU a second in each replica: enough for 200 queries. */
function resultOf(users: Partial<UsersSpec>, { options = '', replicas = 2 } = {}) {
  const { cluster, run } = typist();
  run('kubectl -n kube-system set resources deploy coredns --requests=cpu=20m --limits=cpu=20m');
  run(`kubectl -n kube-system scale deploy coredns --replicas=${replicas}`);
  run('kubectl run web --image=nginx:1.27 --port=80 --expose');
  cluster.apply(`
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  dnsConfig: {options: [${options}]}
  containers: [{name: main, image: "busybox:1.36", command: [sleep, infinity]}]
`);
  cluster.advance(90_000);
  cluster.ask({ from: 'Pod/default/client', to: `http://${NAME}`, perSecond: 80, ...users });
  cluster.advance(20_000);
  const { total, failure } = cluster.users(0)[0] as UsersView;
  return { lost: total.lost, cause: failure?.because, lines: health(cluster.kernel).map(({ id }) => id) };
}

it('eight queries for each connection overload CoreDNS, and the verdicts say so', () => {
  const { lost, cause, lines } = resultOf({});
  expect(lost).toBeGreaterThan(800);
  expect(cause).toBe('dns-busy');
  expect(lines).toContain('dns');
});

it.each([
  ['a lower ndots', {}, { options: '{name: ndots, value: "2"}' }],
  ['no AAAA queries', {}, { options: '{name: no-aaaa}' }],
  ['a dot at the end of the name', { to: `http://${NAME}.` }, {}],
  ['kept connections', { keepAlive: true }, {}],
  ['more replicas', {}, { replicas: 5 }],
])('with %s it copes', (_fix, users, setup) => expect(resultOf(users, setup).lost).toBe(0));

it("a query that gets no answer costs the resolver's timeout", () => {
  const burst = (options: string) => resultOf({ perSecond: 1_000, times: 700, patienceMs: 60_000 }, { options });
  expect(burst('').lost).toBeGreaterThan(0);
  expect(burst('{name: timeout, value: "20"}').lost).toBe(0);
});
