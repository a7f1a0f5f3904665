import { describe, expect, it } from 'vitest';
import type { Pod } from '../../model/api/generated/types.ts';
import { typeLine, typist } from '../testing/typist.ts';

const first = typist().cluster;

/** A cluster with one worker, and short ways to change it and to look at it. */
function bench() {
  const cluster = first.fork();
  const run = (line: string): string => typeLine(cluster, line).output;
  const pod = (name: string, spec: object = {}, container: object = {}): void => {
    const containers = [{ name: 'main', image: 'nginx:1.27', ...container }];
    cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } });
    cluster.advance(12_000);
  };
  const configure = (...lines: string[]): void => {
    for (const line of lines) run(`docker exec kind-worker sh -c "echo '${line}' >> /var/lib/kubelet/config.yaml"`);
    run('docker exec kind-worker systemctl restart kubelet; sleep 15');
  };
  const status = (name: string): Pod['status'] => (cluster.get('Pod', 'default', name) as Pod).status;
  return { cluster, run, pod, configure, status };
}

it('a restart of containerd names the files that it does not read', () => {
  const { run } = bench();
  run('ssh kind-worker');
  expect(run('systemctl restart containerd')).toBe('');
  expect(run('echo "version = 3" > /etc/containerd/config.toml; systemctl restart containerd')).toBe(
    'orrery: the file /etc/containerd/config.toml is not modelled; it has no effect',
  );
});

describe('a restarted kubelet', () => {
  const { cluster, run, pod, configure, status } = bench();
  const cpu = { resources: { requests: { cpu: '1500m' } } };
  pod('older', {}, cpu);
  pod('newer', {}, cpu);

  it('keeps the pods that fit, also after a power cycle', () => {
    configure();
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker', forMs: 70_000 });
    cluster.advance(120_000);
    expect(run('kubectl get pods --no-headers')).toMatch(/newer +1\/1 +Running.*\nolder +1\/1 +Running/);
  });

  it('rejects the newest pods that no longer fit, and stops their containers', () => {
    configure('systemReserved: {cpu: 2000m}');
    expect(status('older')?.phase).toBe('Running');
    expect(status('newer')).toMatchObject({ phase: 'Failed', message: expect.stringContaining('capacity: 2000') });
    expect(run('kubectl get pod newer')).toMatch(/0\/1 +OutOfcpu/);
    expect(run('docker exec kind-worker crictl ps')).not.toContain('newer');
    expect(run('kubectl delete pod newer; kubectl get pods -o name')).toMatch(/\npod\/older$/);
  });

  it('rejects a pod whose sysctl is no longer allowed', () => {
    configure('allowedUnsafeSysctls: [net.core.*]');
    pod('tuned', { securityContext: { sysctls: [{ name: 'net.core.somaxconn', value: '1024' }] } });
    expect(run('kubectl exec tuned -- cat /proc/sys/net/core/somaxconn')).toBe('1024');
    configure('allowedUnsafeSysctls: []');
    expect(status('tuned')?.reason).toBe('SysctlForbidden');
  });
});

describe("a kubelet's settings", () => {
  const { cluster, run, pod, configure, status } = bench();

  it('reach DNS, the Lease and the back-off', () => {
    run(`docker exec kind-worker sh -c 'echo search corp.example > /etc/other.conf'`);
    configure(
      'clusterDomain: shop.internal',
      'resolvConf: /etc/other.conf',
      'nodeLeaseDurationSeconds: 20',
      'crashLoopBackOff: {maxContainerRestartPeriod: 2s}',
      'cpuCFSQuota: false',
    );
    pod('web');
    pod('crash', {}, { command: ['false'] });
    expect(run('kubectl exec web -- cat /etc/resolv.conf')).toContain('svc.shop.internal shop.internal corp.example');
    expect(run('kubectl get lease -n kube-node-lease kind-worker -o yaml')).toContain('leaseDurationSeconds: 20');
    cluster.advance(30_000);
    expect(status('crash')?.containerStatuses?.[0]?.restartCount).toBeGreaterThan(6);
    expect(run('docker exec kind-worker journalctl -u kubelet | grep orrery:')).toMatch(/^[^\n]*cpuCFSQuota[^\n]*$/);
    run('kubectl delete pod crash');
  });

  it('evict at a soft threshold only after its grace period', () => {
    configure('evictionSoft: {memory.available: 8190Mi}', 'evictionSoftGracePeriod: {memory.available: 1m}');
    expect(run('kubectl describe node kind-worker')).toMatch(/MemoryPressure +True/);
    expect(status('web')?.phase).toBe('Running');
    cluster.advance(90_000);
    expect(status('web')?.message).toContain('Threshold quantity: 8190Mi');
  });
});

