import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import { decodeBase64, encodeBase64 } from '../../../api/base64.ts';
import { signingStatus } from '../../../api/kinds/certificatesigningrequest.ts';
import { timeOf } from '../../../api/time.ts';
import { type Controller, DONE } from '../controller.ts';
import { deleteCall, statusCall } from '../object-calls.ts';

/** The cluster's own signers, and what their certificates are for. */
const SIGNERS: Readonly<Record<string, string>> = {
  'kubernetes.io/kube-apiserver-client': 'client',
  'kubernetes.io/kube-apiserver-client-kubelet': 'client',
  'kubernetes.io/kubelet-serving': 'server',
};
const HOUR_MS = 3_600_000;

/**
 * Signs what is approved, and deletes a request an hour after its verdict, or a day after nothing came of it. There is no
 * cryptography: a certificate says what its request said. Source: pkg/controller/certificates/{signer,cleaner}
 */
export const certificateController: Controller = {
  name: 'certificatesigningrequest-signing-controller',
  serviceAccount: 'certificate-controller',
  watches: ['certificatesigningrequests'],
  workers: 5,
  wakesOn: () => true,
  create: () => ({}),
  observe: (_state, { object }, context) => context.enqueue(object.metadata.name),
  sync(_state, key, context) {
    const request = context.store<CertificateSigningRequest>('certificatesigningrequests').get(key);
    if (request === undefined) return DONE;
    const standing = signingStatus(request);
    const use = SIGNERS[request.spec.signerName];
    if (standing === 'Approved' && use !== undefined) return { calls: [statusCall(request, sign(request, use))] };
    const since = timeOf(request.status?.conditions?.[0]?.lastUpdateTime ?? request.metadata.creationTimestamp) ?? 0;
    const leftMs = since + (standing === 'Pending' || standing === 'Approved' ? 24 : 1) * HOUR_MS - context.wallNow;
    if (leftMs <= 0) return { calls: [deleteCall(request)] };
    context.enqueueAfter(key, leftMs, { periodic: true });
    return DONE;
  },
};

function sign({ spec, status }: CertificateSigningRequest, use: string): object {
  const usages: readonly string[] = spec.usages ?? [];
  const needed = `${use} auth`;
  const odd = usages.find((usage) => ![needed, 'digital signature', 'key encipherment'].includes(usage));
  if (odd === undefined && usages.includes(needed))
    return {
      ...status,
      certificate: encodeBase64(decodeBase64(spec.request).replaceAll('CERTIFICATE REQUEST', 'CERTIFICATE')),
    };
  const message = odd
    ? `invalid usage for ${use} certificate: ${odd}`
    : `missing required usage for ${use} certificate: ${needed}`;
  return {
    conditions: [
      ...(status?.conditions ?? []),
      { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message },
    ],
  };
}
