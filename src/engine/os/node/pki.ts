/** The certificates and kubeconfig files of kubeadm. Source: cmd/kubeadm/app/phases/{certs/certlist.go,kubeconfig} */
import { encodeBase64 } from '../../api/base64.ts';
import { alternativeName, type Certificate, CLUSTER_CA, certificatePem, keyPem, YEAR_MS } from './certificates.ts';
import { PKI } from './manifests.ts';

export const KUBERNETES_DIRECTORY = '/etc/kubernetes';
export const KUBELET_CLIENT = '/var/lib/kubelet/pki/kubelet-client-current.pem';

/** The control-plane node that certificates are for. */
export interface Holder {
  readonly name: string;
  readonly ip: string;
  readonly serviceSubnet: string;
  /** Further names and addresses of the API server. */
  readonly extraNames: readonly string[];
}

export interface CertificateKind {
  /** As `kubeadm certs renew` calls it. */
  readonly name: string;
  /** Its path in the directory of certificates, without the ending. */
  readonly file: string;
  readonly description: string;
  /** The file of its authority; absent for an authority. */
  readonly ca?: string;
  /** The node's name, if it is absent. */
  readonly subject?: string;
  readonly usages?: readonly string[];
  names?(holder: Holder): readonly string[];
}

const SERVICE_NAMES = ['', '.default', '.default.svc', '.default.svc.cluster.local'].map((end) => `kubernetes${end}`);
const ofMember = ({ name, ip }: Holder): string[] => [name, 'localhost', ip, '127.0.0.1', '::1'];
const CLIENT = ['client'];
const MEMBER = { ca: 'etcd/ca', usages: ['server', 'client'], names: ofMember };

const kind = (file: string, description: string, more: Partial<CertificateKind>): CertificateKind => ({
  name: file.replace('/', '-'),
  file,
  description,
  ...more,
});

/** In the order in which they are generated. */
export const CERTIFICATES: readonly CertificateKind[] = [
  kind('ca', '', { subject: CLUSTER_CA }),
  kind('apiserver', 'certificate for serving the Kubernetes API', {
    ca: 'ca',
    subject: 'CN=kube-apiserver',
    usages: ['server'],
    names: ({ name, ip, serviceSubnet, extraNames }) => [
      ...[name, ...SERVICE_NAMES, serviceSubnet.replace(/\d+\/\d+$/, '1'), ip],
      ...extraNames,
    ],
  }),
  kind('apiserver-kubelet-client', 'certificate for the API server to connect to kubelet', {
    ca: 'ca',
    subject: 'CN=kube-apiserver-kubelet-client',
    usages: CLIENT,
  }),
  kind('front-proxy-ca', '', { subject: 'CN=front-proxy-ca' }),
  kind('front-proxy-client', 'certificate for the front proxy client', {
    ca: 'front-proxy-ca',
    subject: 'CN=front-proxy-client',
    usages: CLIENT,
  }),
  kind('etcd/ca', '', { subject: 'CN=etcd-ca' }),
  kind('etcd/server', 'certificate for serving etcd', MEMBER),
  kind('etcd/peer', 'certificate for etcd nodes to communicate with each other', MEMBER),
  kind('etcd/healthcheck-client', 'certificate for liveness probes to healthcheck etcd', {
    ca: 'etcd/ca',
    subject: 'CN=kube-etcd-healthcheck-client',
    usages: CLIENT,
  }),
  kind('apiserver-etcd-client', 'certificate the apiserver uses to access etcd', {
    ca: 'etcd/ca',
    subject: 'CN=kube-apiserver-etcd-client',
    usages: CLIENT,
  }),
];

export interface KubeconfigKind {
  /** The name of its file. */
  readonly name: string;
  readonly subject: string;
  readonly description: string;
  /** It connects to the API server on its own node. */
  readonly isLocal?: true;
}

