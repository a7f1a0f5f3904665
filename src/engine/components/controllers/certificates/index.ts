import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import { decodeBase64, encodeBase64 } from '../../../api/base64.ts';
import { requestedSubject, signingStatus } from '../../../api/kinds/certificatesigningrequest.ts';
import { timeOf } from '../../../api/time.ts';
import { pem, subjectIn } from '../../../os/node/credentials.ts';
import { type Controller, DONE } from '../controller.ts';
import { deleteCall, statusCall } from '../object-calls.ts';
import { CERTIFICATES } from '../on-demand.ts';
import { SIGNERS } from './signers.ts';

const HOUR_MS = 3_600_000;

/**
 * Signs what is approved, and deletes a request an hour after its verdict, or a day after nothing came of it. There is no
 * cryptography: a certificate says what its request said. Source: pkg/controller/certificates/{signer,cleaner}
 */
export const certificateController: Controller = {
  ...CERTIFICATES,
  serviceAccount: 'certificate-controller',
  workers: 5,
  create: () => ({}),
  observe: (_state, { object }, context) => context.enqueue(object.metadata.name),
  sync(_state, key, context) {
    const request = context.store<CertificateSigningRequest>('certificatesigningrequests').get(key);
    if (request === undefined) return DONE;
    const standing = signingStatus(request);
    const check = SIGNERS.get(request.spec.signerName);
    if (standing === 'Approved' && check !== undefined) {
      const problem = check(requestedSubject(request), request.spec.usages ?? []);
      return { calls: [statusCall(request, sign(request, problem, context.wallNow, context.config.signingMs))] };
    }
    const since = timeOf(request.status?.conditions?.[0]?.lastUpdateTime ?? request.metadata.creationTimestamp) ?? 0;
    const leftMs = since + (standing === 'Pending' || standing === 'Approved' ? 24 : 1) * HOUR_MS - context.wallNow;
    if (leftMs <= 0) return { calls: [deleteCall(request)] };
    context.enqueueAfter(key, leftMs, { periodic: true });
    return DONE;
  },
};

const YEAR_MS = 31_536_000_000;
const BACKDATE_MS = 300_000;

/** In the form that src/engine/os/node/certificates.ts reads. */
function certificateFor(request: CertificateSigningRequest, now: number, longestMs = YEAR_MS): string {
  const { request: asked, expirationSeconds = Number.POSITIVE_INFINITY, usages = [] } = request.spec;
  const { commonName, organizations, names } = requestedSubject(request);
  const lines = [
    [...organizations.map((name) => `O=${name}`), `CN=${commonName}`].join(),
    Object.entries(names)
      .flatMap(([kind, list]) => list.map((name) => `${kind}:${name}`))
      .join(),
    /^key:.*/m.exec(subjectIn(decodeBase64(asked)))?.[0],
    `from:${now - BACKDATE_MS}`,
    `until:${now + Math.min(expirationSeconds * 1000, longestMs)}`,
    `usages:${usages.includes('server auth') ? 'server' : 'client'}`,
  ];
  return pem('CERTIFICATE', lines.join('\n'));
}

function sign(
  request: CertificateSigningRequest,
  message: string | undefined,
  now: number,
  longestMs?: number,
): object {
  const { status } = request;
  if (message === undefined) return { ...status, certificate: encodeBase64(certificateFor(request, now, longestMs)) };
  return {
    conditions: [
      ...(status?.conditions ?? []),
      { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message },
    ],
  };
}
