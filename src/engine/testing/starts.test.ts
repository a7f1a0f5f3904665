// @module-tag slow

/** A component is ready, and a pod starts, only when the real one would. */
import { describe, expect, it } from 'vitest';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import type { SimulatedCluster } from '../index.ts';
import { typist } from './typist.ts';

const DNS = 'kubectl -n kube-system get deployment coredns -o jsonpath={.status.readyReplicas}';
const STATES = "kubectl get pods --no-headers | awk '{print $1, $2}'";
const NODES = "kubectl get nodes --no-headers | awk '{print $2}' | sort -u";

const firstFinding = (cluster: SimulatedCluster): string | undefined =>
  cluster.diagnose({ forecast: false })[0]?.sentence;

const pod = (name: string, container: string, more = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: main, ${container}}], ${more}}}\n---\n`;

describe('a cluster without an add-on', () => {
  it('is NotReady until a network plugin is installed', () => {
    const { cluster, run } = typist({ networkPlugin: false });
    expect([run(NODES), run(DNS)]).toEqual(['NotReady', '']);
    expect(firstFinding(cluster)).toContain('No network plugin is installed');
    run('kubectl apply -f https://docs.projectcalico.org/manifests/calico.yaml');
    cluster.advance(40_000);
    expect([run(NODES), run(DNS), firstFinding(cluster)]).toEqual(['Ready', '2', undefined]);
    expect(run('docker exec kind-worker ls /etc/cni/net.d')).toBe('10-calico.conflist');
  });

  it('has no DNS and no provisioner until kube-proxy is installed', () => {
    const { cluster, run } = typist({ kubeProxy: false });
    expect([run(NODES), run(DNS)]).toEqual(['Ready', '']);
    expect(run('kubectl -n kube-system logs deploy/coredns')).toContain('Plugins not ready: "kubernetes"');
    expect(run('kubectl -n local-path-storage logs deploy/local-path-provisioner -p')).toContain(
      'dial tcp 10.96.0.1:443: i/o timeout',
    );
    expect(firstFinding(cluster)).toContain('kube-proxy is not installed');
    run('docker exec kind-control-plane kubeadm init phase addon kube-proxy');
    cluster.advance(90_000);
    expect([run(DNS), firstFinding(cluster)]).toEqual(['2', undefined]);
  });

  it('is what kind makes of its configuration', () => {
    const { cluster, run } = typist();
    const networking = '{disableDefaultCNI: true, kubeProxyMode: none}';
    const config = `{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, networking: ${networking}}`;
    const said = run(`echo '${config}' | kind create cluster --config -`);
    cluster.advance(30_000);
    expect([said.includes('Installing CNI'), said.includes('Orrery ignores')]).toEqual([false, false]);
    expect(run(NODES)).toBe('NotReady');
    expect(cluster.list('DaemonSet')).toHaveLength(0);
  });
});

describe('a component', () => {
  it.each([
    ['kubectl delete clusterrolebinding system:coredns', 'has not been able to list'],
    ['kubectl -n kube-system set serviceaccount deploy coredns default', 'has not been able to list'],
    [
      `kubectl -n kube-system patch deploy coredns -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'`,
      'token: no such file or directory',
    ],
  ])('CoreDNS does not get ready after %s', (mistake, cause) => {
    const { cluster, run } = typist();
    run(`${mistake}; kubectl -n kube-system scale deploy coredns --replicas=0`);
    cluster.advance(20_000);
    run('kubectl -n kube-system scale deploy coredns --replicas=2');
    cluster.advance(40_000);
    expect(run(DNS)).toBe('');
    expect(firstFinding(cluster)).toContain(cause);
  });

  it('ingress-nginx fails its health check until it may list its objects', () => {
    const { cluster, run } = typist();
    const objects = ingressNginx('kind', {}) as { kind: string }[];
    const apply = (isBinding: boolean): unknown =>
      cluster.apply(
        JSON.stringify({
          apiVersion: 'v1',
          kind: 'List',
          items: objects.filter(({ kind }) => kind.endsWith('Binding') === isBinding),
        }),
      );
    const ready = (): string => run('kubectl -n ingress-nginx get deploy -o jsonpath={..readyReplicas}');
    apply(false);
    cluster.advance(40_000);
    expect(ready()).toBe('');
    apply(true);
    cluster.advance(60_000);
    expect(ready()).toBe('1');
  });
});

