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
import { NotModelled, OWN_PREFIX, warn } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { print, read, write } from '../../os/shell/tools/io.ts';
import { announceIgnored } from '../../os/shell/tools/options.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { Arguments } from './arguments.ts';
import { type Command, inputsOf, type Verbs } from './command.ts';
import { describe, spaced } from './describe.ts';
import { ENCODINGS } from './encodings.ts';
import { clockOf } from './faketime.ts';
import { subjectOf } from './subject.ts';

const DIGESTS = ['-sha256', '-sha384', '-sha512'];

const TAKES_ONE_OPERAND = /^(genrsa|rand)$/;
const TAKES_MANY_OPERANDS = /^(dgst|md5|sha\d+|passwd|verify)$/;

/** What a reader can do instead. */
const ADVICE: Readonly<Record<string, string>> = {
  s_client: 'curl -vk https://HOST prints the subject of the certificate, and openssl x509 -text reads its file',
  pkcs12: 'use the PEM files of the certificate and its key',
  ca: 'sign the request with openssl x509 -req -CA ca.crt -CAkey ca.key',
};

const VERBS: Verbs = {
  ...ENCODINGS,
  genrsa: newKey,
  genpkey: newKey,
  ecparam: (command) => {
    if (!command.args.has('-genkey')) throw new NotModelled('openssl ecparam without -genkey');
    command.args.accept('-name', '-noout');
    return newKey(command);
  },
  req,
  x509,
  verify,
  rsa: publicKey,
  pkey: publicKey,
  ec: publicKey,
  pkcs8: (command) => {
    command.args.accept('-topk8', '-nocrypt');
    return publicKey(command);
  },
  version: ({ io }) => print(io, ['OpenSSL 3.0.19 (a model of it, without cryptography)']),
};

/** Keys, requests and certificates with subjects, issuers, names and dates, and without cryptography. */
export function* openssl(argv: readonly string[], io: Io): Run {
  const [, typed = 'help', ...words] = argv;
  const verb = typed.replace(/^--?(?=version$|help$)/, '');
  if (!Object.hasOwn(VERBS, verb)) {
    const advice = Object.hasOwn(ADVICE, verb)
      ? ADVICE[verb]
      : `this model has only ${Object.keys(VERBS).sort().join(', ')}`;
    if (io.world.assume) throw new NotModelled(`the cryptography of openssl ${verb}`);
    io.err(`${OWN_PREFIX}openssl ${verb} is not modelled; ${advice}.`);
    return 1;
  }
  const args = new Arguments(verb, words);
  for (const option of ['-inform', '-outform', '-keyform'])
    if (args.options.every(([name, value]) => name !== option || /^pem$/i.test(value))) args.accept(option);
  const surplus = TAKES_MANY_OPERANDS.test(verb) ? undefined : args.operands[Number(TAKES_ONE_OPERAND.test(verb))];
  if (surplus !== undefined) throw new Failure(`${verb}: Extra arguments given: "${surplus}"`);
  const put = (text: string): number => {
    write(io, args.value('-out') ?? '/dev/stdout', text);
    return 0;
  };
  const work = VERBS[verb]?.({ args, io, put }) ?? 0;
  const code = typeof work === 'number' ? work : yield* work;
  announceIgnored(io, `openssl ${verb}`, args.unused());
  return code;
}

const keyIdFor = (io: Io, file = ''): string => newKeyId(`${io.world.hostname} ${io.path(file)}`, io.world.now);

function newKey({ args, io, put }: Command): number {
  const [bits = '2048'] = args.operands;
  if (!/^\d+$/.test(bits)) throw new Failure(`Can't parse "${bits}" as a number`);
  args.accept('-algorithm', '-pkeyopt', '-traditional', '-quiet');
  return put(keyPem(keyIdFor(io, args.value('-out')), 'PRIVATE KEY'));
}

