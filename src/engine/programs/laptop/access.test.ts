import { expect, it } from 'vitest';
import type { Place } from '../../../model/protocol/access.ts';
import { hasWritten, type RanLine, summaryOf } from '../../../model/protocol/ran-line.ts';
import { createCluster, ranLinesIn, type SimulatedCluster } from '../../cluster.ts';

function typeIn(cluster: SimulatedCluster, ...lines: string[]): readonly RanLine[] {
  for (const line of lines) {
    cluster.submitTyped('1', `${line}\n`);
    cluster.advance(3_000);
  }
  return ranLinesIn(cluster.kernel, '1').slice(-lines.length);
}

const start = createCluster({ seed: 1, workers: 1 });
typeIn(
  start,
  'kubectl create namespace shop',
  'kubectl create deployment web --image=nginx',
  'kubectl expose deployment web --port=80',
  'kubectl run box --image=busybox -- sleep 9999',
  'alias k=kubectl; remove() { kubectl delete "$@"; }',
  "echo 'kubectl get pods' > look.sh; echo 'kubectl scale deploy/web --replicas=2' > change.sh",
  'kubectl create configmap a --dry-run=client -o yaml > a.yaml',
);
start.advance(30_000);

const CERTIFICATES = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --cacert=${CERTIFICATES}/ca.crt --cert=${CERTIFICATES}/server.crt --key=${CERTIFICATES}/server.key`;
const ETCD_POD = 'kubectl -n kube-system exec etcd-kind-control-plane --';

it.each([
  'kubectl -n shop get pods',
  'kubectl --namespace=shop describe pods',
  'k get pods | grep web | wc -l',
  'sh look.sh',
  'A=1 kubectl get pods',
  'echo $(kubectl get pods -o name) 2>/dev/null',
  'timeout 1 kubectl get pods -w',
  'kubectl logs deploy/web',
  'kubectl rollout status deploy/web',
  'kubectl auth can-i delete pods',
  'kubectl delete deployment web --dry-run=client',
  'kubectl apply -f a.yaml --dry-run=server',
  'kubectl delete deployment web --dry-run=server',
  'kubectl delete deployment web --as=nobody',
  'kubectl create namespace shop',
  'kubectl exec deploy/web -- cat /etc/hostname',
  'kubectl exec box -- wget -qO- web',
  'kubectl exec nothing -- rm /a',
  'helm list',
  'docker ps',
  'cat a.yaml',
  'ssh kind-worker systemctl status kubelet',
  'ssh kind-worker crictl ps',
  'ssh kind-worker iptables -t nat -L',
  'ssh kind-worker journalctl -u kubelet',
  'ssh kind-worker cat /var/lib/kubelet/config.yaml',
  `ssh kind-control-plane ${ETCDCTL} get /registry/namespaces --prefix --keys-only`,
  `${ETCD_POD} ${ETCDCTL} member list`,
])('%s changes nothing', (text) => {
  const [line] = typeIn(start.fork(), text) as [RanLine];
  expect(line.access?.writes).toEqual([]);
  expect(hasWritten(line)).toBe(false);
});

it.each<[string, ...Place[]]>([
  ['kubectl -n shop create configmap b', 'objects'],
  ['k scale deploy/web --replicas=2', 'objects'],
  ['remove service web', 'objects'],
  ['sh change.sh', 'objects'],
  ['kubectl get pods -o name | xargs kubectl delete --wait=false', 'objects'],
  ['cat a.yaml | kubectl apply -f -', 'objects'],
  ['kubectl get pods; kubectl cordon kind-worker', 'objects'],
  ['kubectl get pods > pods.txt', 'laptop'],
  ['kubectl config set-context --current --namespace=shop', 'laptop'],
  ['POD=$(kubectl get pods -o name)', 'shell'],
  ['cd examples', 'shell'],
  ['ssh kind-worker', 'shell'],
  ['kubectl port-forward deploy/web 8080:80', 'shell'],
  ['kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html', 'containers'],
  ['kubectl exec deploy/web -- sh -c "kill 1"', 'containers'],
  ['kubectl exec box -- sh -c "sleep 100 &"', 'containers'],
  ['kubectl cp a.yaml box:/tmp/a.yaml', 'containers'],
  ['kubectl exec box -- wget -qO- --post-data=a web', 'apps'],
  ['ssh kind-worker systemctl stop kubelet', 'machines'],
  ['ssh kind-worker iptables -A INPUT -p tcp --dport 80 -j DROP', 'machines'],
  ['ssh kind-control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp', 'machines'],
  ["ssh kind-worker 'crictl stop $(crictl ps -q --name nginx)'", 'machines'],
  ['docker stop kind-worker', 'machines'],
  [`ssh kind-control-plane ${ETCDCTL} del /registry/services/specs/default/web`, 'etcd'],
  [`${ETCD_POD} ${ETCDCTL} del /registry/services/specs/default/web`, 'etcd'],
])('%s changes %s', (text, ...places) => {
  const [line] = typeIn(start.fork(), text);
  expect(line?.access?.writes).toEqual(places);
});

it('what a job does belongs to the line that has started it', () => {
  const [job, later] = typeIn(start.fork(), '(sleep 4; kubectl delete service web) &', 'kubectl get pods');
  expect(job?.access?.writes).toEqual(['shell', 'objects']);
  expect(later?.access).toEqual({ reads: ['objects'], writes: [] });
});

it('a command in a container may have written until it has ended', () => {
  const cluster = start.fork();
  expect(typeIn(cluster, 'kubectl exec box -- sleep 5').map(hasWritten)).toEqual([true]);
  cluster.advance(3_000);
  expect(ranLinesIn(cluster.kernel, '1').slice(-1).map(hasWritten)).toEqual([false]);
});

it('errors are told by their exit status, and not by their words', () => {
  const lines = typeIn(start.fork(), 'echo error: none >&2', 'ls nothing').map(summaryOf);
  expect(lines.map(({ errors }) => errors)).toEqual([[], [expect.stringContaining('nothing')]]);
});