describe('a pod', () => {
  const limited = (memory: string): string => `image: nginx, resources: {limits: {memory: ${memory}}}`;
  const probed = (more = ''): string =>
    `image: someone/web:1, ports: [{containerPort: 8080}], readinessProbe: {httpGet: {port: 9999}}, ${more}`;
  const PODS = [
    pod('bytes', limited('"128"')),
    pod('no-token', limited('"128"'), 'automountServiceAccountToken: false'),
    pod('kibibytes', limited('512Ki')),
    pod('one-of-two', `${limited('512Ki')}}, {name: other, image: redis`),
    pod('nope', 'image: someone/web:nope'),
    pod('probed', probed()),
    pod('told', probed('args: [--health-address, ":9999"]')),
  ].join('');

  it('does not start with a tiny memory limit, an invented tag or a probe of an undeclared port', () => {
    const { cluster, run } = typist();
    cluster.apply(PODS);
    cluster.advance(30_000);
    const warningsOf = (name: string): string => run(`kubectl events --for pod/${name} --types=Warning`);
    expect(run(STATES)).toBe('bytes 0/1\nkibibytes 0/1\nno-token 0/1\nnope 0/1\none-of-two 1/2\nprobed 0/1\ntold 1/1');
    expect(warningsOf('bytes')).toMatch(/FailedMount.*kube-api-access.*no space left on device/);
    for (const name of ['no-token', 'kibibytes'])
      expect(warningsOf(name)).toMatch(/FailedCreatePodSandBox.*memory limit too low/);
    expect(warningsOf('one-of-two')).toMatch(/Error: failed to create containerd task.*memory limit too low/);
    expect(run('kubectl logs probed')).toContain('the container does not declare that port');
    const findings = cluster.diagnose({ forecast: false }).map(({ sentence }) => sentence);
    for (const words of ['128 is only 128 bytes', 'the tag nope looks invented', 'assumed to listen only on port 8080'])
      expect(findings).toContainEqual(expect.stringContaining(words));
  });

  it('waits for kube-root-ca.crt only if it has a token, also after its kubelet has restarted', () => {
    const { cluster, run } = typist();
    const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
    run(`ssh kind-control-plane mv ${manifest} /root/manager.yaml`);
    cluster.advance(30_000);
    run('kubectl delete configmap kube-root-ca.crt');
    cluster.apply(pod('with', 'image: nginx') + pod('without', 'image: nginx', 'automountServiceAccountToken: false'));
    cluster.advance(10_000);
    run('ssh kind-worker systemctl restart kubelet');
    cluster.advance(20_000);
    expect(run(STATES)).toBe('with 0/1\nwithout 1/1');
    expect(firstFinding(cluster)).toMatch(/kube-controller-manager is not running.*kube-root-ca\.crt/);
    run(`ssh kind-control-plane mv /root/manager.yaml ${manifest}`);
    cluster.advance(90_000);
    expect(run(STATES)).toBe('with 1/1\nwithout 1/1');
  });
});

describe('what beginners have reported', () => {
  const mounting = (path: string): string => `volumeMounts: [{name: given, mountPath: ${path}}]`;
  const SECRET = 'volumes: [{name: given, secret: {secretName: given}}]';
  const MISTAKES = [
    '{apiVersion: v1, kind: Secret, metadata: {name: given}, data: {KEY: YQBi}, stringData: {run.sh: "if true; then\\r\\n sleep 999\\r\\nfi\\r\\n"}}\n---\n',
    pod('binary', 'image: nginx, envFrom: [{secretRef: {name: given}}]'),
    pod('linked', `image: nginx, ${mounting('/run/secrets')}`, SECRET),
    pod('spelt-out', `image: nginx, ${mounting('/var/run/secrets')}`, SECRET),
    pod('tokenless', `image: nginx, ${mounting('/run/secrets')}`, `${SECRET}, automountServiceAccountToken: false`),
    pod('windows', `image: ubuntu, command: [bash, /given/run.sh], ${mounting('/given')}`, SECRET),
  ].join('');

  it('fails for a NUL byte, for a Secret over the token, and for Windows line ends', () => {
    const { cluster, run } = typist();
    cluster.apply(MISTAKES);
    cluster.advance(30_000);
    expect(run(STATES)).toBe('binary 0/1\nlinked 0/1\nspelt-out 1/1\ntokenless 1/1\nwindows 0/1');
    expect(run('kubectl describe pod binary')).toContain('"KEY": contains nul byte');
    expect(run('kubectl describe pod linked')).toContain('/rootfs/run/secrets/kubernetes.io: read-only file system');
    expect(run('kubectl logs windows')).toMatch(/syntax error/i);
  });

  it('crashes CoreDNS on a node whose name server is a loopback address', () => {
    const { cluster, run } = typist({ workers: 1 });
    for (const node of ['kind-control-plane', 'kind-worker'])
      run(`ssh ${node} 'echo nameserver 127.0.0.53 > /etc/resolv.conf'`);
    run('kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    cluster.advance(30_000);
    expect(run(DNS)).toBe('');
    expect(run('kubectl -n kube-system logs deploy/coredns')).toContain('plugin/loop');
  });

  it('crashes CoreDNS if the kubelet hands it a loopback address', () => {
    const { cluster, run } = typist({ workers: 0 });
    const node = 'ssh kind-control-plane';
    run(`${node} 'echo nameserver 127.0.0.53 > /etc/stub.conf'`);
    run(`${node} 'echo resolvConf: /etc/stub.conf >> /var/lib/kubelet/config.yaml'`);
    run(`${node} systemctl restart kubelet`);
    run('kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    cluster.advance(30_000);
    expect(run(DNS)).toBe('');
  });

  it('crashes Flannel until its network contains the range of the pods', () => {
    const { cluster, run } = typist({ networkPlugin: false, podSubnet: '192.168.0.0/16' });
    const flannel = 'kubectl -n kube-flannel';
    run('kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml');
    cluster.advance(60_000);
    expect(run(`${flannel} logs ds/kube-flannel-ds`)).toContain(`net config doesn't contain "192.168.`);
    expect(run(DNS)).toBe('');
    run(`${flannel} get cm kube-flannel-cfg -o yaml | sed s/10.244.0.0/192.168.0.0/ | kubectl apply -f -`);
    run(`${flannel} delete pods --all`);
    cluster.advance(60_000);
    expect([run(NODES), run(DNS)]).toEqual(['Ready', '2']);
  });
});
