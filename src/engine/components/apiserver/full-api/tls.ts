import { base64Bytes, decodeBase64 } from '../../../api/base64.ts';
import { elementsOf, subjectOf } from '../../../api/certificate-subject.ts';
import { certificatesIn, nameProblem, verificationProblem } from '../../../os/node/certificates.ts';
import type { PendingCall } from '../state.ts';

const UNKNOWN_AUTHORITY = 'x509: certificate signed by unknown authority';

/**
 * Why the API server rejects a webhook's certificate, which is real or made by the model's openssl. Of a real one it
 * checks the names and the name of the issuer. Its signature and dates are not checked, because the clock is virtual.
 */
export function tlsProblem(pem: string, { host, caBundle }: PendingCall, now: number): string | undefined {
  const trusted = decodeBase64(caBundle);
  if (certificatesIn(pem).length > 0) return verificationProblem(pem, { now, usage: 'server', trusted, host });
  const chain = blocksIn(pem);
  const { DNS, IP } = subjectOf(chain[0] ?? '').names;
  const names = [...DNS.map((name) => `DNS:${name}`), ...IP.map((address) => `IP:${address}`)];
  const authorities = blocksIn(trusted).map((one) => namesIn(one).subject);
  const isTrusted = chain.some((one) => authorities.includes(namesIn(one).issuer));
  return nameProblem({ names }, host) ?? (isTrusted ? undefined : UNKNOWN_AUTHORITY);
}

const blocksIn = (pem: string): string[] =>
  [...pem.matchAll(/-----BEGIN CERTIFICATE-----([\w+/=\s]*)-----END/g)].map(([, text = '']) => text.replace(/\s/g, ''));

const VERSION_TAG = 0xa0;

/** The encoded names in a certificate. Source: RFC 5280, section 4.1 */
function namesIn(content: string): { issuer: string; subject: string } {
  const [signed] = elementsOf(elementsOf(base64Bytes(content))[0]?.content ?? []);
  const [, , issuer, , subject] = elementsOf(signed?.content ?? []).filter(({ tag }) => tag !== VERSION_TAG);
  return { issuer: String(issuer?.content), subject: String(subject?.content ?? '') };
}