const embedded = (whose: string): string => `certificate embedded in the kubeconfig file for the ${whose}`;

export const KUBECONFIGS: readonly KubeconfigKind[] = [
  {
    name: 'admin.conf',
    subject: 'O=kubeadm:cluster-admins,CN=kubernetes-admin',
    description: embedded('admin to use and for kubeadm itself'),
  },
  {
    name: 'super-admin.conf',
    subject: 'O=system:masters,CN=kubernetes-super-admin',
    description: embedded('super-admin'),
  },
  {
    name: 'controller-manager.conf',
    subject: 'CN=system:kube-controller-manager',
    description: embedded('controller manager to use'),
    isLocal: true,
  },
  {
    name: 'scheduler.conf',
    subject: 'CN=system:kube-scheduler',
    description: embedded('scheduler manager to use'),
    isLocal: true,
  },
];

export const nodeSubject = (name: string): string => `O=system:nodes,CN=system:node:${name}`;

/** What a certificate is issued with. */
export interface Issuing {
  /** Undefined for a new authority, which signs itself. */
  readonly ca: Certificate | undefined;
  readonly key: string;
  readonly now: number;
  readonly validityMs?: number | undefined;
}

/** kubeadm lets certificates begin a little earlier, for clocks that are behind. */
const BACKDATE_MS = 300_000;

type Content = Pick<Certificate, 'subject'> & Partial<Pick<Certificate, 'names' | 'usages'>>;

export function issue(
  { subject, names = [], usages = [] }: Content,
  { ca, key, now, validityMs }: Issuing,
): Certificate {
  const second = Math.floor(now / 1000) * 1000;
  return {
    subject,
    names,
    usages,
    key,
    isAuthority: ca === undefined,
    issuer: ca?.subject ?? subject,
    signedBy: ca?.key ?? key,
    from: second - BACKDATE_MS,
    until: second + (validityMs ?? (ca ? 1 : 10) * YEAR_MS),
  };
}

export function contentOf({ subject, usages, names }: CertificateKind, holder: Holder): Content {
  const all = [...new Set(names?.(holder))].map(alternativeName);
  const sorted = [
    ...all.filter((name) => name.startsWith('DNS')).sort(),
    ...all.filter((name) => name.startsWith('IP')),
  ];
  return { subject: subject ?? `CN=${holder.name}`, usages, names: sorted };
}

export const pairFiles = (file: string, certificate: Certificate): Record<string, string> => ({
  [`${PKI}/${file}.crt`]: certificatePem(certificate),
  [`${PKI}/${file}.key`]: keyPem(certificate.key ?? ''),
});

export const serviceAccountFiles = (id: string): Record<string, string> => ({
  [`${PKI}/sa.key`]: keyPem(id),
  [`${PKI}/sa.pub`]: keyPem(id, 'PUBLIC KEY'),
});

/** A kubeconfig with a certificate inside, or with the path of a file that has the certificate and its key. */
export function kubeconfigText(server: string, ca: Certificate, client: Certificate, path?: string): string {
  const user = client.subject.replace(/.*CN=/, '');
  const proof = path
    ? `client-certificate: ${path}\n    client-key: ${path}`
    : `client-certificate-data: ${encodeBase64(certificatePem(client))}
    client-key-data: ${encodeBase64(keyPem(client.key ?? ''))}`;
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(certificatePem(ca))}
    server: ${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
  user:
    ${proof}
`;
}

/** The files with which a kubelet reaches the API server. */
export const kubeletCredentialFiles = (
  server: string,
  ca: Certificate,
  client: Certificate,
): Record<string, string> => ({
  [`${PKI}/ca.crt`]: certificatePem(ca),
  [`${KUBERNETES_DIRECTORY}/kubelet.conf`]: kubeconfigText(server, ca, client, KUBELET_CLIENT),
  [KUBELET_CLIENT]: certificatePem(client) + keyPem(client.key ?? ''),
});
