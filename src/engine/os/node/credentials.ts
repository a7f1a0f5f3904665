import { decodeBase64, encodeBase64 } from '../../api/base64.ts';
import { userOfToken } from '../../api/tokens.ts';

/** Where kind makes the API server of a cluster reachable. */
export const SERVER = 'https://127.0.0.1:39011';

/** Where minikube's is, and who administers it. */
export const MINIKUBE_SERVER = 'https://192.168.49.2:8443';
export const MINIKUBE_USER = 'O=system:masters,CN=minikube-user';

/** Whether an address, without a path, is that of the cluster's API server: from the laptop, or as the nodes know it. */
export const isApiServer = (origin: string): boolean =>
  origin === MINIKUBE_SERVER ||
  /^https:\/\/((127\.0\.0\.1|localhost):39011|(kind-control-plane|172\.18\.0\.2):6443)$/.test(origin);

/** Keys and certificates here say whom they name, and nothing else; they begin with the byte that real ones do. */
export const pem = (kind: string, subject: string): string =>
  `-----BEGIN ${kind}-----\n${encodeBase64(`0${subject}`)}\n-----END ${kind}-----\n`;

/** @translate nothing */
export const NO_KEY = 'This is a model, and no key.';
/** The authority of a cluster that was there from the beginning. */
export const FIRST_CA = pem('CERTIFICATE', 'CN=kubernetes');

/** `O=ops,CN=dev`. */
export const subjectIn = (text: string): string =>
  decodeBase64(text.replace(/-----[^-]+-----|\s/g, '')).replace(/^0/, '');

/** Whom credentials name: the subject of a token or certificate, with the certificate's groups on lines of their own. */
export function userIn(token: string | undefined, certificate: string | undefined): string {
  if (token) return userOfToken(token);
  const [subject = ''] = subjectIn(certificate?.split('-----END')[0] ?? '').split('\n');
  const name = /CN=([^,/\n]+)/.exec(subject)?.[1] ?? '';
  // The server knows the group of kubeadm's own certificates.
  const groups =
    subject === ADMIN ||
    subject.includes('CN=kubernetes-super-admin') ||
    /^O=system:nodes,CN=system:node:/.test(subject)
      ? []
      : [...subject.matchAll(/\bO=([^,/\n]+)/g)].map(([, group]) => group);
  return name && [name, ...groups].join('\n');
}

export const ADMIN = 'O=kubeadm:cluster-admins,CN=kubernetes-admin';

/** The kubeconfig of the cluster's administrator. Source: cmd/kubeadm/app/phases/kubeconfig/kubeconfig.go */
export const adminConfig = (server: string, name: string): string => `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(FIRST_CA)}
    server: ${server}
  name: ${name}
contexts:
- context:
    cluster: ${name}
    user: ${name}
  name: ${name}
current-context: ${name}
kind: Config
users:
- name: ${name}
  user:
    client-certificate-data: ${encodeBase64(pem('CERTIFICATE', ADMIN))}
    client-key-data: ${encodeBase64(pem('RSA PRIVATE KEY', 'kubernetes-admin'))}
`;
