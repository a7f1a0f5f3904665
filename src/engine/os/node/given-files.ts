/** What the packages and kubeadm have put on a node before anybody changes it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { onceForEach } from '../../../model/once-for-each.ts';
import { nearestVersion } from '../../../model/versions/releases.ts';
import { hostOf } from '../../kernel/types.ts';
import { dnsAddress } from '../network/machine-names.ts';
import { directories, type Tree, treeOf } from '../shell/disk.ts';
import { accounts, addons } from './addons.ts';
import { type Certificate, SET_UP_AT } from './certificates.ts';
import type { MachineConfig } from './config.ts';
import {
  CERTIFICATES,
  contentOf,
  issue,
  KUBECONFIGS,
  KUBERNETES_DIRECTORY,
  kubeconfigText,
  kubeletCredentialFiles,
  nodeSubject,
  pairFiles,
  serviceAccountFiles,
} from './pki.ts';

export const MANIFESTS = `${KUBERNETES_DIRECTORY}/manifests`;
export const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
export const KUBELET_FLAGS = '/var/lib/kubelet/kubeadm-flags.env';
export const UNIT_FILE = '/etc/systemd/system/kubelet.service';
/** It exists as long as a unit is enabled. */
export const wantedLink = (unit: string): string => `/etc/systemd/system/multi-user.target.wants/${unit}.service`;
export const CONTAINERD_SOCKET = 'unix:///run/containerd/containerd.sock';
export const PACKAGES = ['kubeadm', 'kubectl', 'kubelet'] as const;
export const HELD_PACKAGES = '/var/lib/dpkg/held';
export const PACKAGE_SOURCE = '/etc/apt/sources.list.d/kubernetes.list';
/** It names the repositories whose lists `apt-get update` has fetched. */
export const PACKAGE_LISTS = '/var/lib/apt/lists/pkgs.k8s.io';
export const repositoryOf = (minor: string): string => `https://pkgs.k8s.io/core:/stable:/v${minor}/deb`;

/** A program's file holds its name and its version. */
export const programText = (name: string, version: string): string => `\x7fELF ${name} ${version}\n`;

/** The version of that program; undefined if the text is not that program. */
export const versionIn = (text: string | undefined, name: string): string | undefined =>
  new RegExp(`^\x7fELF ${name} (v\\d+\\.\\d+\\.\\d+)\n`).exec(text ?? '')?.[1];

export const givenFiles = onceForEach(
  (config: MachineConfig): Tree => treeOf(config.kubeletVersion ? filesOf(config) : {}),
);

export const givenText = (config: MachineConfig, path: string): string | undefined => {
  const content = givenFiles(config).get(path);
  return typeof content === 'string' ? content : undefined;
};

function filesOf(config: MachineConfig): Record<string, string> {
  const repository = repositoryOf(nearestVersion(config.kubeletVersion));
  return {
    ...directories('root etc/apt/keyrings etc/modules-load.d usr/lib/systemd/system'),
    ...Object.fromEntries(PACKAGES.map((name) => [`/usr/bin/${name}`, programText(name, config.kubeletVersion)])),
    [HELD_PACKAGES]: PACKAGES.map((name) => `${name}\n`).join(''),
    [PACKAGE_SOURCE]: `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${repository}/ /\n`,
    [PACKAGE_LISTS]: `${repository}\n`,
    '/etc/crictl.yaml': `runtime-endpoint: ${CONTAINERD_SOCKET}\n`,
    '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
    '/etc/sysctl.d/k8s.conf': 'net.ipv4.ip_forward = 1\n',
    '/proc/sys/net/ipv4/ip_forward': '1\n',
    '/kind/manifests/default-cni.yaml': kindnetManifest(config.podSubnet),
    [UNIT_FILE]: UNIT,
    [`${UNIT_FILE}.d/10-kubeadm.conf`]: DROP_IN,
    [wantedLink('kubelet')]: UNIT,
    [`${MANIFESTS}/.kubelet-keep`]: '',
    ...(!config.isBare && clusterFiles(config)),
    ...config.files,
  };
}

const UNIT = `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;

const DROP_IN = `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=${KUBELET_CONFIG}"
# kubeadm init and kubeadm join write KUBELET_KUBEADM_ARGS into this file.
EnvironmentFile=-${KUBELET_FLAGS}
# Flags of your own go into KUBELET_EXTRA_ARGS in this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