function publicKey({ args, io, put }: Command): number {
  const id = keyIn(read(io, args.value('-in')), 'KEY');
  if (id === undefined) throw new Failure(`Could not read key from ${args.value('-in') ?? '<stdin>'}`);
  const modulus = args.has('-modulus') ? `Modulus=${sha256Hex(id).toUpperCase()}\n` : '';
  const verdict = args.has('-check') ? 'RSA key ok\n' : '';
  const kind = args.has('-pubout', '-pubin') ? 'PUBLIC KEY' : 'PRIVATE KEY';
  return put(modulus + verdict + (args.has('-noout') ? '' : keyPem(id, kind)));
}

function keyAt(io: Io, file: string): string {
  const id = keyIn(read(io, file));
  if (id === undefined) throw new Failure(`Could not read private key from ${file}`);
  return id;
}

interface Extensions extends Pick<Certificate, 'names'> {
  /** Undefined if they do not restrict it. */
  readonly usages: readonly string[] | undefined;
  readonly isAuthority: boolean | undefined;
  /** The whole file of `-config` or `-extfile`. */
  readonly config: string;
}

/** What `-addext` and the configuration say. `sectionOption` may name the section that counts. */
function extensionsOf({ args, io }: Command, sectionOption: string): Extensions {
  const file = args.value('-config') ?? args.value('-extfile');
  const config = file === undefined ? '' : read(io, file);
  const section = file && args.value(sectionOption);
  const extensions = section ? extensionsIn(config, section) : config;
  const added = args.values('-addext');
  for (const line of [...added, ...(extensions.match(IGNORED_EXTENSIONS) ?? [])])
    if (alternativeNames([line]).length === 0 && !FOLLOWED_EXTENSIONS.test(line))
      warn(io, `the extension ${line}`, 'it has no effect');
  const lines = [...added, ...extensions.split('\n')];
  const names = alternativeNames(lines).flatMap((name) => name.split(/\s*,\s*/));
  const setting = (name: string): string | undefined => lines.find((line) => line.trimStart().startsWith(name));
  const usages = ['server', 'client'].filter((usage) => setting('extendedKeyUsage')?.includes(`${usage}Auth`));
  const constraints = setting('basicConstraints');
  return {
    names,
    config,
    usages: usages.length > 0 ? usages : undefined,
    isAuthority: constraints === undefined ? undefined : /CA:\s*true/i.test(constraints),
  };
}

const FOLLOWED_EXTENSIONS = /^(basicConstraints|extendedKeyUsage.*(server|client)Auth)/;

/** The lines of a configuration that would restrict a real certificate. */
const IGNORED_EXTENSIONS =
  /(?<=^[ \t]*)(keyUsage|extendedKeyUsage|nameConstraints|certificatePolicies|crlDistributionPoints)\s*=.*/gm;

