import { encodeBase64 } from '../../api/base64.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import {
  authorityOf,
  type Certificate,
  certificatePem,
  certificatesIn,
  DAY_MS,
  expiryProblem,
  fitsKey,
  keyIn,
  keyPem,
  newKeyId,
  requestIn,
} from '../../os/node/certificates.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { print, read, wordsOf, write } from '../../os/shell/tools/io.ts';
import { amountOf, announceIgnored } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import { describe, spaced } from './describe.ts';
import { clockOf } from './faketime.ts';

const RANDOM_MAX = 4096;

/** The options that take effect, and after them those that only choose among what is the same without cryptography. */
const OPTIONS =
  wordsOf(`CA CAfile CAkey addext base64 check checkend config copy_extensions dates days enddate ext extfile
  fingerprint hex in issuer key keyout modulus new newkey noout out pubin pubkey pubout req serial signkey startdate subj
  subject text x509 x509toreq
  CAcreateserial algorithm batch extensions genkey name nodes noenc pkeyopt reqexts sha256 sha384 sha512`);

interface Command {
  readonly argv: readonly string[];
  readonly io: Io;
  option(name: string): string | undefined;
  /** Writes to the file of `-out`, or prints. */
  put(text: string): number;
}

const VERBS: Readonly<Record<string, (command: Command) => number>> = {
  genrsa: newKey,
  genpkey: newKey,
  ecparam: newKey,
  req,
  x509,
  verify,
  rsa: publicKey,
  pkey: publicKey,
  rand: ({ argv, io, put }) => put(`${randomText(io, amountOf(argv.at(-1) ?? ''), argv.includes('-hex'))}\n`),
  dgst: ({ argv, io }) => {
    if (!argv.includes('-sha256') || argv.includes('-sign'))
      throw new NotModelled('openssl dgst without -sha256, or with a signature,');
    const file = argv.slice(2).find((word) => !word.startsWith('-'));
    return print(io, [`SHA2-256(${file ?? 'stdin'})= ${sha256Hex(read(io, file))}`]);
  },
  version: ({ io }) => print(io, ['OpenSSL 3.0.19 (a model of it, without cryptography)']),
};

/** Keys, requests and certificates with subjects, issuers, names and dates, and without cryptography. */
export function openssl(argv: readonly string[], io: Io): number {
  const [, verb = ''] = argv;
  const option = (name: string): string | undefined => (argv.includes(name) ? argv[argv.indexOf(name) + 1] : undefined);
  const put = (text: string): number => {
    write(io, option('-out') ?? '/dev/stdout', text);
    return 0;
  };
  if (!Object.hasOwn(VERBS, verb)) throw new NotModelled(`the cryptography of openssl ${verb}`);
  announceIgnored(
    io,
    `openssl ${verb}`,
    argv.filter((word) => /^-[a-z]/i.test(word) && !OPTIONS.includes(word.slice(1))),
  );
  return VERBS[verb]?.({ argv, io, option, put }) ?? 0;
}

const keyIdFor = (io: Io, file = ''): string => newKeyId(`${io.world.hostname} ${io.path(file)}`, io.world.now);

function newKey({ io, option, put }: Command): number {
  return put(keyPem(keyIdFor(io, option('-out')), 'PRIVATE KEY'));
}

function publicKey({ argv, io, option, put }: Command): number {
  const id = keyIn(read(io, option('-in')), 'KEY');
  if (id === undefined) throw new Failure(`Could not read key from ${option('-in') ?? '<stdin>'}`);
  if (argv.includes('-modulus')) return print(io, [`Modulus=${sha256Hex(id).toUpperCase()}`]);
  if (argv.includes('-check')) return print(io, ['RSA key ok']);
  return put(keyPem(id, argv.includes('-pubout') || argv.includes('-pubin') ? 'PUBLIC KEY' : 'PRIVATE KEY'));
}

function keyAt(io: Io, file: string): string {
  const id = keyIn(read(io, file));
  if (id === undefined) throw new Failure(`Could not read private key from ${file}`);
  return id;
}

/** The names that options and the file of `-config` or `-extfile` add. */
function namesOf({ argv, io, option }: Command): { names: string[]; config: string } {
  const file = option('-config') ?? option('-extfile');
  const config = file === undefined ? '' : read(io, file);
  return { names: alternativeNames([...argv, ...config.split('\n')]).flatMap((name) => name.split(/\s*,\s*/)), config };
}

function validity({ io, option }: Command): Pick<Certificate, 'from' | 'until'> {
  const days = Number(option('-days') ?? 30);
  if (!Number.isInteger(days) || Math.abs(days) > 365_000)
    throw new Failure(`Can't parse "${option('-days')}" as a number of days`);
  const from = Math.floor(clockOf(io) / 1000) * 1000;
  return { from, until: from + days * DAY_MS };
}

function req(command: Command): number {
  const { argv, io, option, put } = command;
  const keyFile = option('-key');
  const newKeyFile = option('-keyout');
  const isNew =
    ['-new', '-newkey', '-subj', '-keyout'].some((name) => argv.includes(name)) ||
    (argv.includes('-x509') && !option('-in'));
  const given = isNew ? undefined : requestAt(command);
  if (given && !argv.includes('-x509')) return show(command, given, 'CERTIFICATE REQUEST');
  const { names, config } = namesOf(command);
  const configured = [...config.matchAll(/^\s*(C|ST|L|O|OU|CN)\s*=\s*(.*\S)/gm)].map(
    ([, name, value]) => `${name}=${value}`,
  );
  const subject = given?.subject ?? (option('-subj')?.split('/').filter(Boolean) ?? configured).join();
  if (!/^\w+=/.test(subject)) throw new Failure('no subject was found; name one as in -subj "/CN=name/O=group".');
  const key = keyFile === undefined ? keyIdFor(io, newKeyFile) : keyAt(io, keyFile);
  if (newKeyFile !== undefined) write(io, newKeyFile, keyPem(key, 'PRIVATE KEY'));
  if (!argv.includes('-x509')) return put(certificatePem({ subject, names, key }, 'CERTIFICATE REQUEST'));
  return put(
    certificatePem({
      subject,
      names,
      key,
      ...validity(command),
      ...signature(command, subject, key),
      isAuthority: !option('-CA'),
    }),
  );
}