/** Source: cmd/kubeadm/app/componentconfigs/kubelet.go, without the fields that it leaves at zero */
export const kubeletConfiguration = (serviceSubnet: string): Record<string, unknown> => ({
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  authentication: {
    anonymous: { enabled: false },
    webhook: { enabled: true },
    x509: { clientCAFile: '/etc/kubernetes/pki/ca.crt' },
  },
  authorization: { mode: 'Webhook' },
  cgroupDriver: 'systemd',
  clusterDNS: [dnsAddress(serviceSubnet)],
  clusterDomain: 'cluster.local',
  containerRuntimeEndpoint: CONTAINERD_SOCKET,
  healthzBindAddress: '127.0.0.1',
  healthzPort: 10248,
  rotateCertificates: true,
  staticPodPath: MANIFESTS,
});

export const kubeletFiles = (serviceSubnet: string): Record<string, string> => ({
  [KUBELET_CONFIG]: goYaml(kubeletConfiguration(serviceSubnet)),
  [KUBELET_FLAGS]: 'KUBELET_KUBEADM_ARGS=""\n',
});

export const manifestPath = (component: string): string => `${MANIFESTS}/${component}.yaml`;

export function manifestText({ spec: { restartPolicy: _usual, ...spec }, ...pod }: Pod): string {
  return goYaml({ ...pod, spec, status: {} });
}

/** What `kubeadm init` or `kubeadm join` has left on a node of a cluster that was there from the beginning. */
function clusterFiles({
  name,
  internalIP: ip,
  serviceSubnet,
  apiServer,
  manifests,
}: MachineConfig): Record<string, string> {
  const endpoint = hostOf(apiServer);
  const server = `https://${endpoint}:6443`;
  const holder = { name, ip, serviceSubnet, extraNames: [endpoint, 'localhost', '127.0.0.1'] };
  const issued = new Map<string, Certificate>();
  const issuing = (ca: string | undefined, file: string) => ({
    ca: issued.get(ca ?? ''),
    key: ca === undefined ? file : `${name}/${file}`,
    now: SET_UP_AT,
  });
  const isControlPlane = manifests.length > 0;
  const files: Record<string, string> = {};
  for (const kind of isControlPlane ? CERTIFICATES : CERTIFICATES.slice(0, 1)) {
    const certificate = issue(contentOf(kind, holder), issuing(kind.ca, kind.file));
    issued.set(kind.file, certificate);
    if (isControlPlane) Object.assign(files, pairFiles(kind.file, certificate));
  }
  const ca = issued.get('ca') as Certificate;
  const client = (subject: string, file: string): Certificate =>
    issue({ subject, usages: ['client'] }, issuing('ca', file));
  Object.assign(
    files,
    kubeletFiles(serviceSubnet),
    kubeletCredentialFiles(server, ca, client(nodeSubject(name), 'kubelet')),
  );
  if (!isControlPlane) return files;
  for (const { name: file, subject, isLocal } of KUBECONFIGS)
    files[`${KUBERNETES_DIRECTORY}/${file}`] = kubeconfigText(
      isLocal ? `https://${ip}:6443` : server,
      ca,
      client(subject, file),
    );
  for (const pod of manifests) files[manifestPath(pod.metadata.name)] = manifestText(pod);
  return {
    ...files,
    ...serviceAccountFiles('sa'),
    ...(manifestPath('etcd') in files && dataFiles('/var/lib/etcd', { id: FIRST_DATA })),
    '/root/.kube/config': files[`${KUBERNETES_DIRECTORY}/admin.conf`] as string,
  };
}

/** The network add-on that kind keeps on its nodes. */
function kindnetManifest(podSubnet: string): string {
  const objects = [...accounts(), ...addons(podSubnet, '', { endpoint: '' })].filter(
    ({ metadata }) => metadata.name === 'kindnet',
  );
  return objects.map((object) => goYaml(object)).join('---\n');
}

/** The id of the data that a cluster begins with. */
export const FIRST_DATA = 'first';

export const databasePath = (directory: string): string => `${directory}/member/snap/db`;

export const dataFiles = (
  directory: string,
  { id, snapshot = '' }: { readonly id: string; readonly snapshot?: string },
): Record<string, string> => ({
  [databasePath(directory)]: `etcd data ${id}\n${snapshot}`,
  [`${directory}/member/wal/0000000000000000-0000000000000000.wal`]: 'etcd write-ahead log\n',
});
