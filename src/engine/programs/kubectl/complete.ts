import { isServedBy, KINDS } from '../../api/kinds/index.ts';
import { parseYaml } from '../../api/yaml.ts';
import { part } from '../../kernel/parts.ts';
import type { Kubeconfig } from '../../os/node/kubeconfig-types.ts';
import { builtins } from '../../os/shell/builtins.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import type { Site } from '../../packets/site.ts';
import { HOME, laptopFiles } from '../laptop/files.ts';
import { absolute } from '../laptop/paths.ts';
import type { Laptop } from '../laptop/state.ts';
import type { Installed } from '../laptop/step.ts';
import { commandOf, commandsUnder } from './commands.ts';
import { listAt } from './describe/at.ts';
import { WITHOUT_VALUE } from './flag-table.ts';
import { flagsOf } from './flags.ts';

/** Where somebody presses Tab. Completion only looks: it is no act, and sends no request. */
interface CompletionContext {
  readonly laptop: Laptop;
  readonly terminal: string;
  readonly programs: Installed;
  readonly list: Site['list'];
  readonly files: FileSystem;
  readonly kubectlVersion: string | undefined;
  readonly serverVersion: string | undefined;
}

const VALUES: Readonly<Record<string, string>> = {
  output: 'custom-columns= go-template= json jsonpath= kyaml name wide yaml',
  'dry-run': 'client none server',
  restart: 'Always Never OnFailure',
  cascade: 'background foreground orphan',
};

/** By the words before them. The commands themselves are in parts that may not be loaded. */
const IMAGE_COMMANDS: ReadonlyMap<string, string> = new Map([
  [
    'docker',
    'build cp exec history images inspect login logout logs port ps pull push restart rm rmi run start stop tag volume',
  ],
  ['kind load', 'docker-image'],
  ['minikube image', 'load ls'],
]);

