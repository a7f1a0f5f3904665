/** What the first lines of courses ask of the laptop and its clusters. */
import { describe, expect, it } from 'vitest';
import type { SimulatedCluster } from '../../index.ts';
import { typist } from '../../testing/typist.ts';

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'a', image: 'nginx' }] },
};
const CLAIM = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}`;
const SECURITY = `{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: PodSecurity,
  configuration: {apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration,
    defaults: {enforce: restricted}, exemptions: {namespaces: [kube-system, local-path-storage]}}}]}`;
const KIND = `kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
- role: control-plane
  extraMounts: [{hostPath: /tmp/security, containerPath: /etc/config}]
  kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    apiServer:
      extraArgs: {admission-control-config-file: /etc/config/admission.yaml}
      extraVolumes: [{name: config, hostPath: /etc/config, mountPath: /etc/config}]`;

/** Types a line, and answers each of its downloads as the page would; an address without a text cannot be reached. */
function withDownloads(cluster: SimulatedCluster, line: string, served: (url: string) => string | undefined): void {
  cluster.submitTyped('1', `${line}\n`);
  for (let round = 0; round < 10; round++) {
    cluster.advance(500);
    const { download } = cluster.terminal('1', 0) ?? {};
    if (!download) continue;
    const text = served(download);
    cluster.submitDownload('1', text === undefined ? 0 : 200, text ?? '');
  }
}

describe('the laptop', () => {
  const { cluster, run } = typist();

  it('has the file that was applied in the page', () => {
    cluster.submitApply([POD], 'default', 'kubectl apply -f mine.yaml');
    cluster.advance(1000);
    expect(run('kubectl delete -f mine.yaml')).toContain('pod "a" deleted');
  });

  it('gives its input to a command on a node', () => {
    run(`echo "it's here" | ssh kind-worker 'cat > /root/a'; echo too | docker exec -i kind-worker tee -a /root/a`);
    expect(run('ssh kind-worker cat /root/a')).toBe("it's here\ntoo");
  });

  it('clones the manifests of a repository, and nothing outside its folder', () => {
    const tree = ['app/pod.yaml', 'logo.png', '../out.yaml'].map((path) => ({ path, type: 'blob', size: 9 }));
    withDownloads(cluster, 'git clone https://github.com/some/course', (url) =>
      url.includes('/git/trees/') ? JSON.stringify({ tree }) : 'kind: Pod',
    );
    expect(run('find course -type f; cat course/app/pod.yaml')).toBe('course/app/pod.yaml\nkind: Pod');
    expect(run('ls')).not.toContain('out.yaml');
  });

  it('gives kind the files and flags that configure pod security', () => {
    cluster.run(`mkdir /tmp/security; echo '${SECURITY}' > /tmp/security/admission.yaml; echo '${KIND}' > kind.yaml`);
    run('kind create cluster --config kind.yaml');
    expect(run('kubectl run a --image=nginx')).toContain('violates PodSecurity "restricted:latest"');
    expect(run('kubectl run a --image=nginx -n kube-system')).toBe('pod/a created');
  });

  it('has a minikube that binds a claim without a pod', () => {
    run('minikube start');
    cluster.run(`echo '${CLAIM}' | kubectl apply -f -`);
    cluster.advance(5000);
    expect(run('kubectl get pvc data -o jsonpath={.status.phase}')).toBe('Bound');
  });
});

describe('a pod network', () => {
  it.each([
    ['https://docs.projectcalico.org/manifests/calico.yaml', '', 'True'],
    ['https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml', '', 'False'],
    [
      'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml',
      '--pod-network-cidr 10.244.0.0/16',
      'True',
    ],
  ])('from %s, after kubeadm init %s, leaves Ready %s', (url, flags, ready) => {
    const { cluster, run } = typist({ bare: true });
    run('ssh kind-control-plane');
    run(`kubeadm init ${flags}; export KUBECONFIG=/etc/kubernetes/admin.conf`);
    withDownloads(cluster, `kubectl apply -f ${url}`, () => undefined);
    cluster.advance(40_000);
    expect(run(`kubectl get nodes -o jsonpath='{..conditions[?(@.type=="Ready")].status}'`)).toBe(ready);
    expect(run('curl -k https://localhost:6443/livez')).toBe('ok');
  });
});