function requestAt({ io, option }: Command): Certificate {
  const request = requestIn(read(io, option('-in')));
  if (request === undefined)
    throw new Failure(
      `Unable to load X509 request from ${option('-in') ?? '<stdin>'}; only this model's own can be read`,
    );
  return request;
}

function certificateAt(io: Io, file: string | undefined): Certificate {
  const [certificate] = certificatesIn(read(io, file));
  if (certificate === undefined)
    throw new Failure(`Could not read certificate from ${file ?? '<stdin>'}; only this model's own can be read`);
  return certificate;
}

/** By the authority of `-CA`, or else by the certificate's own key. */
function signature({ io, option }: Command, subject: string, key: string): Pick<Certificate, 'issuer' | 'signedBy'> {
  const file = option('-CA');
  if (file === undefined) return { issuer: subject, signedBy: key || 'itself' };
  const ca = certificateAt(io, file);
  if (!fitsKey(ca, keyAt(io, option('-CAkey') ?? file)))
    throw new Failure('CA certificate and CA private key do not match');
  return { issuer: ca.subject, signedBy: ca.key ?? 'unknown' };
}

function x509(command: Command): number {
  const { argv, io, option, put } = command;
  const ownKey = option('-signkey') ?? option('-key');
  const isRequest = argv.includes('-req');
  const given = isRequest ? requestAt(command) : certificateAt(io, option('-in'));
  if (argv.includes('-x509toreq'))
    return put(certificatePem({ subject: given.subject, names: given.names, key: given.key }, 'CERTIFICATE REQUEST'));
  if (!option('-CA') && !ownKey) {
    if (isRequest) throw new Failure('We need a private key to sign with, use -key or -CAkey or -CA with private key');
    return show(command, given, 'CERTIFICATE');
  }
  const { subject, usages } = given;
  const key = ownKey ? keyAt(io, ownKey) : (given.key ?? '');
  // The extensions of a request count only if they are asked for.
  const kept = !isRequest || option('-copy_extensions')?.startsWith('copy') ? given.names : [];
  const { names, config } = namesOf(command);
  const isAuthority = /CA:\s*true/i.test(config) || (!isRequest && given.isAuthority);
  const signed = {
    subject,
    usages,
    key,
    isAuthority,
    names: [...kept, ...names],
    ...validity(command),
    ...signature(command, subject, key),
  };
  if (isRequest) io.err(`Certificate request self-signature ok\nsubject=${spaced(subject)}`);
  return put(certificatePem(signed));
}

function show({ argv, io, option, put }: Command, certificate: Certificate, kind: string): number {
  const isRequest = kind !== 'CERTIFICATE';
  const text = describe(certificate, argv, isRequest);
  const seconds = option('-checkend');
  if (seconds !== undefined) {
    const expires = certificate.until < clockOf(io) + Number(seconds) * 1000;
    return put(`${text}Certificate will ${expires ? '' : 'not '}expire\n`) || Number(expires);
  }
  const { subject, names, key } = certificate;
  return put(
    text + (argv.includes('-noout') ? '' : certificatePem(isRequest ? { subject, names, key } : certificate, kind)),
  );
}

function verify({ argv, io, option }: Command): number {
  const authorities = option('-CAfile');
  const trusted = authorities === undefined ? [] : certificatesIn(read(io, authorities));
  const files = argv.slice(2).filter((word, at) => !word.startsWith('-') && argv[at + 1] !== '-CAfile');
  let status = 0;
  for (const file of files) {
    const certificate = certificateAt(io, file);
    const isOwn = certificate.signedBy === certificate.key;
    const unknown = isOwn
      ? '18 at 0 depth lookup: self-signed certificate'
      : '20 at 0 depth lookup: unable to get local issuer certificate';
    const late =
      clockOf(io) < certificate.from
        ? '9 at 0 depth lookup: certificate is not yet valid'
        : '10 at 0 depth lookup: certificate has expired';
    const problem = authorityOf(certificate, trusted) ? expiryProblem(certificate, clockOf(io)) && late : unknown;
    if (problem) io.err(`${spaced(certificate.subject)}\nerror ${problem}\nerror ${file}: verification failed`);
    else print(io, [`${file}: OK`]);
    if (problem) status = 2;
  }
  return status;
}

/** `DNS:a` for each name in `-addext subjectAltName=DNS:a` or in a configuration's line `DNS.1 = a`. */
function alternativeNames(lines: readonly string[]): string[] {
  return lines.flatMap((line) => {
    const [, kind, value] = /^\s*(subjectAltName|DNS|IP|email|URI)(?:\.\d+)?\s*=\s*([^@\s].*)/.exec(line) ?? [];
    if (value === undefined) return [];
    return kind === 'subjectAltName' ? value : `${kind}:${value}`;
  });
}

function randomText(io: Io, length: number, isHex: boolean): string {
  if (length > RANDOM_MAX) throw new NotModelled(`drawing more than ${RANDOM_MAX} random bytes`);
  const bytes = Array.from({ length }, () => Math.floor(io.world.random() * (isHex ? 256 : 128)));
  return isHex
    ? bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')
    : encodeBase64(String.fromCharCode(...bytes));
}