/** What the last word of a line may become: a program, a file, or for kubectl a verb, kind, name, namespace or flag. */
export function completions(context: CompletionContext, line: string): readonly string[] {
  const words = (line.split(/[|;&(`]/).at(-1) ?? '')
    .trimStart()
    .replace(/^((sudo|watch|do|then) +)+/, '')
    .split(/ +/);
  const word = words.pop() ?? '';
  const before = line.slice(line.lastIndexOf(' ') + 1, line.length - word.length);
  const found = new Set(candidates(context, words, word).filter((one) => one.startsWith(word)));
  return [...found].sort().map((one) => before + one);
}

function candidates(
  context: CompletionContext,
  [program, ...args]: readonly string[],
  word: string,
): readonly string[] {
  const { laptop, terminal, programs } = context;
  // What runs in a container is not known here.
  if (laptop.terminals.get(terminal)?.waitsFor === 'nothing') return [];
  const isOnNode = laptop.shells.get(terminal)?.host !== undefined;
  if (program === undefined)
    return [
      ...Object.keys(builtins),
      // `kube` and Tab is how people type kubectl.
      ...Object.keys(isOnNode ? programs.node : programs.laptop).filter((name) => !/^kube(adm|ctx|ns)$/.test(name)),
    ];
  if (program === 'ssh') return namesOf(context, 'node', '');
  if (program === 'kubectl' || program === 'k') return forKubectl(context, args, word);
  const commands = IMAGE_COMMANDS.get([program, ...args].join(' '));
  if (commands !== undefined) return commands.split(' ');
  return (program === 'helm' ? part('helm').completions(args, word) : undefined) ?? filesFor(context, word);
}

function forKubectl(context: CompletionContext, words: readonly string[], word: string): readonly string[] {
  const { command, rest } = commandOf(words, context.kubectlVersion);
  if (rest.includes('--')) return [];
  const flags = flagsOf(command, context.kubectlVersion);
  const flagOf = (text = '') =>
    flags.find(({ name, short, type }) => type !== 'b' && [`--${name}`, `-${short}`].includes(text))?.name;
  const awaited = (text?: string) => ((flagOf(text) ?? '') in WITHOUT_VALUE ? undefined : flagOf(text));
  const args = rest.filter((one, i) => !one.startsWith('-') && awaited(rest[i - 1]) === undefined);
  const config = (parseYaml(laptopFiles(context.laptop).readFile(`${HOME}/.kube/config`) ?? '').documents[0]?.value ??
    {}) as Kubeconfig;
  const contexts = Array.isArray(config.contexts) ? config.contexts.filter((one) => typeof one?.name === 'string') : [];
  const current = contexts.find(({ name }) => name === config['current-context'])?.context?.namespace;
  const namespace = / (?:-n|--namespace)[ =]?(\S+)/.exec(` ${rest.join(' ')}`)?.[1] ?? String(current ?? 'default');
  const valuesOf = (flag: string, start: string): readonly string[] => {
    if (flag === 'namespace') return namesOf(context, 'namespace', '');
    if (flag === 'context') return contexts.map(({ name }) => name);
    if (flag !== 'container')
      return VALUES[flag]?.split(' ') ?? (/file|kustomize|kubeconfig/.test(flag) ? filesFor(context, start) : []);
    const pod = context.list('Pod', namespace).find(({ metadata }) => metadata.name === args[0]);
    return listAt<{ name: string }>(pod, 'spec.containers').map(({ name }) => name);
  };
  const [, joined, start = ''] = /^(-[\w-]+)=(.*)/.exec(word) ?? [];
  if (joined !== undefined) return valuesOf(flagOf(joined) ?? '', start).map((value) => `${joined}=${value}`);
  if (word.startsWith('-')) return flags.map(({ name, type }) => `--${name}${type === 'b' ? '' : '='}`);
  const flag = awaited(rest.at(-1)) ?? (command.endsWith('-context') ? 'context' : undefined);
  return flag === undefined ? argumentsOf(context, command, args, word, namespace) : valuesOf(flag, word);
}

function argumentsOf(
  context: CompletionContext,
  command: string,
  [first]: readonly string[],
  word: string,
  namespace: string,
): readonly string[] {
  const under = commandsUnder(command, context.kubectlVersion);
  if (under.length > 0 || /^(create|config|run)\b/.test(command)) return under;
  if (command === 'cp' || command === 'kustomize') return filesFor(context, word);
  const [kind = '', name] = word.split('/');
  if (name !== undefined) return namesOf(context, kind, namespace).map((one) => `${kind}/${one}`);
  if (/^(logs|exec|attach|port-forward|debug|top pod)$/.test(command)) return namesOf(context, 'pod', namespace);
  if (/cordon|drain|top node/.test(command)) return namesOf(context, 'node', '');
  if (first !== undefined) return namesOf(context, first, namespace);
  return KINDS.filter((one) => isServedBy(context.serverVersion, one)).map(({ plural }) => plural);
}

function namesOf({ list }: CompletionContext, called: string, namespace: string): string[] {
  const found = KINDS.find(({ plural, singular, shortNames }) =>
    [plural, singular, ...shortNames].includes(called.replace(/\..*/, '')),
  );
  return found ? list(found.kind, found.namespaced ? namespace : undefined).map(({ metadata }) => metadata.name) : [];
}

function filesFor({ laptop, terminal, files }: CompletionContext, word: string): string[] {
  const { state } = laptop.shells.get(terminal) ?? {};
  const place = (path: string): string => absolute({ cwd: state?.cwd ?? HOME, env: state?.vars ?? { HOME } }, path);
  const folder = word.slice(0, word.lastIndexOf('/') + 1);
  return (files.list(place(folder)) ?? [])
    .filter((name) => word !== folder || !name.startsWith('.'))
    .map((name) => folder + name + (files.list(place(folder + name)) ? '/' : ''));
}
