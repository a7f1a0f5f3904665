/** Which words a touch screen offers for the next place in a command. */
import { isPlaceholder } from '../../kit/task-words.ts';

/** Only a few words are in sight, so these come first. */
const COMMON = [
  'get describe logs delete apply scale exec run create rollout label set edit top expose',
  'pods deployments services nodes events configmaps secrets namespaces replicasets statefulsets daemonsets jobs cronjobs',
  'ingresses networkpolicies persistentvolumeclaims endpointslices roles rolebindings serviceaccounts',
].flatMap((line) => line.split(' '));

/** The flags that people use most, as they write them. */
const FLAGS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    'image replicas show-labels previous env port target-port to-revision role serviceaccount from-literal requests overwrite ignore-daemonsets all'
      .split(' ')
      .map((name) => [name, '']),
  ),
  output: '-o',
  selector: '-l',
  namespace: '-n',
  'all-namespaces': '-A',
  filename: '-f',
};

const IN_CONTAINER = ['ls', 'cat', 'printenv', 'hostname', 'curl', 'touch'];
const PROGRAM = /^(kubectl|curl|helm|ssh|cat|ls|echo|crictl|etcdctl|systemctl|journalctl|docker|kind|minikube) /;
const MOST_COMPLETIONS = 40;
const PATH = /(?<=^|[\s"'])(\/[\w-]+(\.\w+)*)+/g;
const MOST_PATHS = 6;
/** These take the same types, names and selectors. */
const ALIKE = ['get', 'describe', 'delete'];

export interface WordSources {
  /** What Tab would offer here, and after a dash. */
  readonly completions: readonly string[];
  readonly flags: readonly string[];
  /** The code and the numbers in the task's text. */
  readonly code: readonly string[];
  readonly numbers: readonly string[];
  /** What the terminal has printed lately. */
  readonly printed: string;
}

const rankOf = (word: string): number => (COMMON.includes(word) ? COMMON.indexOf(word) : COMMON.length);

const commonOf = (flags: readonly string[]): string[] =>
  Object.entries(FLAGS).flatMap(([name, short]) =>
    flags.filter((flag) => flag.replace(/=$/, '') === `--${name}`).map((flag) => short || flag),
  );

/** A command from the task can be given another verb without being written anew. */
export function otherVerbs(line: string, code: readonly string[]): { label: string; line: string }[] {
  const [program, verb = '', ...rest] = line.split(' ');
  if (program !== 'kubectl' || !ALIKE.includes(verb) || !code.includes(line.trim()) || rest.filter(Boolean).length < 2)
    return [];
  return ALIKE.filter((other) => other !== verb).map((other) => ({
    label: `${verb} → ${other}`,
    line: [program, other, ...rest].join(' '),
  }));
}

/** Those of the task, and then the latest that were printed. */
const pathsIn = (code: readonly string[], printed: string): string[] =>
  [...new Set([...(code.join(' ').match(PATH) ?? []), ...(printed.match(PATH) ?? []).reverse()])].slice(0, MOST_PATHS);

/** `line` is what stands before the caret. Each word takes the place of the one that is being typed. */
export function nextWords(line: string, { completions, flags, code, numbers, printed }: WordSources): string[] {
  if (line.trim() === '') return [...new Set(['kubectl', ...code.flatMap((one) => PROGRAM.exec(one)?.[1] ?? [])])];
  const words = line.trimStart().split(/ +/);
  const begun = words.pop() ?? '';
  const told = code
    .filter((one) => !/^(- )?[\w./-]+:( |$)/.test(one))
    .flatMap((one) => one.split(/ +/))
    .filter((word) => !isPlaceholder(word) && !words.includes(word));
  // A command with a selector takes no names.
  const fitting = begun === '' && words.slice(0, -1).includes('-l') ? [] : completions;
  const known = fitting.toSorted((one, other) => rankOf(one) - rankOf(other)).slice(0, MOST_COMPLETIONS);
  const isKubectl = words[0] === 'kubectl';
  const isInContainer = words.includes('--');
  const awaitsValue = /^-[olnf]$/.test(words.at(-1) ?? '');
  const takesFlags = isKubectl && !isInContainer && !awaitsValue && (words.length > 2 || words[1] === 'apply');
  const values = /^[\w-]+=$/.test(begun) ? [...numbers, ...told.filter((word) => !word.startsWith('-'))] : [];
  const usual = [
    ...(takesFlags && words[1] === 'exec' ? ['--'] : []),
    ...(words.at(-1) === '--' ? IN_CONTAINER : isInContainer ? pathsIn(code, printed) : []),
    ...(takesFlags ? commonOf(flags) : []),
    ...(begun === '--replicas=' ? [...'012345'].map((count) => begun + count) : []),
  ];
  // Once a name has been chosen, another one is rarely next.
  const hasName = takesFlags && words.slice(2).some((word) => completions.includes(word));
  const isVerb = words.length < 2 && isKubectl;
  const all = [
    ...(hasName || isInContainer || words[1] === 'apply' ? [...usual, ...known] : [...known, ...usual]),
    ...(isVerb || (awaitsValue && known.length > 0) ? [] : [...told, ...values.map((value) => begun + value)]),
  ];
  return [...new Set(all)].filter((word) => word.startsWith(begun) && !(hasName && words.includes(word)));
}
