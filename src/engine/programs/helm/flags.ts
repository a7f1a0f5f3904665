import { goRegex, PatternError } from '../../api/regex/go.ts';
import type { Regex } from '../../api/regex/matcher.ts';
import { type Flag, Flags, readFlag, readWords } from '../kubectl/flags.ts';
import { fail } from './failure.ts';

/** In the notation of kubectl/flag-table.ts. Source: `helm COMMAND --help` of Helm 4.2.0 */
const GLOBAL =
  'burst-limit:i color:s colour:s content-cache:s debug help/h kube-apiserver:s kube-as-group:l kube-as-user:s kube-ca-file:s kube-context:s kube-insecure-skip-tls-verify kube-tls-server-name:s kube-token:s kubeconfig:s namespace/n:s qps:s registry-config:s repository-cache:s repository-config:s';

const GROUPS: Readonly<Record<string, string>> = {
  '@release':
    '@chart @values @apply atomic create-namespace dependency-update description:s disable-openapi-validation enable-dns hide-notes labels/l:l post-renderer:s post-renderer-args:l render-subchart-notes rollback-on-failure skip-crds take-ownership',
  '@new': '@release generate-name/g name-template:s replace server-side=true',
  '@chart': '@login devel pass-credentials plain-http repo:s verify version:s',
  '@login': 'ca-file:s cert-file:s insecure-skip-tls-verify key-file:s keyring:s password:s username:s',
  '@values': 'set:l set-file:l set-json:l set-literal:l set-string:l skip-schema-validation values/f:l',
  '@apply': '@wait dry-run:s force force-conflicts force-replace wait-for-jobs',
  '@wait': 'no-hooks timeout:d=5m wait:s',
  '@change': 'cleanup-on-fail history-max:i=10 server-side:s=auto',
  '@output': 'output/o:s=table',
};

const WITHOUT_VALUE = { 'dry-run': 'unset', wait: 'watcher' };
const DEPRECATED = {
  atomic: 'use --rollback-on-failure instead',
  force: 'use --force-replace instead',
  validate: "use '--dry-run=server' instead",
};

/** A command fails with one of these, because its result would be wrong. */
export const REFUSED_FLAGS = ['post-renderer', 'verify', 'sign', 'prov', 'username', 'password', 'password-stdin'];

/** These have no effect, and Helm says so. */
export const IGNORED_FLAGS = `burst-limit ca-file cert-file content-cache disable-openapi-validation enable-dns
  insecure-skip-tls-verify key key-file keyring kube-tls-server-name pass-credentials passphrase-file plain-http
  post-renderer-args qps registry-config`.split(/\s+/);

/** The flags that were given and have no effect on this command. */
export function ignoredFlags(command: string, flags: Flags): string[] {
  const names = [
    ...IGNORED_FLAGS,
    ...['color', 'colour'].filter((name) => !/^(auto|never)$/.test(flags.text(name))),
    ...(command.startsWith('repo ') ? ['timeout'] : []),
    ...(flags.has('output-dir') ? ['show-only'] : []),
  ];
  return names.filter((name) => flags.has(name)).map((name) => `--${name}`);
}

const expanded = (text: string): string => text.replace(/@\w+/g, (group) => expanded(GROUPS[group] ?? ''));

export const ownFlags = (table: string): Flag[] =>
  (expanded(table).match(/\S+/g) ?? []).map((text) => readFlag(text, WITHOUT_VALUE, DEPRECATED));

export const GLOBAL_FLAGS = ownFlags(GLOBAL);

class HelmFlags extends Flags {
  override refuse(message: string): never {
    return fail(message);
  }
}

export const readFlags = (table: string, words: readonly string[]): Flags =>
  readWords(new HelmFlags('helm', [...ownFlags(table), ...GLOBAL_FLAGS]), words);

const KUBECTL_FLAGS = {
  namespace: ['namespace', 'HELM_NAMESPACE'],
  kubeconfig: ['kubeconfig', ''],
  context: ['kube-context', 'HELM_KUBECONTEXT'],
  server: ['kube-apiserver', 'HELM_KUBEAPISERVER'],
  token: ['kube-token', 'HELM_KUBETOKEN'],
  as: ['kube-as-user', 'HELM_KUBEASUSER'],
  'certificate-authority': ['kube-ca-file', 'HELM_KUBECAFILE'],
  'insecure-skip-tls-verify': ['kube-insecure-skip-tls-verify', 'HELM_KUBEINSECURE_SKIP_TLS_VERIFY'],
} as const;

/** How kubectl would be told of the same cluster, user and namespace. */
export function asKubectlFlags(flags: Flags, env: Readonly<Record<string, string>>): string[] {
  const words = Object.entries(KUBECTL_FLAGS).flatMap(([name, [own, variable]]) => {
    const value = flags.text(own) || env[variable];
    return value ? `--${name}=${value}` : [];
  });
  return [...words, ...flags.texts('kube-as-group').map((group) => `--as-group=${group}`)];
}

export function userPattern(text: string): Regex {
  const regex = goRegex(text);
  return regex instanceof PatternError ? fail(regex.message) : regex;
}
