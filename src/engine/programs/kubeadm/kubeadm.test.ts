import { describe, expect, it } from 'vitest';
import type { Shape } from '../../os/node/documents.ts';
import { typist } from '../../testing/typist.ts';
import { COMMANDS } from './commands.ts';
import { CONFIG_KINDS } from './config-kinds.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const API = { apiVersion: 'kubeadm.k8s.io/v1beta4' };

/** The line that writes documents into a file. */
const writing = (path: string, ...documents: object[]): string =>
  `printf '%s\\n---\\n' ${documents.map((one) => `'${JSON.stringify(one)}'`).join(' ')} > ${path}`;

it("has the phases of upstream's workflows, in their order", () => {
  const phasesOf = (command: string): string => {
    const names = Object.keys(COMMANDS).map((name) => name.split(`${command} phase `)[1]?.split(' ')[0]);
    return [...new Set(names.filter(Boolean))].join(' ');
  };
  expect(['init', 'join', 'reset', 'upgrade apply', 'upgrade node'].map(phasesOf)).toEqual([
    'preflight certs kubeconfig etcd control-plane kubelet-start wait-control-plane upload-config upload-certs mark-control-plane bootstrap-token kubelet-finalize addon show-join-command',
    'preflight control-plane-prepare kubelet-start etcd-join kubelet-wait-bootstrap control-plane-join wait-control-plane',
    'preflight remove-etcd-member cleanup-node',
    'preflight control-plane upload-config kubelet-config bootstrap-token addon post-upgrade',
    'preflight control-plane kubelet-config addon post-upgrade',
  ]);
});

/** One value for each field below a shape, with its path. */
function samplesOf(shape: Shape, path = ''): [path: string, value: unknown][] {
  if (typeof shape === 'string') return [[path, { bool: true, int32: 7, duration: '7h' }[shape as string] ?? 'x']];
  if (Array.isArray(shape)) return samplesOf(shape[0], path).map(([inner, value]) => [inner, [value]]);
  return Object.entries(shape).flatMap(([name, inner]) =>
    samplesOf(inner, `${path}.${name}`).map(([below, value]): [string, unknown] => [below, { [name]: value }]),
  );
}

