import { goYaml } from '../../../model/api/go-yaml.ts';
import { bytes } from '../../../model/api/quantity.ts';
import { NODE_NAME_SERVER } from '../../components/network/outside-names.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import type { Env } from '../../kernel/types.ts';
import { type Content, type Disk, directories, type Tree, treeOf, usedBytes } from '../shell/disk.ts';
import { type FileSystem, fileSystem, type Place, ROOT } from '../shell/file-system.ts';
import { accountFiles, osRelease } from '../shell/operating-systems.ts';
import { adminConfig, pem } from './credentials.ts';

/** What decides the files that a machine begins with. */
export interface NodeSetup {
  readonly name: string;
  readonly role: string;
  readonly internalIP: string;
  readonly serviceSubnet: string;
  readonly ephemeralStorage: string;
  readonly manifests: readonly { readonly metadata: { readonly name: string } }[];
}

/** The files of a node, which its shell and its hostPath volumes share; undefined without power or a container runtime. */
export function nodeFilesAt(env: Env, host: string): FileSystem | undefined {
  const machine = env.machineAt?.(host);
  const { files } = (machine?.diskOf('containerd') ?? {}) as { files?: Disk };
  return machine && files && nodeFiles(machine.config as NodeSetup, files, env.wallNow);
}

/** `root` is where the disk has the machine's files, if it has others too. */
export const nodeFiles = (config: NodeSetup, disk: Disk, now: number, root = ''): FileSystem =>
  fileSystem({ disk, user: ROOT, now, place: (path) => placeOnNode(config, disk, path, root) });

/** A node's kubelet does not read its configuration again, so nobody is led to think that they have changed it. */
const READ_ONLY = /^\/etc\/kubernetes(\/|$)|^\/var\/lib\/kubelet\/config\.yaml$/;
/** The directories of volumes that Kubernetes or a provisioner makes are open to every user. */
const VOLUME = /^\/var\/lib\/kubelet\/(pods\/.*\/|plugins\/)|^\/(var|opt)\/local-path-provisioner\/./;

export function placeOnNode(config: NodeSetup, disk: Disk, given: string, root = ''): Place {
  const path = given.replace(/^\/var(?=\/run(\/|$))/, '');
  return {
    key: root + path.replace(/\/$/, ''),
    given: () => givenAt(config, path),
    usual: (isDirectory) =>
      isDirectory && VOLUME.test(path) ? { mode: 0o777 } : path.endsWith('.key') ? { mode: 0o600 } : undefined,
    isReadOnly: READ_ONLY.test(path),
    isTop: path === '/',
    room: () => Math.max(0, bytes(config.ephemeralStorage) - usedBytes(disk)),
  };
}

/** Only these paths differ from node to node, so most nodes never need a tree of their own. */
const OWN = /^\/(etc\/(kubernetes|host|machine-id)|root|var\/lib\/kubelet\/config)/;
const trees = new WeakMap<NodeSetup, Tree>();
let common: Tree | undefined;

function givenAt(config: NodeSetup, path: string): Content | undefined {
  if (common && !OWN.test(path)) return common.get(path);
  const tree = trees.get(config) ?? treeOf(filesOf(config));
  trees.set(config, tree);
  common ??= tree;
  return tree.get(path);
}

const MANIFESTS = '/etc/kubernetes/manifests';
const PKI = '/etc/kubernetes/pki';
const CERTIFICATES = { ca: 'kubernetes', apiserver: 'kube-apiserver', 'etcd/ca': 'etcd-ca', 'etcd/server': 'etcd' };
const DIRECTORIES = `bin boot dev etc/cni/net.d etc/containerd etc/ssl/certs etc/systemd home lib/modules media mnt opt/cni/bin
proc root run/containerd sbin srv sys tmp usr/bin usr/local/bin usr/share var/lib/containerd var/log/containers
var/log/pods var/run var/tmp`;

/** What kind and kubeadm have left on a node. Source: cmd/kubeadm/app/constants/constants.go */
function filesOf({ name, role, manifests, serviceSubnet, internalIP }: NodeSetup): Record<string, string> {
  const files: Record<string, string> = {
    ...directories(DIRECTORIES),
    ...accountFiles(),
    '/etc/os-release': osRelease('debian', '12'),
    '/etc/hostname': `${name}\n`,
    '/etc/hosts': `127.0.0.1\tlocalhost\n${internalIP}\t${name}\n`,
    '/etc/resolv.conf': `nameserver ${NODE_NAME_SERVER}\noptions ndots:0\n`,
    '/etc/machine-id': `${sha256Hex(`machine ${name}`).slice(0, 32)}\n`,
    '/etc/localtime': '',
    '/run/xtables.lock': '',
    [`${MANIFESTS}/.kubelet-keep`]: '',
    [`${PKI}/ca.crt`]: pem('CERTIFICATE', 'CN=kubernetes'),
    '/var/lib/kubelet/config.yaml': goYaml({
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      cgroupDriver: 'systemd',
      clusterDNS: [serviceSubnet.replace(/\d+\/\d+$/, '10')],
      clusterDomain: 'cluster.local',
      staticPodPath: MANIFESTS,
    }),
  };
  for (const pod of manifests) files[`${MANIFESTS}/${pod.metadata.name}.yaml`] = goYaml(pod);
  if (role !== 'control-plane') return files;
  for (const path of ['/etc/kubernetes/admin.conf', '/root/.kube/config'])
    files[path] = adminConfig('https://kind-control-plane:6443', 'kind');
  for (const [file, subject] of Object.entries(CERTIFICATES)) {
    files[`${PKI}/${file}.crt`] = pem('CERTIFICATE', `CN=${subject}`);
    files[`${PKI}/${file}.key`] = pem('RSA PRIVATE KEY', subject);
  }
  return files;
}
