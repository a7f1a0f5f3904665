/** TLS as far as the model has it: a certificate says whom it names, and holds no key. */
import type { Secret } from '../../../../model/api/generated/types.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { subjectIn } from '../../node/credentials.ts';
import { type HttpRequest, SELF_SIGNED } from '../../shell/network.ts';
import { coversOneLabel } from './matching.ts';

export interface Certificate {
  /** `CN=shop.test,O=shop`; empty for a real certificate, which the model does not read. */
  readonly subject: string;
  /** The hosts that it is valid for: its alternative names, or else its common name. */
  readonly names: readonly string[];
}

export function readCertificate(pem: string): Certificate {
  const [subject = '', ...more] = subjectIn(pem).split('\n');
  if (!/^\w+=[ -~]*$/.test(subject)) return { subject: '', names: [] };
  const alternatives = [...more.join().matchAll(/(?:DNS|IP):\s*([^,\s]+)/g)];
  const names = alternatives.length > 0 ? alternatives : [...subject.matchAll(/\bCN=([^,]+)/g)];
  return { subject, names: names.map(([, name = '']) => name) };
}

/** A real certificate is taken to be valid for the host that it is configured for. */
export function isValidFor(pem: string, host: string): boolean {
  const { subject, names } = readCertificate(pem);
  return subject === '' || names.some((name) => coversOneLabel(name, host));
}

/** The certificate of a Secret that has one, and a key for it. */
export function certificateIn(secret: Secret | undefined): string | undefined {
  const [certificate = '', key = ''] = ['tls.crt', 'tls.key'].map((name) => decodeBase64(secret?.data?.[name] ?? ''));
  return certificate.includes('BEGIN CERTIFICATE') && key.includes('PRIVATE KEY') ? certificate : undefined;
}

/**
 * Why a client rejects a certificate, in curl's words. No public authority has signed one in this model, and any
 * authority that the client is given counts as its issuer.
 */
export function objectionTo(pem: string, { serverName, trusts }: NonNullable<HttpRequest['tls']>): string | undefined {
  if (trusts === 'all') return undefined;
  if (trusts === undefined) return SELF_SIGNED;
  return isValidFor(pem, serverName)
    ? undefined
    : `SSL: no alternative certificate subject name matches target hostname '${serverName}'`;
}
