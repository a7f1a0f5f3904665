import type { KubernetesObject } from '../../model/api/object.ts';
import { gitVersionOf } from '../../model/versions/releases.ts';
import { encodeBase64 } from '../api/base64.ts';
import { rulesFrom } from '../api/policy-rules.ts';
import { ROOT_CA_BUNDLE } from '../api/tokens.ts';

const RBAC = 'rbac.authorization.k8s.io';

export interface ClusterFacts {
  /** `host:port` of the API server. */
  readonly endpoint: string;
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  readonly dnsIP: string;
  readonly version?: string;
}

/**
 * What kubeadm leaves for nodes that join later, with the roles that let them read it.
 * Source: cmd/kubeadm/app/phases/{uploadconfig,kubelet,bootstraptoken/clusterinfo}
 */
export function configMaps({ endpoint, podSubnet, serviceSubnet, dnsIP, version }: ClusterFacts): KubernetesObject[] {
  const ClusterConfiguration = `apiVersion: kubeadm.k8s.io/v1beta4
certificatesDir: /etc/kubernetes/pki
clusterName: kind
controlPlaneEndpoint: ${endpoint}
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: ${gitVersionOf(version)}
networking:
  dnsDomain: cluster.local
  podSubnet: ${podSubnet}
  serviceSubnet: ${serviceSubnet}
`;
  const kubelet = usualKubeletData(dnsIP);
  const kubeconfig = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(ROOT_CA_BUNDLE)}
    server: https://${endpoint}
  name: ""
contexts: null
current-context: ""
kind: Config
users: null
`;
  const nodes = { kind: 'Group', name: 'system:nodes' };
  const anybody = { kind: 'User', name: 'system:anonymous' };
  return [
    ...readable('kube-system', 'kubeadm-config', { ClusterConfiguration }, 'kubeadm:nodes-kubeadm-config', nodes),
    ...readable('kube-system', 'kubelet-config', { kubelet }, 'kubeadm:kubelet-config', nodes),
    ...readable('kube-public', 'cluster-info', { kubeconfig }, 'kubeadm:bootstrap-signer-clusterinfo', anybody),
  ] as KubernetesObject[];
}

/** What the ConfigMap `kubelet-config` holds until somebody edits it. */
export const usualKubeletData = (dnsIP: string): string => `apiVersion: kubelet.config.k8s.io/v1beta1
authorization:
  mode: Webhook
cgroupDriver: systemd
clusterDNS:
- ${dnsIP}
clusterDomain: cluster.local
healthzBindAddress: 127.0.0.1
healthzPort: 10248
kind: KubeletConfiguration
staticPodPath: /etc/kubernetes/manifests
`;

function readable(namespace: string, name: string, data: object, role: string, subject: object): object[] {
  const common = { apiVersion: `${RBAC}/v1`, metadata: { name: role, namespace } };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data },
    { ...common, kind: 'Role', rules: rulesFrom(`g /configmaps=${name}`) },
    { ...common, kind: 'RoleBinding', roleRef: { apiGroup: RBAC, kind: 'Role', name: role }, subjects: [subject] },
  ];
}
