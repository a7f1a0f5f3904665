// @module-tag slow

import { beforeAll, describe, expect, it } from 'vitest';
import { restore } from '../index.ts';
import { typist } from './typist.ts';

const APP = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: v1
kind: Pod
metadata: {name: slow}
spec: {containers: [{name: main, image: registry.k8s.io/hpa-example, resources: {limits: {cpu: 500m}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: tools}
spec: {containers: [{name: main, image: nicolaka/netshoot, command: [sleep, infinity]}]}
`;

let bench: ReturnType<typeof typist>;
const run = (line: string): string => bench.run(line);
const figure = (text: string, title: string): number => Number(new RegExp(`${title}:\\s+([\\d.]+)`).exec(text)?.[1]);

beforeAll(() => {
  bench = typist();
  bench.cluster.apply(APP);
  bench.cluster.settle();
  run('kubectl port-forward deploy/web 8080:80 >/dev/null & kubectl proxy >/dev/null &');
  bench.cluster.advance(3_000);
});

describe.each([
  ['a pod', 'kubectl exec tools -- ', 'http://web/'],
  ['a node', 'docker exec kind-worker ', 'http://localhost:30080/'],
  ['the laptop', '', 'http://kind-worker:30080/'],
  ['a forwarded port', '', 'http://localhost:8080/'],
  ['kubectl proxy', '', 'http://localhost:8001/api/v1/pods'],
])('from %s', (_place, prefix, url) => {
  it('ab, hey and httping get their answers', () => {
    const ab = run(`${prefix}ab -l -n 300 -c 3 ${url}`);
    expect(ab).toMatch(/Complete requests: +300\nFailed requests: +0\nTotal transferred/);
    expect(ab).toContain('Completed 200 requests');
    expect(run(`${prefix}hey -n 105 -c 10 ${url}`)).toMatch(/distribution:\n {2}\[200\]\t100 responses$/);
    expect(run(`${prefix}httping -c 2 ${url}`)).toContain('2 connects, 2 ok, 0.00% failed');
  });
});

it('the requests reach the pods', () => {
  const count = (): number => Number(run('kubectl logs -l app=web --tail=-1 | grep -c "GET /counted"'));
  expect(run('ab -n 40 -c 4 http://kind-worker:30080/counted')).toMatch(/Non-2xx responses: +40/);
  expect(count()).toBe(40);
});

it("more workers get no more out of a saturated server, and wait longer, as Little's law says", () => {
  const address = run('kubectl get pod slow -o jsonpath={.status.podIP}').replace(/[^\d.]/g, '');
  const [few, many] = [4, 16].map((workers) =>
    run(`kubectl exec tools -- hey -z 30s -c ${workers} http://${address}/`),
  );
  const rate = figure(many as string, 'Requests/sec');
  expect(rate / figure(few as string, 'Requests/sec')).toBeCloseTo(1, 1);
  expect((rate * figure(many as string, 'Average')) / 16).toBeGreaterThan(0.9);
  expect((rate * figure(many as string, 'Average')) / 16).toBeLessThan(1.01);
});

it('hey keeps to -q, and says when the model has held it back', () => {
  expect(figure(run('hey -z 10s -c 2 -q 5 http://kind-worker:30080/'), 'Requests/sec')).toBeCloseTo(10, 0);
  expect(run('hey -n 2000 http://kind-worker:30080/')).toContain('at most 1000 requests a second');
});

it('a benchmark goes on in a snapshot, and stops with its program', () => {
  const { cluster } = bench;
  run('kubectl run load --image=williamyeh/hey --restart=Never -- -z 1h -c 2 -q 10 http://web/');
  cluster.advance(10_000);
  const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
  for (const one of [cluster, copy]) one.advance(3_000);
  expect(copy.digest()).toBe(cluster.digest());
  const sent = () => cluster.users(0).find(({ name }) => name === 'Pod/default/load')?.total.sent;
  expect(sent()).toBeGreaterThan(100);
  run('kubectl delete pod load --now');
  cluster.advance(5_000);
  const before = sent();
  cluster.advance(5_000);
  expect(sent()).toBe(before);
});

it.each([
  ['ab http://kind-worker:30080', 'ab: invalid URL'],
  ['ab -n 1 -c 2 http://kind-worker:30080/', 'Cannot use concurrency level greater than total number of requests'],
  ['ab http://kind-worker:81/', '(be patient)...apr_socket_recv: Connection refused (111)'],
  ['kubectl exec tools -- ab http://nowhere/', 'apr_sockaddr_info_get() for nowhere'],
  ['ab -n 2000 -c 2000 http://kind-worker:30080/', 'at most 1000 requests at a time'],
  ['hey -n 2 -c 1 http://kind-worker:81/', '[2]\tGet "http://kind-worker:81/": dial tcp'],
  ['hey -n 1 http://kind-worker:30080/', '-n cannot be less than -c.'],
  ['hey -z soon http://kind-worker:30080/', 'invalid value "soon" for flag -z'],
  ['httping -c 1 kind-worker:81', '1 connects, 0 ok, 100.00% failed'],
  ['httping -c 1 https://shop.example.com/', 'is outside the model'],
])('%s says %s', (line, said) => expect(run(line)).toContain(said));