describe('on bare machines', () => {
  const { run } = typist({ bare: true });
  run('ssh kind-control-plane');
  /** Without what is drawn anew each time. */
  const dryRun = (more: string): string =>
    run(`kubeadm init --dry-run ${more} 2>&1`).replace(/\b\w{6}\.\w{16}\b|\b\w{64}\b|-token-\w+/g, '');
  const plain = dryRun('');

  it('a dry run shows the files and writes none', () => {
    expect(plain).toContain(`[dryrun] Would write file "${MANIFESTS}/etcd.yaml" with content:`);
    expect(run('find /etc/kubernetes /var/lib/kubelet -name "*.*" | grep -v keep')).toBe('');
  });

  it('every flag and field of init changes what a dry run says, apart from those that it cannot show', () => {
    const samples: Record<string, string> = { '?': 'true', '#': '7', '~': '7h' };
    expect(dryRun('')).toBe(plain);
    const flags = new Set(COMMANDS.init?.flags.split(/\s+/));
    const silentFlags = [...flags].filter(
      (word) => dryRun(`--${word.replace(/[?#~]$/, '')}=${samples[word.slice(-1)] ?? 'x'}`) === plain,
    );
    expect(silentFlags).toEqual(['dry-run?', 'ignore-preflight-errors', 'token-ttl~']);
    const silentFields = ['InitConfiguration', 'ClusterConfiguration'].flatMap((kind) =>
      samplesOf(CONFIG_KINDS[kind]?.shape ?? {}).flatMap(([path, fields]) => {
        run(writing('/root/a.yaml', { ...API, kind, ...(fields as object) }));
        return dryRun('--config /root/a.yaml') === plain ? path : [];
      }),
    );
    expect(silentFields).toEqual([
      '.dryRun',
      '.nodeRegistration.imagePullSerial',
      '.nodeRegistration.ignorePreflightErrors',
      '.bootstrapTokens.description',
      '.bootstrapTokens.ttl',
      '.certificateKey',
      '.caCertificateValidityPeriod',
      '.certificateValidityPeriod',
    ]);
  });

  it('the file of --config reaches the cluster, and from there a node that joins', () => {
    const init = {
      ...API,
      kind: 'InitConfiguration',
      bootstrapTokens: [{ token: 'abcdef.0123456789abcdef', description: 'first', ttl: '2h' }],
      nodeRegistration: { taints: [] },
      skipPhases: ['addon/coredns'],
    };
    const cluster = {
      ...API,
      kind: 'ClusterConfiguration',
      networking: { podSubnet: '10.244.0.0/16' },
      certificateValidityPeriod: '240h',
    };
    const kubelet = { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration', maxPods: 44 };
    run(writing('/root/a.yaml', init, cluster, kubelet));
    expect(run('kubeadm init --config /root/a.yaml --token-ttl 1h')).toContain('can not mix');
    expect(run('kubeadm init --config /root/a.yaml')).not.toContain('orrery:');
    run('export KUBECONFIG=/etc/kubernetes/admin.conf');
    expect(run('kubectl get deployments,daemonsets -A -o name')).toBe('daemonset.apps/kube-proxy');
    expect(run('kubeadm token list')).toMatch(/abcdef\S+ +1h .* first/);
    expect(run('kubeadm certs renew apiserver; kubeadm certs check-expiration')).toMatch(/\napiserver .* 9d /);
    const join = {
      ...API,
      kind: 'JoinConfiguration',
      discovery: {
        bootstrapToken: {
          apiServerEndpoint: 'kind-control-plane:6443',
          token: 'abcdef.0123456789abcdef',
          unsafeSkipCAVerification: true,
        },
      },
      nodeRegistration: {
        taints: [{ key: 'gpu', effect: 'NoSchedule' }],
        kubeletExtraArgs: [{ name: 'node-labels', value: 'rack=7' }],
      },
    };
    run('ssh kind-worker');
    run(writing('/root/j.yaml', join));
    expect(run('kubeadm join --config /root/j.yaml --dry-run; ls /etc/kubernetes/kubelet.conf')).toMatch(
      /maxPods: 44.*No such file/s,
    );
    run('kubeadm join --config /root/j.yaml; sleep 10');
    run('exit');
    const fields = '{.status.capacity.pods} {.metadata.labels.rack} {.spec.taints[*].key};';
    expect(
      run(`kubectl get nodes -o jsonpath='{range .items[*]}${fields}{end}'`).replaceAll(/node\.kube[^ ;]+/g, ''),
    ).toMatch(/^44 +;44 7 +gpu ?;$/);
  });
});

describe('in a cluster', () => {
  const { run } = typist();
  run('ssh kind-control-plane');
  const files = (): string => run(`cat ${MANIFESTS}/* /etc/kubernetes/pki/apiserver.crt /var/lib/kubelet/config.yaml`);

  it.each([
    ['upgrade node --skip-phases=kubelet', 'invalid phase name: kubelet'],
    ['upgrade node phase nope', 'unknown command "nope" for "kubeadm upgrade node phase"'],
    ['upgrade node extra', 'unknown command "extra" for "kubeadm upgrade node"'],
    ['init phase certs', 'subcommand is required'],
    ['init phase etcd local --pod-network-cidr=10.0.0.0/16', 'unknown flag: --pod-network-cidr'],
    ['token list --dry-run -o json', 'orrery: --output is not modelled'],
    ['config migrate', 'not modelled'],
  ])('kubeadm %s says "%s"', (words, said) => {
    expect(run(`kubeadm ${words}`)).toContain(said);
  });

  it('dry runs change nothing', () => {
    const objects = (): string => run('kubectl get secrets,configmaps,daemonsets -n kube-system -o yaml');
    const before = [files(), objects()];
    for (const words of ['upgrade apply v1.35.5', 'upgrade node', 'reset', 'token create', 'init phase addon all'])
      expect(run(`kubeadm ${words} --dry-run`)).toMatch(/\[dryrun\] Would(?!.*\nerror)/s);
    expect([files(), objects()]).toEqual(before);
  });

  it('an upgrade writes the manifests from kubeadm-config and the patches', () => {
    const scheduler = 'scheduler: {extraArgs: [{name: v, value: "4"}]}';
    const edit = `sed 's/^    kind: Cl.*/&\\n    ${scheduler}/'`;
    run(`kubectl get configmap -n kube-system kubeadm-config -o yaml | ${edit} | kubectl replace -f -`);
    expect(run('kubeadm upgrade diff').match(/^[-+] .*/gm)).toEqual(['+    - --v=4']);
    run("mkdir /root/p; echo 'metadata: {labels: {team: a}}' > /root/p/kube-scheduler.yaml");
    run("echo 'maxPods: 50' > /root/p/kubeletconfiguration+merge.yaml");
    const said = run('kubeadm upgrade node --patches /root/p --skip-phases kubelet-config,addon; sleep 5');
    expect(said).toContain('manifests of kube-apiserver are equal');
    expect(run('kubectl get pods -n kube-system -l team=a -o yaml')).toContain('- --v=4');
    expect(files()).not.toContain('maxPods');
    run('kubeadm upgrade node phase kubelet-config --patches /root/p');
    expect(files()).toContain('maxPods: 50');
  });
});
