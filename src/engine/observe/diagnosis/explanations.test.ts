/** Findings say where to look, also where Kubernetes' own message does not. */
import { expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../index.ts';
import { workload } from '../answer/test-clusters.ts';
import { health } from '../health.ts';

const applying = (text: string): string => `cat <<'EOF' | kubectl apply -f -\n${text}\nEOF`;

function after(...lines: readonly string[]): SimulatedCluster {
  const cluster = createCluster({ seed: 3 });
  for (const line of lines) {
    cluster.run(line);
    cluster.advance(30_000);
  }
  return cluster;
}

const sentenceIn = (cluster: SimulatedCluster): string => cluster.diagnose()[0]?.sentence ?? '';

it('flags in command belong in args', () => {
  const pod = "containers: [{name: main, image: 'redis:7', command: [--appendonly, 'yes']}]";
  expect(sentenceIn(after(applying(workload('Deployment', 'cache', 'replicas: 1', pod))))).toMatch(
    /entrypoint, so flags such as --appendonly belong in args/,
  );
});

it('a mount has to match a volume or a claim template', () => {
  const pod = "containers: [{name: main, image: 'redis:7', volumeMounts: [{name: disk, mountPath: /data}]}]";
  expect(sentenceIn(after(applying(workload('StatefulSet', 'notes', 'replicas: 1', pod))))).toMatch(
    /volumeMount disk must .* volumeClaimTemplates/,
  );
});

it('kubectl’s own error is not what Kubernetes says', () => {
  expect(sentenceIn(after(applying('kind: [Pod')))).toMatch(/^kubectl cannot read the manifest: error parsing/);
});

it('a static pod that the kubelet refuses is a finding until its file goes', () => {
  const file = '/etc/kubernetes/manifests/beacon.yaml';
  const pod =
    '{apiVersion: v1, kind: Pod, metadata: {name: beacon}, spec: {serviceAccountName: default, containers: [{name: a, image: nginx}]}}';
  const cluster = after(`echo '${pod}' | docker exec -i kind-worker tee ${file}`);
  expect(sentenceIn(cluster)).toMatch(/kubelet on kind-worker refuses beacon\.yaml.*serviceaccounts/);
  cluster.run(`docker exec kind-worker rm ${file}`);
  expect(cluster.diagnosis().findings).toEqual([]);
});

it('a wrong clusterDNS is the cause of failed look-ups', () => {
  const front = "containers: [{name: main, image: 'nginx:1.27', env: [{name: BACKEND_URL, value: 'http://back'}]}]";
  const cluster = after(
    'for n in kind-worker kind-worker2 kind-worker3; do docker exec $n sed -i s/10.96.0.10/10.96.0.100/ /var/lib/kubelet/config.yaml; docker exec $n systemctl restart kubelet; done',
    applying(
      `${workload('Deployment', 'front', 'replicas: 1', front)}\n---\n${workload('Deployment', 'back', 'replicas: 1')}`,
    ),
    'kubectl expose deployment back --port=80; kubectl expose deployment front --port=80 --type=NodePort',
  );
  cluster.ask({ to: 'Service/default/front', perSecond: 1, followsCalls: true });
  cluster.advance(30_000);
  expect(cluster.diagnosis().findings.map(({ fact }) => fact)).toMatchObject([
    { say: 'cluster-dns-differs', address: '10.96.0.100', clusterDns: '10.96.0.10' },
  ]);
});

it('after a StatefulSet is corrected, its pod has to be deleted, and the old mistake is not blamed', () => {
  const cluster = after(
    applying(workload('StatefulSet', 'db', 'replicas: 1')),
    'kubectl set image statefulset/db app=nginx:no-such-tag',
    'kubectl set image statefulset/db app=nginx:1.27',
  );
  const [finding] = cluster.diagnose();
  expect(finding?.sentence).toMatch(/^Delete the unready pod db-0: .* Pod db-0 uses the image nginx:no-such-tag/);
  expect(finding?.repair?.command).toMatch(/^kubectl delete pod.db-0/);
});

it('while a slow etcd takes writes, the cluster is never said to take none', () => {
  const cluster = after('kubectl get nodes');
  cluster.inject({ kind: 'etcd-slow-disk', target: 'etcd@kind-control-plane', fsyncMs: 3_000 });
  const said = Array.from({ length: 60 }, () => {
    cluster.advance(1_000);
    return health(cluster.kernel).find(({ id }) => id === 'writes')?.fact.say;
  });
  expect(said).toContain('writes-slow');
  expect(said).not.toContain('writes-down');
});
