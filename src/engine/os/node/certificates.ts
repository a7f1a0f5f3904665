/**
 * Certificates and keys without cryptography. A PEM block holds a subject and then one field on each line. A key has an
 * id, and a certificate names the ids of its own key and of the key that signed it.
 */
import { decodeBase64 } from '../../api/base64.ts';
import { isIP } from '../../api/ip.ts';
import { toRFC3339 } from '../../api/time.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import { NO_KEY, pem } from './credentials.ts';

export interface Certificate {
  /** `O=ops,CN=dev`. */
  readonly subject: string;
  /** `DNS:a` or `IP:10.0.0.1`. */
  readonly names: readonly string[];
  readonly issuer: string;
  /** Absent if nobody knows the key, so that any key fits. */
  readonly key?: string;
  /** Absent if the cluster itself has issued it, with whichever authority it has. */
  readonly signedBy?: string;
  readonly from: number;
  readonly until: number;
  /** `server` and `client`; none means both. */
  readonly usages: readonly string[];
  readonly isAuthority: boolean;
}

export const DAY_MS = 86_400_000;
export const YEAR_MS = 365 * DAY_MS;
/** When a cluster that was there from the beginning got its certificates. */
export const SET_UP_AT = -600_000;
export const CLUSTER_CA = 'CN=kubernetes';
/** The id of the key of that cluster's authority. */
export const FIRST_CA_KEY = 'ca';

export const keyPem = (id: string, kind = 'RSA PRIVATE KEY'): string => pem(kind, `${NO_KEY}\nkey:${id}`);

/** Another id for every file and moment. */
export const newKeyId = (path: string, now: number): string => sha256Hex(`${path} ${now}`).slice(0, 16);

