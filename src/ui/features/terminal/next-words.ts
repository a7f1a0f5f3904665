/** Which words a touch screen offers for the next place in a command. */
import { isPlaceholder } from '../../kit/task-words.ts';

/** Only a few words are in sight, so these come first. */
const COMMON = [
  'get describe logs delete apply scale exec run create rollout label set edit top events expose',
  'pods deployments services nodes configmaps secrets namespaces replicasets statefulsets daemonsets jobs cronjobs',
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
const PROGRAM = /^(kubectl|curl|helm|ssh|cat|ls|echo|crictl|etcdctl|systemctl|journalctl) /;
const MOST_COMPLETIONS = 40;

export interface WordSources {
  /** What Tab would offer here, and after a dash. */
  readonly completions: readonly string[];
  readonly flags: readonly string[];
  /** The code and the numbers in the task's text. */
  readonly code: readonly string[];
  readonly numbers: readonly string[];
}

const rankOf = (word: string): number => (COMMON.includes(word) ? COMMON.indexOf(word) : COMMON.length);

const commonOf = (flags: readonly string[]): string[] =>
  Object.entries(FLAGS).flatMap(([name, short]) =>
    flags.filter((flag) => flag.replace(/=$/, '') === `--${name}`).map((flag) => short || flag),
  );

/** `line` is what stands before the caret. Each word takes the place of the one that is being typed. */
export function nextWords(line: string, { completions, flags, code, numbers }: WordSources): string[] {
  if (line.trim() === '') return [...new Set(['kubectl', ...code.flatMap((one) => PROGRAM.exec(one)?.[1] ?? [])])];
  const words = line.trimStart().split(/ +/);
  const begun = words.pop() ?? '';
  const told = code
    .filter((one) => !/^(- )?[\w./-]+:( |$)/.test(one))
    .flatMap((one) => one.split(/ +/))
    .filter((word) => !isPlaceholder(word) && !words.includes(word));
  const known = completions.toSorted((one, other) => rankOf(one) - rankOf(other)).slice(0, MOST_COMPLETIONS);
  const isKubectl = words[0] === 'kubectl';
  const isInContainer = words.includes('--');
  const awaitsValue = /^-[olnf]$/.test(words.at(-1) ?? '');
  const takesFlags = isKubectl && !isInContainer && !awaitsValue && (words.length > 2 || words[1] === 'apply');
  const values = begun.endsWith('=') ? [...numbers, ...told.filter((word) => !word.startsWith('-'))] : [];
  const usual = [
    ...(takesFlags && words[1] === 'exec' ? ['--'] : []),
    ...(words.at(-1) === '--' ? IN_CONTAINER : []),
    ...(takesFlags ? commonOf(flags) : []),
    ...(begun === '--replicas=' ? [...'012345'].map((count) => begun + count) : []),
  ];
  // Once a name has been chosen, another one is rarely next.
  const hasName = takesFlags && words.slice(2).some((word) => completions.includes(word));
  const isVerb = words.length < 2 && isKubectl;
  const all = [
    ...(hasName || words[1] === 'apply' ? [...usual, ...known] : [...known, ...usual]),
    ...(isVerb || (awaitsValue && known.length > 0) ? [] : [...told, ...values.map((value) => begun + value)]),
  ];
  return [...new Set(all)].filter((word) => word.startsWith(begun) && !(hasName && words.includes(word)));
}