/** One section of a configuration, with those that it refers to, as in `subjectAltName = @alt_names`. */
function extensionsIn(config: string, section: string): string {
  const sections = config.split(/^[ \t]*\[/m).slice(1);
  const named = (name: string): string => sections.filter((text) => text.split(']')[0]?.trim() === name).join('\n');
  const own = named(section);
  if (own === '') throw new Failure(`Error checking extension section ${section}`);
  return [own, ...(own.match(/(?<=@)[\w.-]+/g) ?? []).map(named)].join('\n');
}

function validity({ args, io }: Command): Pick<Certificate, 'from' | 'until'> {
  const days = Number(args.value('-days') ?? 30);
  if (!Number.isInteger(days) || Math.abs(days) > 365_000)
    throw new Failure(`Can't parse "${args.value('-days')}" as a number of days`);
  const from = Math.floor(clockOf(io) / 1000) * 1000;
  return { from, until: from + days * DAY_MS };
}

function* req(command: Command): Run<number> {
  const { args, io, put } = command;
  args.accept('-batch', '-nodes', '-noenc', '-pkeyopt', '-utf8');
  const newKeyFile = args.value('-keyout');
  const isNew = args.has('-new', '-newkey', '-subj', '-keyout') || (args.has('-x509') && !args.value('-in'));
  const given = isNew ? undefined : requestAt(command);
  if (given && args.has('-verify')) io.err('Certificate request self-signature verify OK');
  if (given && !args.has('-x509')) return show(command, given, 'CERTIFICATE REQUEST');
  args.accept(...DIGESTS);
  const keyFile = args.value('-key');
  const { names, config, usages, isAuthority } = extensionsOf(command, args.has('-x509') ? '-extensions' : '-reqexts');
  const key = keyFile === undefined ? keyIdFor(io, newKeyFile) : keyAt(io, keyFile);
  const subject = given?.subject ?? (yield* subjectOf(command, config));
  if (newKeyFile !== undefined) write(io, newKeyFile, keyPem(key, 'PRIVATE KEY'));
  if (!args.has('-x509') && usages) warn(io, 'extendedKeyUsage in a request', 'it has no effect');
  if (!args.has('-x509')) return put(certificatePem({ subject, names, key }, 'CERTIFICATE REQUEST'));
  return put(
    certificatePem({
      subject,
      names,
      key,
      usages,
      ...validity(command),
      ...signature(command, subject, key),
      isAuthority: (args.has('-addext', '-extensions') ? isAuthority : undefined) ?? !args.value('-CA'),
    }),
  );
}

function requestAt({ args, io }: Command): Certificate {
  const request = requestIn(read(io, args.value('-in')));
  if (request === undefined)
    throw new Failure(
      `Unable to load X509 request from ${args.value('-in') ?? '<stdin>'}; only this model's own can be read`,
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
function signature({ args, io }: Command, subject: string, key: string): Pick<Certificate, 'issuer' | 'signedBy'> {
  const file = args.value('-CA');
  if (file === undefined) return { issuer: subject, signedBy: key || 'itself' };
  args.accept('-CAcreateserial');
  const ca = certificateAt(io, file);
  if (!fitsKey(ca, keyAt(io, args.value('-CAkey') ?? file)))
    throw new Failure('CA certificate and CA private key do not match');
  return { issuer: ca.subject, signedBy: ca.key ?? 'unknown' };
}

function x509(command: Command): number {
  const { args, io, put } = command;
  const ownKey = args.value('-signkey') ?? args.value('-key');
  const isRequest = args.has('-req');
  const given = isRequest ? requestAt(command) : certificateAt(io, args.value('-in'));
  if (args.has('-x509toreq'))
    return put(certificatePem({ subject: given.subject, names: given.names, key: given.key }, 'CERTIFICATE REQUEST'));
  if (!args.value('-CA') && !ownKey) {
    if (isRequest) throw new Failure('We need a private key to sign with, use -key or -CAkey or -CA with private key');
    return show(command, given, 'CERTIFICATE');
  }
  const { subject } = given;
  const key = ownKey ? keyAt(io, ownKey) : (given.key ?? '');
  // The extensions of a request count only if they are asked for.
  const kept = !isRequest || args.value('-copy_extensions')?.startsWith('copy') ? given.names : [];
  args.accept(...DIGESTS);
  const {
    names,
    usages = given.usages,
    isAuthority = !isRequest && given.isAuthority,
  } = extensionsOf(command, '-extensions');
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

function show({ args, io, put }: Command, certificate: Certificate, kind: string): number {
  const isRequest = kind !== 'CERTIFICATE';
  const text = describe(certificate, args, isRequest);
  const omitsPem = args.has('-noout');
  const seconds = args.value('-checkend');
  if (seconds !== undefined) {
    if (!/^-?\d+$/.test(seconds)) throw new Failure(`Can't parse "${seconds}" as a number`);
    const expires = certificate.until < clockOf(io) + Number(seconds) * 1000;
    return put(`${text}Certificate will ${expires ? '' : 'not '}expire\n`) || Number(expires);
  }
  const { subject, names, key } = certificate;
  return put(text + (omitsPem ? '' : certificatePem(isRequest ? { subject, names, key } : certificate, kind)));
}

function verify({ args, io }: Command): number {
  const authorities = args.value('-CAfile');
  const trusted = authorities === undefined ? [] : certificatesIn(read(io, authorities));
  let status = 0;
  for (const input of inputsOf(args)) {
    const certificate = certificateAt(io, input);
    const file = input ?? 'stdin';
    const isOwn = certificate.signedBy === certificate.key;
    /** @translate nothing */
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
