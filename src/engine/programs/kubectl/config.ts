import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { without } from '../../api/share.ts';
import type { Kubeconfig } from '../../os/node/kubeconfig-types.ts';
import { type Run, readFile } from '../laptop/program.ts';
import { joined, wrong } from './failure.ts';
import { namedFile, pathOf, readKubeconfig } from './kubeconfig.ts';
import type { Kubectl } from './kubectl.ts';
import { printerOf } from './print/printer.ts';
import { align, GET_TABS } from './print/tab-writer.ts';

/** What only those see who ask with `--raw`. Source: staging/src/k8s.io/client-go/tools/clientcmd/api/helpers.go */
const HIDDEN: Readonly<Record<string, string>> = {
  'certificate-authority-data': 'DATA+OMITTED',
  'client-certificate-data': 'DATA+OMITTED',
  'client-key-data': 'DATA+OMITTED',
  password: 'REDACTED',
  token: 'REDACTED',
};

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/config/view.go */
export function* configView(kubectl: Kubectl): Run {
  const { flags, invocation, args } = kubectl;
  if (args.length > 0) throw kubectl.usage(`unexpected arguments: [${args.join(' ')}]`);
  const all = yield* readKubeconfig(invocation, flags);
  const config = flags.isOn('minify') ? minified(all, flags.text('context') || all['current-context']) : all;
  const told = flags.isOn('flatten')
    ? yield* flattened(kubectl, config)
    : flags.isOn('raw')
      ? config
      : redacted(config);
  const shown = { ...EMPTY, ...told } as unknown as KubernetesObject;
  const print = yield* printerOf(kubectl);
  kubectl.out(print === undefined ? goYaml(shown) : print(shown));
  return 0;
}

const EMPTY = { apiVersion: 'v1', clusters: null, contexts: null, 'current-context': '', kind: 'Config', users: null };

function minified(config: Kubeconfig, name = ''): Kubeconfig {
  if (name === '') throw wrong('current-context must exist in order to minify');
  const context = config.contexts?.find((entry) => entry.name === name);
  if (context === undefined) throw wrong(`cannot locate context ${name}`);
  return {
    ...config,
    'current-context': name,
    contexts: [context],
    clusters: config.clusters?.filter((entry) => entry.name === context.context?.cluster) ?? [],
    users: config.users?.filter((entry) => entry.name === context.context?.user) ?? [],
  };
}

/** With the content of the files that it names. */
function* flattened<Value>(kubectl: Kubectl, value: Value): Run<Value> {
  if (typeof value !== 'object' || value === null) return value;
  const fields: Record<string, unknown> = {};
  for (const [key, inner] of Object.entries(value)) {
    if (`${key}-data` in HIDDEN) {
      const path = namedFile(kubectl.invocation, kubectl.flags, String(inner));
      const text = yield* readFile(path);
      if (text === undefined) throw wrong(`open ${path}: no such file or directory`);
      fields[`${key}-data`] = encodeBase64(text);
    } else fields[key] = yield* flattened(kubectl, inner);
  }
  return (Array.isArray(value) ? Object.values(fields) : fields) as Value;
}

function redacted<Value>(value: Value): Value {
  if (Array.isArray(value)) return value.map(redacted) as Value;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, inner]) => [key, inner && (HIDDEN[key] ?? redacted(inner))]);
  return Object.fromEntries(fields);
}

/** `get-contexts`, `get-clusters`, `get-users` and `current-context`. */
export function* configGet(kubectl: Kubectl): Run {
  const { flags, args, command, invocation } = kubectl;
  const config = yield* readKubeconfig(invocation, flags);
  if (command === 'config current-context') {
    if (!config['current-context']) throw wrong('current-context is not set');
    kubectl.out(`${config['current-context']}\n`);
    return 0;
  }
  if (command !== 'config get-contexts') {
    const entries = command === 'config get-users' ? config.users : config.clusters;
    const names = (entries ?? []).map(({ name }) => name).sort();
    kubectl.out(['NAME', ...names].map((name) => `${name}\n`).join(''));
    return 0;
  }
  const output = flags.text('output');
  if (output !== '' && output !== 'name')
    throw wrong(
      `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
    );
  const all = [...(config.contexts ?? [])].sort((a, b) => (a.name < b.name ? -1 : 1));
  const unknown = args.filter((arg) => !all.some(({ name }) => name === arg));
  const wanted = args.length === 0 ? all : all.filter(({ name }) => args.includes(name));
  if (output === 'name') kubectl.out(wanted.map(({ name }) => `${name}\n`).join(''));
  else {
    const rows = wanted.map(({ name, context: { cluster = '', user = '', namespace = '' } = {} }) =>
      [name === config['current-context'] ? '*' : ' ', name, cluster, user, namespace].join('\t'),
    );
    const headers = flags.isOn('no-headers') ? [] : ['CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE'];
    kubectl.out(align([...headers, ...rows, ''].join('\n'), GET_TABS));
  }
  const failure = joined(unknown.map((name) => wrong(`context ${name} not found`)));
  if (failure !== undefined) throw failure;
  return 0;
}

/** `delete-context`, `delete-cluster`, `delete-user` and `rename-context`. */
export function* configDelete(kubectl: Kubectl): Run<Kubeconfig> {
  const { flags, args, command, invocation } = kubectl;
  const config = yield* readKubeconfig(invocation, flags);
  const [name = '', renamed] = args;
  const path = flags.text('kubeconfig') || pathOf(invocation, flags);
  const what = command.replace(/.*-/, '');
  const list = `${what}s` as 'clusters' | 'contexts' | 'users';
  const entries = (config[list] ?? []) as readonly { readonly name: string }[];
  const isKnown = entries.some((entry) => entry.name === name);
  if (command === 'config rename-context') {
    if (args.length !== 2) throw wrong(`Unexpected args: [${args.join(' ')}]`);
    const about = `cannot rename the context ${JSON.stringify(name)}, `;
    if (!isKnown) throw wrong(`${about}it's not in ${path}`);
    if (entries.some((entry) => entry.name === renamed))
      throw wrong(`${about}the context ${JSON.stringify(renamed)} already exists in ${path}`);
    kubectl.out(`Context ${JSON.stringify(name)} renamed to ${JSON.stringify(renamed)}.\n`);
    const contexts = config.contexts?.map((entry) => (entry.name === name ? { ...entry, name: renamed ?? '' } : entry));
    return { ...config, contexts, ...(config['current-context'] === name && { 'current-context': renamed }) };
  }
  if (args.length !== 1) throw kubectl.usage(`${what} to delete is required`);
  if (!isKnown) throw wrong(`cannot delete ${what} ${name}, not in ${path}`);
  if (what === 'context' && config['current-context'] === name)
    kubectl.err(
      'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
    );
  kubectl.out(`deleted ${what} ${name} from ${path}\n`);
  return { ...without(config, list), [list]: entries.filter((entry) => entry.name !== name) };
}
