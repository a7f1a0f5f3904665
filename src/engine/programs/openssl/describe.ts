/** What `openssl x509` and `openssl req` print. Recorded from OpenSSL 3.0.19 with certificates of kubeadm v1.34.3. */

import { sha256Hex } from '../../kernel/sha256.ts';
import { type Certificate, keyPem } from '../../os/node/certificates.ts';
import { formatDate } from '../../os/shell/date.ts';
import type { Arguments } from './arguments.ts';

export const spaced = (name: string): string => name.replaceAll('=', ' = ').replaceAll(',', ', ');

const dateOf = (at: number): string => formatDate(at, '%b %e %H:%M:%S %Y GMT');
const digestOf = (certificate: Certificate): string => sha256Hex(JSON.stringify(certificate)).toUpperCase();
const serialOf = (certificate: Certificate): string => `1${digestOf(certificate).slice(0, 15)}`;
const withColons = (hex: string): string => hex.replace(/..(?=.)/g, '$&:');
const identifierOf = (key = ''): string => withColons(sha256Hex(key).slice(0, 40).toUpperCase());

/** By the name that `-ext` takes: the title and the value. */
function extensionsOf(
  { names, usages, isAuthority, key, signedBy }: Certificate,
  isRequest: boolean,
): [string, string, string][] {
  const purposes = usages.map((usage) => `TLS Web ${usage === 'server' ? 'Server' : 'Client'} Authentication`);
  const ofCertificate: [string, string, string][] = [
    [
      'keyUsage',
      'Key Usage: critical',
      `Digital Signature, Key Encipherment${isAuthority ? ', Certificate Sign' : ''}`,
    ],
    ['extendedKeyUsage', 'Extended Key Usage: ', purposes.join(', ')],
    ['basicConstraints', 'Basic Constraints: critical', `CA:${isAuthority ? 'TRUE' : 'FALSE'}`],
    ['subjectKeyIdentifier', 'Subject Key Identifier: ', isAuthority ? identifierOf(key) : ''],
    ['authorityKeyIdentifier', 'Authority Key Identifier: ', isAuthority || !signedBy ? '' : identifierOf(signedBy)],
  ];
  const alternative = names
    .map((name) => name.replace('IP:', 'IP Address:').replace(':::1', ':0:0:0:0:0:0:0:1'))
    .join(', ');
  const all: [string, string, string][] = [
    ...(isRequest ? [] : ofCertificate),
    ['subjectAltName', 'Subject Alternative Name: ', alternative],
  ];
  return all.filter(([, , value]) => value !== '');
}

function textOf(certificate: Certificate, isRequest: boolean): string {
  const { subject, issuer, from, until } = certificate;
  const serial = serialOf(certificate);
  const issued = `        Version: 3 (0x2)
        Serial Number: ${BigInt(`0x${serial}`)} (0x${serial.toLowerCase()})
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: ${spaced(issuer)}
        Validity
            Not Before: ${dateOf(from)}
            Not After : ${dateOf(until)}`;
  const extensions = extensionsOf(certificate, isRequest).map(
    ([, title, value]) => `            X509v3 ${title}\n                ${value}\n`,
  );
  return `Certificate${isRequest ? ' Request' : ''}:
    Data:
${isRequest ? '        Version: 1 (0x0)' : issued}
        Subject: ${spaced(subject)}
        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (none: this model has no cryptography)
${extensions.length > 0 ? `        ${isRequest ? 'Requested Extensions' : 'X509v3 extensions'}:\n` : ''}${extensions.join('')}    Signature Algorithm: sha256WithRSAEncryption
`;
}

/** What the options ask for, in their order. */
export function describe(certificate: Certificate, args: Arguments, isRequest: boolean): string {
  const { subject, issuer, from, until, key = '' } = certificate;
  const start = `notBefore=${dateOf(from)}\n`;
  const end = `notAfter=${dateOf(until)}\n`;
  const bits = args.has('-sha256') ? 256 : 160;
  const parts: Readonly<Record<string, (next: string) => string>> = {
    '-text': () => textOf(certificate, isRequest),
    '-subject': () => `subject=${spaced(subject)}\n`,
    '-issuer': () => `issuer=${spaced(issuer)}\n`,
    '-dates': () => start + end,
    '-startdate': () => start,
    '-enddate': () => end,
    '-serial': () => `serial=${serialOf(certificate)}\n`,
    '-pubkey': () => keyPem(key, 'PUBLIC KEY'),
    '-modulus': () => `Modulus=${sha256Hex(key).toUpperCase()}\n`,
    '-fingerprint': () =>
      `${bits === 256 ? 'sha256' : 'SHA1'} Fingerprint=${withColons(digestOf(certificate).slice(0, bits / 4))}\n`,
    '-ext': (wanted) =>
      extensionsOf(certificate, isRequest)
        .flatMap(([name, title, value]) => (wanted.split(',').includes(name) ? `X509v3 ${title}\n    ${value}\n` : []))
        .join(''),
  };
  args.accept(...Object.keys(parts), '-sha1');
  return args.options.map(([name, value]) => parts[name]?.(value) ?? '').join('');
}
