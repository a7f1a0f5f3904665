/** The passwords, tokens and keys that commands, URLs and clients' configuration files log in with. */
import type { Private } from '../../model/runs/sharing.ts';
import { decodeBase64 } from '../../model/text/base64.ts';
import { type ShellValues, unquoted } from './shell-values.ts';
import { type Site, type Text, textAt, whole } from './texts.ts';
import { unescaped } from './values.ts';
import { groupsIn, linesOf, WORD, type Written } from './written.ts';

interface Option {
  /** Its first group is the name of the login. */
  readonly program: RegExp;
  /** Its first group is the word with the value. */
  readonly option: RegExp;
  readonly prefix?: RegExp | undefined;
}

/** In `kubectl patch deployment mongo -p …`, mongo is no program. */
const NO_ARGUMENT = String.raw`(?<!\b(?:kubectl|k|helm) (?:(?!-- )[^;|&'"])*)`;

const option = (programs: string, before: string, prefix?: RegExp): Option => ({
  program: new RegExp(String.raw`(?<![\w-])(?=(${programs})["']?[\s,])${NO_ARGUMENT}`),
  option: new RegExp(String.raw`(?<![\w-])(?:${before})(?!-)(${WORD})`, 'dg'),
  prefix,
});

const ANY = '[a-z][\\w-]*';
const AFTER_USER = /^[^:]*:/;

/** Sources: the manuals of these programs. */
const OPTIONS: readonly Option[] = [
  option('mysql\\w*|mariadb[\\w-]*', '-p|--password='),
  option('(?!mysql|mariadb|psql|pg_)[a-z][\\w-]*', '--(?:(?:http|proxy|ftp)-)?password[= ] *'),
  option(ANY, '--(?:token|kube-token|oauth2-bearer|certificate-key)[= ] *'),
  option(ANY, '(?:PGPASSWORD|MYSQL_PWD|REDISCLI_AUTH|SSHPASS)='),
  option('(?:docker|podman|nerdctl|oras|skopeo|crane|helm registry) login|mongo\\w*|sshpass', '-p[= ]? *'),
  option('redis-cli|valkey-cli', '(?:-a|--pass|AUTH|auth) +'),
  option('curl', '-[a-zA-Z]*[uU] *|--(?:proxy-)?user[= ] *', AFTER_USER),
  option('etcdctl|crictl|ctr|skopeo', '--(?:user|creds)[= ] *', AFTER_USER),
  option('htpasswd', String.raw`-\w*b\w* +(?:${WORD} +)+(?=${WORD} *(?:$|[|>;&)]))`),
  option('openssl', '-pass(?:in|out|word)? +', /^pass:/),
  option('openssl', String.raw`passwd +(?:-salt +\S+ +|-\w+ +)*`),
  option('kubectl', String.raw`config set +users\.\S+\.(?:token|password) +`),
  option('kubectl', '--(?:auth-provider-arg|exec-env)[= ] *', /^[^=]*=/),
];

