/** Whether the words of a command are those that the condition `ran` asks for. */

/** The programs that act on a cluster. They may be meant by a condition that names no program. */
const CLIENTS = ['kubectl', 'helm', 'kubeadm', 'etcdctl', 'crictl', 'systemctl', 'docker', 'kind', 'minikube'];

const KUBECTL_VERBS =
  `annotate api-resources api-versions apply attach auth autoscale certificate cluster-info config cordon cp
  create debug delete describe diff drain edit events exec explain expose get kustomize label logs patch port-forward proxy
  replace rollout run scale set taint top uncordon version wait`.split(/\s+/);

const SHORT_NAMES = new Map(
  `k:kubectl po:pod svc:service deploy:deployment rs:replicaset ns:namespace no:node cm:configmap sa:serviceaccount
  ep:endpoint ing:ingress netpol:networkpolicy pv:persistentvolume pvc:persistentvolumeclaim sc:storageclass
  sts:statefulset ds:daemonset cj:cronjob hpa:horizontalpodautoscaler pdb:poddisruptionbudget quota:resourcequota
  ev:event crd:customresourcedefinition --output:-o --namespace:-n --selector:-l --container:-c --all-namespaces:-A
  --watch:-w --filename:-f --previous:-p`
    .split(/\s+/)
    .map((pair) => pair.split(':') as [string, string]),
);

/** The singular, long name of a resource, or the short name of a flag. */
const canonical = (word: string): string =>
  SHORT_NAMES.get(word) ?? word.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<=\w\w[^s])s$/, '');

export function commandWordsOf(text: string): string[] {
  const words = text.replace(/(^|\s)(-[onlc])(?=[a-z])/g, '$1$2 ').match(/[^\s,=/'";|&]+/g) ?? [];
  return words.map((word) => (word.endsWith('*') ? word : canonical(word)));
}

/** The words may come in any order, and however kubectl lets them be spelled. `web*` is any word that begins with `web`. */
export const hasWords = (given: readonly string[], wanted: string): boolean =>
  commandWordsOf(wanted).every((word) =>
    word.endsWith('*') ? given.some((one) => one.startsWith(word.slice(0, -1))) : given.includes(word),
  );

const programOf = ([path = '']: readonly string[]): string => canonical(path.replace(/.*\//, ''));

export const isClient = (argv: readonly string[]): boolean => CLIENTS.includes(programOf(argv));

/** What follows `--` is the command of a container. */
const ownWordsOf = (argv: readonly string[]): readonly string[] =>
  argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;

/** The first word that is neither a flag nor the value of one. */
const verbOf = (argv: readonly string[]): string | undefined =>
  argv.slice(1).find((word, i) => !word.startsWith('-') && !/^(-\w|--[\w-]+)$/.test(argv[i] ?? ''));

/** Whether it is the wanted program with the wanted words, and not another one that has them among its arguments. */
function isCommandOf(argv: readonly string[], wanted: string): boolean {
  const words = wanted.trim().split(/\s+/);
  const program = programOf(argv);
  const namesProgram = program === programOf(words);
  if (!namesProgram && (isClient(words) || !isClient(argv))) return false;
  const verb = verbOf(namesProgram ? words : [program, ...words]) ?? '';
  if (program === 'kubectl' && KUBECTL_VERBS.includes(verb) && verbOf(argv) !== verb) return false;
  return hasWords(commandWordsOf(argv.join(' ')), wanted);
}

/** Of a flag that is given twice, the last value counts. */
function isSwitchedOn(argv: readonly string[], flag: RegExp): boolean {
  const last = ownWordsOf(argv).findLast((word) => flag.test(word));
  return last !== undefined && !/=(none|false|f|0)$/i.test(last);
}

/** To other programs, `-h` may mean a host or readable sizes. */
const asksForHelp = (argv: readonly string[]): boolean =>
  isSwitchedOn(argv, /^--help(=|$)/) ||
  (isClient(argv) && (verbOf(argv) === 'help' || isSwitchedOn(argv, /^-[AiqRtw]*h[AiqRtw]*(=|$)/)));

export const isDryRun = (argv: readonly string[]): boolean =>
  isSwitchedOn(argv, /^--dry[-_]run(=|$)/) || (programOf(argv) === 'kubectl' && isSwitchedOn(argv, /^--local(=|$)/));

/** Whether it sends the manifests on its standard input to the cluster. */
const storesItsInput = (argv: readonly string[]): boolean =>
  programOf(argv) === 'kubectl' &&
  ['apply', 'create', 'replace'].includes(verbOf(argv) ?? '') &&
  argv.some((word) => /^(-f|--filename)?=?-$/.test(word)) &&
  !isDryRun(argv) &&
  !asksForHelp(argv);

/**
 * Whether a command does what is wanted. Its help and its dry run count only if they are wanted, or if one of the
 * `later` commands of its line stores what the dry run has printed.
 */
export function isRunOf(argv: readonly string[], wanted: string, later: readonly (readonly string[])[] = []): boolean {
  if (!isCommandOf(argv, wanted)) return false;
  const asked = [argv[0] ?? '', ...wanted.split(/\s+/).filter((word) => programOf([word]) !== programOf(argv))];
  if (asksForHelp(argv) && !asksForHelp(asked)) return false;
  return !isDryRun(argv) || isDryRun(asked) || later.some(storesItsInput);
}

/** A condition may ask for several commands in one line, such as `kubectl get pods | grep web`. */
export const partsOf = (wanted: string): string[] => wanted.split(/\s[|&]+\s|;\s/).filter((part) => part.trim() !== '');

export const unquoted = (text: string): string => text.replace(/['"\\]/g, '');
