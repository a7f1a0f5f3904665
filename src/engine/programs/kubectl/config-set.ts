import { goYaml } from '../../../model/api/go-yaml.ts';
import { encodeBase64 } from '../../api/base64.ts';
import type { Kubeconfig } from '../../os/node/kubeconfig-types.ts';
import { absolute } from '../laptop/paths.ts';
import { type Run, readFile, writeFile } from '../laptop/program.ts';
import { configDelete } from './config.ts';
import { wrong } from './failure.ts';
import { namedFile, pathOf, readKubeconfig } from './kubeconfig.ts';
import type { Kubectl } from './kubectl.ts';

type Fields = Readonly<Record<string, unknown>>;
type List = 'clusters' | 'contexts' | 'users';

/** Where the settings of an entry stand. */
const INNER: Readonly<Record<List, string>> = { clusters: 'cluster', contexts: 'context', users: 'user' };

const CHANGES: Readonly<Record<string, (kubectl: Kubectl, config: Kubeconfig) => Run<Kubeconfig>>> = {
  'config set': setProperty,
  'config set-cluster': setCluster,
  'config set-context': setContext,
  'config set-credentials': setCredentials,
  'config unset': setProperty,
  'config use-context': useContext,
};

/** All commands that change the file. Source: staging/src/k8s.io/kubectl/pkg/cmd/config */
export function* configChange(kubectl: Kubectl): Run {
  const { invocation, flags, command } = kubectl;
  const path = pathOf(invocation, flags);
  const config = yield* readKubeconfig(invocation, flags);
  const change = CHANGES[command] ?? configDelete;
  const changed = yield* change(kubectl, config);
  const sorted = (list: List): Fields => ({
    [list]: changed[list]?.length ? [...changed[list]].sort((a, b) => (a.name < b.name ? -1 : 1)) : null,
  });
  const whole = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': '',
    ...changed,
    ...sorted('clusters'),
    ...sorted('contexts'),
    ...sorted('users'),
  };
  if (!(yield* writeFile(path, goYaml(whole)))) throw wrong(`open ${path}: no such file or directory`);
  return 0;
}

/** An entry with more settings than before, or a new one. */
function withEntry(config: Kubeconfig, list: List, name: string, change: (old: Fields) => Fields): Kubeconfig {
  const entries = (config[list] ?? []) as readonly (Fields & { readonly name: string })[];
  const inner = INNER[list];
  const old = entries.find((entry) => entry.name === name);
  const made = { name, [inner]: change((old?.[inner] ?? {}) as Fields) };
  return { ...config, [list]: [...entries.filter((entry) => entry.name !== name), made] };
}

const oneName = ({ args }: Kubectl): string => {
  if (args.length !== 1) throw wrong(`Unexpected args: [${args.join(' ')}]`);
  return args[0] as string;
};

function* setContext(kubectl: Kubectl, config: Kubeconfig): Run<Kubeconfig> {
  const { flags, args } = kubectl;
  const isCurrent = flags.isOn('current');
  if (args.length > 1) oneName(kubectl);
  if (isCurrent && args.length === 1) throw wrong('you cannot specify both a context name and --current');
  const name = isCurrent ? config['current-context'] : args[0];
  if (!name)
    throw wrong(isCurrent ? 'no current context is set' : 'you must specify a non-empty context name or --current');
  const isKnown = config.contexts?.some((entry) => entry.name === name);
  kubectl.out(`Context ${JSON.stringify(name)} ${isKnown ? 'modified' : 'created'}.\n`);
  return withEntry(config, 'contexts', name, (old) => ({
    ...old,
    ...given(kubectl, ['cluster', 'user', 'namespace']),
  }));
}

/** Settings that have the name of their flag. */
const given = ({ flags }: Kubectl, names: readonly string[]): Fields =>
  Object.fromEntries(names.filter((name) => flags.has(name)).map((name) => [name, flags.text(name)]));

function* setCluster(kubectl: Kubectl, config: Kubeconfig): Run<Kubeconfig> {
  const { flags } = kubectl;
  const name = oneName(kubectl);
  const isInsecure = flags.isOn('insecure-skip-tls-verify');
  if (isInsecure && flags.has('certificate-authority'))
    throw wrong('you cannot specify a certificate authority and insecure mode at the same time');
  const files = yield* fileSettings(kubectl, ['certificate-authority']);
  kubectl.out(`Cluster ${JSON.stringify(name)} set.\n`);
  return withEntry(config, 'clusters', name, (old) => ({
    server: '',
    ...old,
    ...given(kubectl, ['server', 'tls-server-name', 'proxy-url']),
    ...(isInsecure && { 'insecure-skip-tls-verify': true }),
    ...files,
  }));
}

