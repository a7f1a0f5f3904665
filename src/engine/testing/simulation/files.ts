/** Whatever is written into a node's files, the engine keeps going, and putting the files back heals the cluster. */
import { encodeBase64 } from '../../api/base64.ts';
import type { SimulatedCluster } from '../../index.ts';
import { LAPTOP } from '../../setup/machines.ts';
import type { RandomAction } from './acts.ts';
import { Dice } from './dice.ts';

const KUBELET_FILES = [
  '/var/lib/kubelet/config.yaml',
  '/var/lib/kubelet/kubeadm-flags.env',
  '/etc/kubernetes/kubelet.conf',
  '/etc/kubernetes/pki/ca.crt',
  '/etc/systemd/system/kubelet.service.d/10-kubeadm.conf',
  '/etc/cni/net.d/10-kindnet.conflist',
];
const CONTROL_PLANE_FILES = [
  ...['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((name) => `manifests/${name}.yaml`),
  ...['scheduler.conf', 'controller-manager.conf', 'pki/apiserver.crt', 'pki/etcd/server.key'],
].map((file) => `/etc/kubernetes/${file}`);
const VALUES = ['', 'null', '[]', '{}', '-1', '0', '99999999999', 'true', '/', 'x', '[null]', '"'];
const RESTART = 'systemctl daemon-reload; systemctl restart kubelet';

const backupOf = (path: string): string => `/root/${path.replaceAll('/', '_')}`;

export function randomDamage(dice: Dice, workers: readonly string[]): RandomAction {
  const isWorker = workers.length > 0 && dice.chance(0.33);
  const path = dice.pick(isWorker ? KUBELET_FILES : [...KUBELET_FILES, ...CONTROL_PLANE_FILES, ...CONTROL_PLANE_FILES]);
  return { do: 'damage', node: isWorker ? dice.pick(workers) : 'kind-control-plane', path, how: dice.int(1, 1e6) };
}

function damaged(text: string, dice: Dice): string {
  const lines = text.split('\n');
  const at = dice.int(0, lines.length - 1);
  const line = lines[at] ?? '';
  const changes = [
    () => lines.toSpliced(at, 1),
    () => lines.slice(0, at),
    () => lines.with(at, ` ${line}`),
    () => lines.with(at, line.replace(/\w$/, 'x')),
    () => lines.with(at, line.replace(/(: |=).*/, `$1${dice.pick(VALUES)}`)),
    () => lines.with(at, line.replace(/(: |=).*/, `$1${dice.pick(VALUES)}`)),
  ];
  return dice.pick(changes)().join('\n');
}

/** The first time, it keeps a copy of the file on the node. */
export function damageFile(cluster: SimulatedCluster, node: string, path: string, how: number): void {
  const text = damaged(cluster.nodeFile(path, { node }) ?? '', new Dice(how, 'damage'));
  const keep = `[ -e ${backupOf(path)} ] || cp ${path} ${backupOf(path)}`;
  cluster.submitTyped(node, `ssh ${node} '${keep}; echo ${encodeBase64(text)} | base64 -d > ${path}; ${RESTART}'\n`);
}

/** Puts back the files that were damaged, and tells whether there were any. */
export function restoreFiles(cluster: SimulatedCluster): boolean {
  const nodes = [...cluster.kernel.machines.keys()].filter((name) => name !== LAPTOP);
  const repairs = nodes.flatMap((node) => {
    const moves = [...KUBELET_FILES, ...CONTROL_PLANE_FILES]
      .filter((path) => cluster.nodeFile(backupOf(path), { node }) !== undefined)
      .map((path) => `[ -e ${backupOf(path)} ] && cat ${backupOf(path)} > ${path}; rm -f ${backupOf(path)}`);
    return moves.length === 0 ? [] : { node, script: `${moves.join('; ')}; ${RESTART}` };
  });
  for (const { node, script } of repairs) cluster.submitTyped(node, `ssh ${node} '${script}'\n`);
  return repairs.length > 0;
}
