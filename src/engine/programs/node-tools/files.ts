import { goYaml } from '../../../model/api/go-yaml.ts';
import type { MachineConfig } from '../../components/machine/messages.ts';
import { dnsAddress } from '../../inputs/setup/machines.ts';
import { adminConfig, pem } from '../laptop/credentials.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const PKI = '/etc/kubernetes/pki';
const CERTIFICATES = { ca: 'kubernetes', apiserver: 'kube-apiserver', 'etcd/ca': 'etcd-ca', 'etcd/server': 'etcd' };

/** What kubeadm has left on a node. Source: cmd/kubeadm/app/constants/constants.go */
export function filesOf({ name, role, manifests, serviceSubnet, internalIP }: MachineConfig): Record<string, string> {
  const files: Record<string, string> = {
    '/etc/hostname': `${name}\n`,
    '/etc/hosts': `127.0.0.1\tlocalhost\n${internalIP}\t${name}\n`,
    [`${MANIFESTS}/.kubelet-keep`]: '',
    [`${PKI}/ca.crt`]: pem('CERTIFICATE', 'CN=kubernetes'),
    '/var/lib/kubelet/config.yaml': goYaml({
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      cgroupDriver: 'systemd',
      clusterDNS: [dnsAddress(serviceSubnet)],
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
