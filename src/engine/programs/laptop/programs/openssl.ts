import { pem, subjectIn } from '../credentials.ts';
import { absolute } from '../paths.ts';
import { type Invocation, type Run, readFile, writeFile } from '../program.ts';

const KEY = pem('PRIVATE KEY', 'This is a model, and no key.');

/** Enough of openssl to make a user: keys, requests and certificates that hold a subject and no cryptography. */
export function* openssl(invocation: Invocation): Run {
  const { argv } = invocation;
  const [, verb = ''] = argv;
  const option = (name: string): string | undefined => (argv.includes(name) ? argv[argv.indexOf(name) + 1] : undefined);
  const fail = (why: string): number => {
    invocation.err(`${why}\n`);
    return 1;
  };
  function* put(file: string | undefined, text: string): Run {
    if (file === undefined) invocation.out(text);
    else if (!(yield* writeFile(absolute(invocation, file), text))) return fail(`Can't open "${file}" for writing`);
    return 0;
  }
  if (verb === 'genrsa' || verb === 'genpkey') return yield* put(option('-out'), KEY);
  if (verb !== 'req' && verb !== 'x509')
    return fail(
      'openssl: there is no cryptography here; genrsa, req and x509 make stand-ins that only name a subject.',
    );
  const file = option('-in') ?? option('-key');
  const text = file === undefined ? (invocation.input ?? '') : yield* readFile(absolute(invocation, file));
  if (text === undefined) return fail(`Could not open file or uri for loading from ${file}`);
  const [named = '', ...inherited] = subjectIn(text).split('\n');
  const subject = option('-subj')?.split('/').filter(Boolean).join() ?? named;
  if (!/^\w+=/.test(subject)) return fail('openssl: no subject was found; name one as in -subj "/CN=name/O=group".');
  const spaced = subject.replaceAll('=', ' = ').replaceAll(',', ', ');
  if (argv.includes('-subject')) return yield* put(undefined, `subject=${spaced}\n`);
  if (argv.includes('-text') || argv.includes('-noout'))
    return yield* put(undefined, `Subject: ${spaced}\nCertificates in this model hold a subject and nothing else.\n`);
  if (argv.includes('-keyout') && (yield* put(option('-keyout'), KEY)) !== 0) return 1;
  const isRequest = verb === 'req' && !argv.includes('-x509');
  const configFile = option('-config') ?? option('-extfile');
  const config = configFile === undefined ? '' : ((yield* readFile(absolute(invocation, configFile))) ?? '');
  const content = [subject, ...inherited, ...alternativeNames([...argv, ...config.split('\n')])].join('\n');
  return yield* put(option('-out'), pem(isRequest ? 'CERTIFICATE REQUEST' : 'CERTIFICATE', content));
}

/** `DNS:a` for each name in `-addext subjectAltName=DNS:a` or in a configuration's line `DNS.1 = a`. */
function alternativeNames(lines: readonly string[]): string[] {
  return lines.flatMap((line) => {
    const [, kind, value] = /^\s*(subjectAltName|DNS|IP|email|URI)(?:\.\d+)?\s*=\s*([^@\s].*)/.exec(line) ?? [];
    if (value === undefined) return [];
    return kind === 'subjectAltName' ? value : `${kind}:${value}`;
  });
}