/** Their first groups are values as they stand. */
const ANYWHERE: readonly (readonly [string, RegExp])[] = [
  ['URL', /:\/\/[^\s:/@'"]*:(?!\d*[',])([^\s/"]+)@[\w[$]/dg],
  ['URL', /:\/\/[^\s'"]*[?&](?:password|(?:access_|private_)?token)=([^\s&'"]+)/dg],
  ['URL', /https:\/\/([\w-]{20,})@/dg],
  ['Authorization', /Authorization["']?: *["']?(?:Bearer|Basic|token) +([^\s'"]+)/dgi],
  ['SQL', /\b(?:(?:USER|ROLE)\b.*\bPASSWORD|IDENTIFIED (?:WITH \w+ )?BY) +\\?'([^'\n]*[^'\\\n])\\?'/dgi],
  ['psql', /\bpsql\b.*[\s"']password=([^\s'"]+)/dg],
  ['PRIVATE KEY', /(-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----(?:[^-]|-(?!-))+-----END [A-Z ]*-----)/dg],
  [
    '.npmrc',
    /(?:(?:^|[:'"]|\bset )_(?:authToken|auth|password) *=|:_authToken |\bnpmAuthToken:) *("(?:\\.|[^"\\\n])*"|[^\s'"]+)/dgm,
  ],
];

/** Files that are known by what they contain, and their fields that prove who somebody is. */
const CONFIGURATIONS: readonly (readonly [string, RegExp, RegExp])[] = [
  [
    'kubeconfig',
    /^[\s-]*"?users"?:[\s\S]*?\buser"?:/m,
    /(?<![\w-])"?(?:token|password|client-secret|(?:id|refresh|access)-token)"?: *("(?:\\.|[^"\\\n])*"|'[^'\n]*'|[^\s"',{}|>]+)/dg,
  ],
  ['docker login', /"auths"\s*:/, /"(?:auth|password|identitytoken)"\s*:\s*"([^"]+)"/dg],
];

export function writtenLogins(text: Text, shell: ShellValues): Written[] {
  const all = whole(text);
  const isHeader = text.fields[0]?.keys.at(-1)?.toLowerCase() === 'authorization';
  const literals = [
    ...ANYWHERE,
    ...(isHeader ? [['Authorization', / (\S+)$/dg] as const] : []),
    ...CONFIGURATIONS.flatMap(([name, sign, field]) => (sign.test(text.text) ? [[name, field] as const] : [])),
  ];
  return [
    ...literals.flatMap(([name, pattern]) => groupsIn(all, pattern).flatMap((site) => literal(name, site, shell))),
    ...linesOf(text).flatMap((line) => inCommand(line, shell)),
    ...pastedAnswers(text),
  ];
}

/** The line that answers `Password:`, after the one with the user's name if no option has given that. */
const AFTER_LOGIN =
  /docker login(?![^\n]* -(?:p|-password))(?:[^\n]* -(?:u|-username)[^\n]*|[^\n]*\n\S+)\n(?!docker |kubectl )(.+)$/dgm;

/** A password that is pasted together with its command is there before the prompt that would give it away. */
const pastedAnswers = (text: Text): Written[] =>
  text.fields.flatMap(({ start }, at) =>
    groupsIn({ of: text, start, end: text.fields[at + 1]?.start ?? text.text.length }, AFTER_LOGIN).map(
      (within): Written => ({ of: { is: 'login', name: 'docker login' }, value: textAt(within), within }),
    ),
  );

function literal(name: string, within: Site, shell: ShellValues): Written[] {
  const of: Private = { is: 'login', name };
  const raw = textAt(within);
  const value = /^(["']).*\1$/.test(raw) ? unquoted(raw) : raw.replaceAll(`'\\''`, "'");
  if (/^\$[({A-Z_]|^\{\{/.test(value)) return shell.ofWord(of, within).filter((one) => one.value !== value);
  // Basic authentication, which Docker uses too.
  const password = /^[A-Za-z\d+/]+=*$/.test(value) ? /^[\w.@-]+:([ -~]+)$/.exec(decodeBase64(value))?.[1] : undefined;
  return [{ of, value: password ?? (name === 'URL' ? unescaped(value) : value), within }];
}

function inCommand(line: Site, shell: ShellValues): Written[] {
  const text = textAt(line);
  const given = OPTIONS.flatMap(({ program, option, prefix }) => {
    const found = program.exec(text);
    if (found === null) return [];
    const { 1: name = '', index } = found;
    // A variable may be set before its program is named, and an option only after it.
    const rest = program.source.includes(ANY) ? line : { ...line, start: line.start + index };
    return groupsIn(rest, option).flatMap((word) => shell.ofWord({ is: 'login', name }, word, prefix));
  });
  const piped = /(\w+)[^|]*(?:--password-stdin|(?<=htpasswd) -\w*i)/.exec(text)?.[1];
  return piped === undefined ? given : [...given, ...shell.printedBy({ is: 'login', name: piped }, line)];
}