function* setCredentials(kubectl: Kubectl, config: Kubeconfig): Run<Kubeconfig> {
  const { flags } = kubectl;
  const name = oneName(kubectl);
  const files = yield* fileSettings(kubectl, ['client-certificate', 'client-key']);
  const provider = flags.text('auth-provider');
  const pairs = (flag: string): Fields =>
    Object.fromEntries(flags.list(flag).map((text) => text.split(/=([\s\S]*)/, 2)));
  const plugin = flags.has('exec-command') && {
    exec: {
      apiVersion: flags.text('exec-api-version') || undefined,
      args: flags.has('exec-arg') ? flags.list('exec-arg') : null,
      command: flags.text('exec-command'),
      env: flags.has('exec-env')
        ? Object.entries(pairs('exec-env')).map(([key, value]) => ({ name: key, value }))
        : null,
      interactiveMode:
        flags.text('exec-interactive-mode') ||
        (flags.text('exec-api-version').endsWith('v1beta1') ? 'IfAvailable' : undefined),
      provideClusterInfo: flags.isOn('exec-provide-cluster-info'),
    },
  };
  kubectl.out(`User ${JSON.stringify(name)} set.\n`);
  return withEntry(config, 'users', name, (old) => ({
    ...old,
    ...given(kubectl, ['token', 'username', 'password']),
    ...files,
    ...(provider !== '' && { 'auth-provider': { config: pairs('auth-provider-arg'), name: provider } }),
    ...plugin,
  }));
}

/** Files that settings name; with `--embed-certs` what stands in them. */
function* fileSettings(kubectl: Kubectl, names: readonly string[]): Run<Fields> {
  const { flags, invocation } = kubectl;
  const isEmbedded = flags.isOn('embed-certs');
  const used = names.filter((name) => flags.has(name));
  if (isEmbedded && used.length === 0)
    throw wrong(`you must specify a ${names.map((name) => `--${name}`).join(' or ')} to embed`);
  const settings: Record<string, string> = {};
  for (const name of used) {
    const path = flags.text(name);
    if (!isEmbedded) {
      const whole = absolute(invocation, path);
      const folder = `${namedFile(invocation, flags, '.')}/`;
      settings[name] = whole.startsWith(folder) ? whole.slice(folder.length) : whole;
      continue;
    }
    const text = yield* readFile(absolute(invocation, path));
    if (text === undefined) throw wrong(`could not stat ${name} file ${path}: stat ${path}: no such file or directory`);
    settings[`${name}-data`] = encodeBase64(text);
  }
  return settings;
}

function* useContext(kubectl: Kubectl, config: Kubeconfig): Run<Kubeconfig> {
  const name = oneName(kubectl);
  if (!config.contexts?.some((entry) => entry.name === name))
    throw wrong(`no context exists with the name: ${JSON.stringify(name)}`);
  kubectl.out(`Switched to context ${JSON.stringify(name)}.\n`);
  return { ...config, 'current-context': name };
}

const LISTS: readonly string[] = Object.keys(INNER);

/** `set` and `unset`: `contexts.dev.namespace`. */
function* setProperty(kubectl: Kubectl, config: Kubeconfig): Run<Kubeconfig> {
  const { args, command } = kubectl;
  const isUnset = command === 'config unset';
  if (args.length !== (isUnset ? 1 : 2)) throw wrong(`Unexpected args: [${args.join(' ')}]`);
  const [path = '', value = ''] = args;
  if (!isUnset && value === '') throw wrong('you cannot use set to unset a property');
  if (path === '') throw wrong('you must specify a property');
  const [first = '', ...rest] = path.split('.');
  kubectl.out(`Property ${JSON.stringify(path)} ${isUnset ? 'unset' : 'set'}.\n`);
  if (!LISTS.includes(first)) return { ...config, [first]: isUnset ? undefined : value };
  const list = first as List;
  const field = rest.length > 1 ? (rest.at(-1) as string) : '';
  const name = (field === '' ? rest : rest.slice(0, -1)).join('.');
  if (field !== '') return withEntry(config, list, name, (old) => ({ ...old, [field]: isUnset ? undefined : value }));
  if (!isUnset) throw wrong("can't set a map to a value: map[]");
  const entries = (config[list] ?? []) as readonly { readonly name: string }[];
  return { ...config, [list]: name === '' ? [] : entries.filter((entry) => entry.name !== name) };
}
