import { decodeBase64 } from '../base64.ts';

const BLOCK = /(?:^|\n)-----BEGIN ([^\n]*)-----[ \t\r]*\n([\s\S]*?)\n?-----END \1-----/g;

interface Block {
  readonly type: string;
  readonly content: string;
}

/** Blocks of PEM in a text. Whether a certificate is a good one is for browsers to know; here it only has to begin like one. */
export function blocksOf(text: string): Block[] {
  const found = [...text.matchAll(BLOCK)].map(([, type = '', body = '']) => ({
    type,
    content: body.replace(/\s/g, ''),
  }));
  return found.filter(({ content }) => content.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(content));
}

/**
 * What Go would say about a certificate and its key, as far as it can be said without cryptography.
 * Source: crypto/tls of Go (X509KeyPair)
 */
export function keyPairFault(certificate = '', key = ''): string | undefined {
  const inputs = blocksOf(decodeBase64(certificate));
  const first = inputs.find(({ type }) => type === 'CERTIFICATE');
  const types = inputs.map(({ type }) => type);
  if (first === undefined) {
    if (types.length === 0) return 'tls: failed to find any PEM data in certificate input';
    return types.length === 1 && types[0]?.endsWith('PRIVATE KEY')
      ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
      : `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
  }
  const keys = blocksOf(decodeBase64(key)).map(({ type }) => type);
  if (keys.length === 0) return 'tls: failed to find any PEM data in key input';
  if (!keys.some((type) => type === 'PRIVATE KEY' || type.endsWith(' PRIVATE KEY')))
    return keys.length === 1 && keys[0] === 'CERTIFICATE'
      ? 'tls: found a certificate rather than a key in the PEM for the private key'
      : `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${keys.join(' ')}]`;
  // A certificate is a sequence, which begins with the byte 0x30.
  return /^M[A-P]/.test(first.content) ? undefined : 'x509: malformed certificate';
}