export function certificatePem(certificate: Partial<Certificate>, kind = 'CERTIFICATE'): string {
  const { subject, names = [], issuer, key, signedBy, from, until, usages, isAuthority } = certificate;
  const fields = { issuer, key, signedBy, from, until, usages: usages?.join(' '), authority: isAuthority || undefined };
  const lines = Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}:${encodeURIComponent(value)}`,
  );
  return pem(kind, [subject, names.join(), ...lines].join('\n'));
}

/** The contents of a text's PEM blocks whose kind ends like this. */
function blocksIn(text: string, kind: string): string[] {
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z ]+)-----([\w+/=\s]*)-----END \1-----/g)];
  return blocks
    .filter(([, name]) => name?.endsWith(kind))
    .map(([, , content = '']) => decodeBase64(content.replace(/\s/g, '')).replace(/^0/, ''));
}

function fieldOf(content: string, name: string): string | undefined {
  const value = new RegExp(`^${name}:(.*)`, 'm').exec(content)?.[1];
  try {
    return value && decodeURIComponent(value);
  } catch {
    return undefined;
  }
}

const parsed = new Map<string, Certificate[]>();
const PARSED_MAX = 200;

/** The certificates in a file. The API server reads the same few for every request. */
export function certificatesIn(text = ''): readonly Certificate[] {
  if (parsed.size >= PARSED_MAX) parsed.clear();
  const found = parsed.get(text) ?? blocksIn(text, 'CERTIFICATE').flatMap(certificateOf);
  parsed.set(text, found);
  return found;
}

export const requestIn = (text: string): Certificate | undefined =>
  blocksIn(text, 'CERTIFICATE REQUEST').flatMap(certificateOf)[0];

function certificateOf(content: string): Certificate[] {
  const [subject = '', ...lines] = content.split('\n');
  if (!/^\w+=/.test(subject)) return [];
  const field = (name: string): string | undefined => fieldOf(content, name);
  const time = (name: string, usual: number): number => {
    const value = Number(field(name));
    return Math.abs(value) < 7000 * YEAR_MS ? value : usual;
  };
  // The laptop's kubeconfig names the cluster's authority by its subject alone.
  const isFirstCa = content === CLUSTER_CA;
  return [
    {
      subject,
      names: lines.flatMap((line) => (/^(DNS|IP|email|URI):/.test(line) ? line.split(/\s*,\s*/) : [])),
      issuer: field('issuer') ?? CLUSTER_CA,
      key: isFirstCa ? FIRST_CA_KEY : field('key'),
      signedBy: field('signedBy'),
      from: time('from', SET_UP_AT),
      until: time('until', SET_UP_AT + (isFirstCa ? 10 : 1) * YEAR_MS),
      usages: field('usages')?.split(' ').filter(Boolean) ?? [],
      isAuthority: isFirstCa || field('authority') !== undefined,
    },
  ];
}

/** The id of the key in a file: empty if it has none, and undefined if there is no key. */
export function keyIn(text: string, kind = 'PRIVATE KEY'): string | undefined {
  const [content] = blocksIn(text, kind);
  return content === undefined ? undefined : (fieldOf(content, 'key') ?? '');
}

export const fitsKey = ({ key }: Certificate, id: string): boolean => !key || id === '' || key === id;

/** Why a certificate and a key cannot be loaded. Source: Go crypto/tls/tls.go (X509KeyPair) */
export function pairProblem(certificate: string, key: string): string | undefined {
  const [first] = certificatesIn(certificate);
  const id = keyIn(key);
  if (first === undefined) return 'tls: failed to find any PEM data in certificate input';
  if (id !== undefined) return fitsKey(first, id) ? undefined : 'tls: private key does not match public key';
  return certificatesIn(key).length > 0
    ? 'tls: found a certificate rather than a key in the PEM for the private key'
    : 'tls: failed to find any PEM data in key input';
}

export function expiryProblem({ from, until }: Certificate, now: number): string | undefined {
  if (now >= from && now <= until) return undefined;
  const when = now < from ? `before ${toRFC3339(from)}` : `after ${toRFC3339(until)}`;
  return `x509: certificate has expired or is not yet valid: current time ${toRFC3339(now)} is ${when}`;
}

/** The trusted certificate that vouches for this one, which may be this one itself. */
export const authorityOf = (one: Certificate, trusted: readonly Certificate[]): Certificate | undefined =>
  trusted.find(({ key, subject, isAuthority }) => {
    if (subject === one.subject && key === one.key) return true;
    return isAuthority && subject === one.issuer && (one.signedBy ?? key) === key;
  });

export interface Check {
  readonly now: number;
  readonly usage: 'server' | 'client';
  /** PEM. */
  readonly trusted: string;
  /** The name or address that the client has connected to. */
  readonly host?: string;
}

/** Why the other side of a connection rejects a certificate. Source: Go crypto/x509/verify.go */
export function verificationProblem(text: string, { now, usage, trusted, host }: Check): string | undefined {
  const [certificate] = certificatesIn(text);
  if (certificate === undefined) return 'x509: malformed certificate';
  const early = expiryProblem(certificate, now) ?? (host ? nameProblem(certificate, host) : undefined);
  if (early !== undefined) return early;
  const authority = authorityOf(certificate, certificatesIn(trusted));
  if (authority === undefined) return 'x509: certificate signed by unknown authority';
  const fits = certificate.usages.length === 0 || certificate.usages.includes(usage);
  return expiryProblem(authority, now) ?? (fits ? undefined : 'x509: certificate specifies an incompatible key usage');
}

export function nameProblem({ names }: Pick<Certificate, 'names'>, host: string): string | undefined {
  const kind = isIP(host) ? 'IP:' : 'DNS:';
  const valid = names.filter((name) => name.startsWith(kind)).map((name) => name.slice(kind.length));
  if (valid.includes(host) || valid.includes(host.replace(/^[^.]+/, '*'))) return undefined;
  if (valid.length > 0) return `x509: certificate is valid for ${valid.join(', ')}, not ${host}`;
  return isIP(host)
    ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
    : `x509: certificate is not valid for any names, but wanted to match ${host}`;
}

export const alternativeName = (host: string): string => `${isIP(host) ? 'IP' : 'DNS'}:${host}`;

/** The hash by which `kubeadm join` recognises an authority. */
export const publicKeyHash = ({ key = '' }: Certificate): string => sha256Hex(keyPem(key, 'PUBLIC KEY'));
