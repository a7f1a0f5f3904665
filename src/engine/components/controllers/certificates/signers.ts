import type { CertificateSubject } from '../../../api/certificate-subject.ts';

/** Why a signer refuses a request; undefined if it signs. */
type Check = (subject: CertificateSubject, usages: readonly string[]) => string | undefined;

/** The cluster's own signers. Source: pkg/controller/certificates/signer/signer.go, pkg/apis/certificates/helpers.go */
export const SIGNERS: ReadonlyMap<string, Check> = new Map<string, Check>([
  ['kubernetes.io/kube-apiserver-client', (_subject, usages) => clientUsageProblem(usages)],
  [
    'kubernetes.io/kube-apiserver-client-kubelet',
    (subject, usages) =>
      organizationProblem(subject) ??
      forbiddenName(subject, ['DNS', 'email', 'IP', 'URI']) ??
      commonNameProblem(subject) ??
      kubeletUsageProblem(usages, 'client auth'),
  ],
  [
    'kubernetes.io/kubelet-serving',
    (subject, usages) =>
      organizationProblem(subject) ??
      missingHost(subject) ??
      forbiddenName(subject, ['email', 'URI']) ??
      kubeletUsageProblem(usages, 'server auth') ??
      commonNameProblem(subject),
  ],
]);

const KEY_USAGES = ['digital signature', 'key encipherment'];

function clientUsageProblem(usages: readonly string[]): string | undefined {
  const odd = usages.find((usage) => usage !== 'client auth' && !KEY_USAGES.includes(usage));
  if (odd !== undefined) return `invalid usage for client certificate: ${odd}`;
  return usages.includes('client auth') ? undefined : 'missing required usage for client certificate: client auth';
}

/** Only RSA keys encipher, so that usage may be left out. */
function kubeletUsageProblem(usages: readonly string[], purpose: string): string | undefined {
  const all = [...KEY_USAGES, purpose].sort();
  const isExact = [...new Set([...usages, 'key encipherment'])].sort().join() === all.join();
  return isExact ? undefined : `usages did not match [${all.join(' ')}]`;
}

const organizationProblem = ({ organizations }: CertificateSubject): string | undefined =>
  organizations.join() === 'system:nodes' ? undefined : 'subject organization is not system:nodes';

const commonNameProblem = ({ commonName }: CertificateSubject): string | undefined =>
  commonName.startsWith('system:node:') ? undefined : 'subject common name does not begin with system:node:';

const missingHost = ({ names }: CertificateSubject): string | undefined =>
  names.DNS.length + names.IP.length > 0 ? undefined : 'DNS or IP subjectAltName is required';

function forbiddenName({ names }: CertificateSubject, kinds: readonly (keyof typeof names)[]): string | undefined {
  const kind = kinds.find((one) => names[one].length > 0);
  return kind && `${kind === 'email' ? 'Email' : kind} subjectAltNames are not allowed`;
}
