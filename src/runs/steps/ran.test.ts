import { beforeAll, expect, it } from 'vitest';
import { createCluster, perform, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { Watch } from './watch.ts';

let start: SimulatedCluster;

function typed(cluster: SimulatedCluster, text: string, ms = 2_000): SimulatedCluster {
  perform(cluster, { act: 'type', terminal: '1', text });
  cluster.advance(ms);
  return cluster;
}

beforeAll(() => {
  loadAllParts();
  start = typed(createCluster({ seed: 1, workers: 1 }), 'kubectl run box --image=busybox:1.36 -- sleep 3600\n', 10_000);
  typed(start, 'kubectl create configmap earlier\n');
});

const countAfter = (line: string, condition: Condition): number =>
  new Watch(typed(start.fork(), `${line}\n`), start).count(condition);

const CREATE = { ran: 'kubectl create configmap' };

it.each([
  'kubectl create configmap menu',
  'k -n default create cm menu >/dev/null 2>&1',
  'kubectl create configmap menu --dry-run=none',
  'kubectl create configmap menu --dry-run=client -o yaml | kubectl apply -f -',
  'kubectl create configmap menu --from-literal=a=--help',
  'kubectl get nothing; kubectl create configmap menu',
  'kubectl create \\\n  configmap menu',
  'verb=create; kubectl $verb configmap menu',
  "alias make='kubectl create configmap'\nmake menu",
  'for name in a b; do kubectl create configmap $name; done',
  'echo menu | xargs kubectl create configmap',
  'echo kubectl create configmap menu | sh',
  "echo 'kubectl create configmap menu' > make.sh; bash make.sh",
  'made=$(kubectl create configmap menu)',
  'timeout 5 kubectl create configmap menu &',
])('%j runs kubectl create configmap', (line) => expect(countAfter(line, CREATE)).toBe(1));

it.each([
  'echo kubectl create configmap',
  'echo kubectl create configmap | cat',
  'echo kubectl create configmap > note',
  "bash -c 'echo kubectl create configmap'",
  'env echo kubectl create configmap',
  'touch kubectl create configmap',
  'note="kubectl create configmap"',
  'cat <<END\nkubectl create configmap menu\nEND',
  'ls # kubectl create configmap menu',
  'false && kubectl create configmap menu',
  'if false; then kubectl create configmap menu; fi',
  'later() { kubectl create configmap menu; }',
  'kubectl() { true; }; kubectl create configmap menu',
  'alias kubectl=echo\nkubectl create configmap menu',
  'echo true > kubectl; chmod +x kubectl; ./kubectl create configmap menu',
  'kubectl create configmap --help',
  'kubectl create configmap menu -h',
  'kubectl help create configmap',
  'flag=--help; kubectl create configmap $flag',
  'kubectl create configmap menu --dry-run=client',
  'kubectl create configmap menu --dry-run=server -o yaml > menu.yaml',
  'kubectl create configmap menu --dry-run=client -o yaml | kubectl apply --dry-run=client -f -',
  'kubectl create configmap earlier 2>/dev/null',
  'kubectl create configmap --no-such-flag 2>&1 | head -0',
  'kubectl create namespace shop; kubectl get configmap',
  'kubectl exec box -- echo kubectl create configmap',
  'kubectl get configmap -l create',
])('%j does not', (line) => expect(countAfter(line, CREATE)).toBe(0));

it.each<[string, Condition, number]>([
  ['kubectl create configmap --help', { ran: 'kubectl create --help' }, 1],
  ['kubectl run web --image=nginx --dry-run=client', { ran: 'kubectl run --dry-run' }, 1],
  ['kubectl create configmap menu', { ran: 'create configmap' }, 1],
  ['touch create configmap', { ran: 'create configmap' }, 0],
  ['kubectl exec box -- df -h', { ran: 'kubectl exec df' }, 1],
  ['kubectl get pods | grep box', { ran: 'kubectl get pods | grep box', strict: true }, 1],
  ['kubectl get pods', { ran: 'kubectl get pods | grep box' }, 0],
  ['kubectl auth can-i list nodes --as=zoe', { ran: 'kubectl auth can-i', strict: true }, 1],
  ['cat missing', { ran: 'cat' }, 1],
  ['cat missing', { ran: 'cat', strict: true }, 0],
  ['kubectl get pods --watch', { ran: 'kubectl get pods -w', strict: true }, 1],
  ['docker exec kind-worker crictl ps', { ran: 'crictl ps' }, 1],
  ['kubectl get pods\nkubectl get pods', { ran: 'kubectl get pods' }, 2],
  ['kubectl get pods\nls', { ran: 'kubectl get pods', latest: true }, 0],
  ['kubectl get nodes\n: Running box', { ran: 'kubectl get', contains: 'Running box' }, 0],
  ['kubectl get nodes; echo Running', { ran: 'kubectl get', contains: 'Running' }, 0],
  ['echo $(kubectl get pods)', { ran: 'kubectl get', contains: 'Running' }, 1],
  ['echo YWJj | base64 -d\nls', { ran: 'base64', contains: 'abc' }, 1],
])('after %j, %j counts %i', (line, condition, count) => expect(countAfter(line, condition)).toBe(count));

it('a command does not count before it has had time to fail', () => {
  const cluster = typed(start.fork(), 'kubectl create configmap earlier\n', 0);
  const counts = Array.from({ length: 300 }, () => {
    cluster.advance(5);
    return new Watch(cluster, start).count(CREATE);
  });
  expect(Math.max(...counts)).toBe(0);
});
