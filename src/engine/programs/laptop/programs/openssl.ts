import { encodeBase64 } from '../../../api/base64.ts';
import { NotModelled } from '../../shell/assumptions.ts';
import { Failure } from '../../shell/failure.ts';
import { print, read, write } from '../../shell/tools/io.ts';
import { amountOf, readOptions } from '../../shell/tools/options.ts';
import type { Io } from '../../shell/world.ts';
import { pem, subjectIn } from '../credentials.ts';

const NO_KEY = 'This is a model, and no key.';
const KEY = pem('PRIVATE KEY', NO_KEY);
const RANDOM_MAX = 4096;

/** Enough of openssl to make a user: keys, requests and certificates that hold a subject and no cryptography. */
export function openssl(argv: readonly string[], io: Io): number {
  const [, verb = ''] = argv;
  const option = (name: string): string | undefined => (argv.includes(name) ? argv[argv.indexOf(name) + 1] : undefined);
  const put = (text: string, file = option('-out') ?? '/dev/stdout'): number => {
    write(io, file, text);
    return 0;
  };
  if (verb === 'genrsa' || verb === 'genpkey') return put(KEY);
  if (verb === 'rand') return put(`${randomText(io, amountOf(argv.at(-1) ?? ''), argv.includes('-hex'))}\n`);
  if (verb !== 'req' && verb !== 'x509') throw new NotModelled(`the cryptography of openssl ${verb}`);
  const text = read(io, option('-in') ?? option('-key'));
  const [named = '', ...inherited] = subjectIn(text).split('\n');
  const subject = option('-subj')?.split('/').filter(Boolean).join() ?? named;
  if (!/^\w+=/.test(subject)) throw new Failure('no subject was found; name one as in -subj "/CN=name/O=group".');
  const spaced = subject.replaceAll('=', ' = ').replaceAll(',', ', ');
  if (argv.includes('-subject')) return print(io, [`subject=${spaced}`]);
  if (argv.includes('-text') || argv.includes('-noout'))
    return print(io, [`Subject: ${spaced}`, 'Certificates in this model hold a subject and nothing else.']);
  if (argv.includes('-keyout')) put(KEY, option('-keyout'));
  const configFile = option('-config') ?? option('-extfile');
  const config = configFile === undefined ? '' : read(io, configFile);
  const content = [subject, ...inherited, ...alternativeNames([...argv, ...config.split('\n')])].join('\n');
  return put(pem(verb === 'req' && !argv.includes('-x509') ? 'CERTIFICATE REQUEST' : 'CERTIFICATE', content));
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

/** Makes the two files of a key pair, which people put into Secrets. They hold no key. */
export function sshKeygen(argv: readonly string[], io: Io): number {
  const { value, has } = readOptions(argv, 'b t f N C m');
  const type = value('t') ?? 'ed25519';
  const file = value('f') ?? `${io.get('HOME')}/.ssh/id_${type}`;
  if (!has('f')) io.world.makeDirectory(io.path(`${file}/..`));
  write(io, file, pem('OPENSSH PRIVATE KEY', NO_KEY));
  io.world.change(io.path(file), { mode: 0o600 });
  write(
    io,
    `${file}.pub`,
    `ssh-${type} ${encodeBase64(NO_KEY)} ${value('C') ?? `${io.get('USER') ?? 'root'}@${io.world.hostname}`}\n`,
  );
  const said = [
    `Generating public/private ${type} key pair.`,
    `Your identification has been saved in ${file}`,
    `Your public key has been saved in ${file}.pub`,
  ];
  return print(io, has('q') ? [] : said);
}