describe('an extended resource', () => {
  const { run, pod, status } = bench();
  const gpu = { resources: { limits: { 'nvidia.com/gpu': 1 } } };
  const advertise = (amount: string): string =>
    run(
      `kubectl patch node kind-worker --subresource=status -p '{"status":{"capacity":{"nvidia.com/gpu":${amount}}}}'; sleep 25`,
    );

  it('is counted by the scheduler, the kubelet and quotas', () => {
    pod('one', {}, gpu);
    advertise('"1"');
    pod('two', {}, gpu);
    pod('pinned', { nodeName: 'kind-worker' }, gpu);
    expect(status('one')?.phase).toBe('Running');
    expect(status('two')?.conditions?.[0]?.message).toContain('1 Insufficient nvidia.com/gpu');
    expect(status('pinned')?.reason).toBe('OutOfnvidia.com/gpu');
    expect(run('kubectl describe node kind-worker')).toMatch(/nvidia.com\/gpu +1 +1\n/);
    run('kubectl create quota gpus --hard=requests.nvidia.com/gpu=2; sleep 5');
    expect(run('kubectl get quota gpus')).toContain('requests.nvidia.com/gpu: 2/2');
  });

  it('is no longer allocatable when its capacity is removed', () => {
    advertise('null');
    expect(run('kubectl get node kind-worker -o jsonpath={.status.allocatable}')).toMatch(/^(?!.*gpu).*cpu/);
  });
});

it('a pod waits for its ResourceClaim without a condition', () => {
  const { cluster, run, pod, status } = bench();
  pod('user', { resourceClaims: [{ name: 'a', resourceClaimName: 'card' }] });
  expect(status('user')).toEqual({ phase: 'Pending', qosClass: 'BestEffort' });
  const spec = { devices: { requests: [{ name: 'a', exactly: { deviceClassName: 'plain' } }] } };
  cluster.apply({ apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata: { name: 'card' }, spec });
  expect(run('sleep 15; kubectl get pod user')).toContain('Running');
});

it('the control plane obeys a flag or says that it does not', () => {
  const { run, pod } = bench();
  expect(run('kubectl get --raw /api')).toContain('"serverAddress":"172.18.0.2:6443"');
  for (const name of ['a', 'b']) pod(name, { restartPolicy: 'Never' }, { command: ['true'] });
  const edits = [
    's/--use-service-account-credentials=true/--terminated-pod-gc-threshold=1/',
    's/tokencleaner/-ttl/',
    '/cluster-signing/s#pki/ca#pki/front-proxy-ca#',
  ];
  run(
    `docker exec kind-control-plane sed -i '${edits.join(';')}' /etc/kubernetes/manifests/kube-controller-manager.yaml`,
  );
  expect(run('sleep 80; kubectl get pods -o name')).toBe('pod/b');
  const log = run('kubectl logs -n kube-system kube-controller-manager-kind-control-plane');
  expect([...log.matchAll(/orrery: (.*) is not modelled/g)].map(([, what]) => what)).toEqual([
    '-ttl in --controllers',
    'the flag --cluster-signing-cert-file',
    'the flag --cluster-signing-key-file',
    'leaving out the flag --use-service-account-credentials',
  ]);
});
