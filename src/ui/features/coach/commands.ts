/** What to tell somebody whose command has failed, most often because it would have been right for Docker. */

import { sh } from '../../../model/text/shell-word.ts';
import { fullNameFor } from './full-name.ts';
import { punctuationSlipOf } from './lookalikes.ts';
import { TEXT } from './text.ts';
import { typeFor } from './types.ts';

type Habit = keyof typeof TEXT.habits;

/** Docker's verbs, by the advice that they get. */
const VERBS: Readonly<Record<Habit, RegExp>> = {
  ps: /^(ps|ls|list|containers?|pods?|status)$/,
  images: /^(images?|pull|rmi)$/,
  build: /^(build|buildx|tag|push|login|commit)$/,
  run: /^(run|create|start)$/,
  rm: /^(rm|remove|prune|system)$/,
  stop: /^(stop|kill|pause)$/,
  restart: /^restart$/,
  inspect: /^inspect$/,
  logs: /^logs?$/,
  exec: /^(exec|attach)$/,
  stats: /^(stats|top)$/,
  network: /^(network|port)$/,
  volume: /^volume$/,
  up: /^(up|down|compose)$/,
  other: /^/,
};

const CALL = /^\s*(?:sudo +)?(docker|podman|kubectl|k)\b[ -]*(container +(?=\w))?(\S*)/;

/** Docker has refused the command, has not found the container, or has listed the nodes. */
const NOT_AN_APP = /^(bash: )?(docker\S*|podman): |no such (container|object)|^CONTAINER ID/im;

/** Whoever gets this has started a container on the laptop, or has tried to, and so means Docker. */
const OF_LAPTOP = /^Run 'docker \w+ --help'|^[0-9a-f]{12} +(?!kindest\/|gcr\.io\/k8s-minikube\/)\S/m;

/** The kubectl equivalent of a Docker command, or of a Docker verb that was given to kubectl. */
export function habitOf(line: string, output: string): string | undefined {
  const [, program, group, verb = ''] = CALL.exec(line) ?? [];
  if (program === undefined) return undefined;
  const habit = (Object.keys(VERBS) as Habit[]).find((name) => VERBS[name].test(verb)) ?? 'other';
  if (program.startsWith('k'))
    return habit !== 'other' && output.includes(`unknown command "${group?.trim() ?? verb}"`)
      ? TEXT.habits[habit]
      : undefined;
  return NOT_AN_APP.test(output) && !OF_LAPTOP.test(output) ? TEXT.habits[habit] : undefined;
}

/** kubectl's error for one of these flags. It names the first that it does not know. */
const unknown = (letters: string, names: string): RegExp =>
  new RegExp(`unknown (shorthand flag: '[${letters}]'|flag: --(${names})$)`, 'm');

const STARTS = / (run|create +deploy\w*) /;

/** By the command line and its output. The first that matches counts. */
const SLIPS: readonly (readonly [keyof typeof TEXT.slips, RegExp, RegExp])[] = [
  ['detach', / (run|create|apply) /, unknown('d', 'detach')],
  ['publish', STARTS, unknown('pP', 'publish|publish-all')],
  ['port', / --port[ =]\d+:/, /^error/im],
  ['variable', / run /, unknown('e', 'e')],
  ['laterVariable', STARTS, unknown('e', 'env')],
  ['mount', STARTS, /unknown flag: --(volume|mount)|for "-v, --v" flag/],
  ['setting', STARTS, unknown('muw', 'memory|cpus|user|workdir|env-file|hostname|read-only|cap-add|health-cmd')],
  ['network', STARTS, /unknown flag: --net(work)?$/m],
  ['entrypoint', / run /, /unknown flag: --entrypoint/],
  ['remove', / run /, /--rm should only be used/],
  ['restart', / run /, /invalid restart policy/],
  ['run', / run\b/, /"image" not set|unknown flag: --name$|NAME is required/m],
  ['create', STARTS, /"image" not set|unknown flag: --name$|NAME is required/m],
  ['execFlag', / exec /, unknown('deuw', 'detach|env|user|workdir')],
  ['execPod', / exec /, /pods "pods?" not found|at least one command/],
  ['tail', / logs .*-n ?\d+\b/, /not found/],
  ['all', / get /, unknown('a', 'all')],
  ['containers', / (containers?|images?)\b/, /resource type "(container|image)s?"/],
  ['file', / apply\b/, /must specify one of -f|Unexpected args/],
  ['force', / delete +(pods? +(\S+ +)?)?-f\b/, /the path .* does not exist|needs an argument: 'f'/],
  ['path', /-f\b/, /the path .* does not exist/],
  ['scale', / scale\b/, /replicas.* (not set|required)/],
  ['scalePod', / scale +(po|pods?)\b/, /^error/im],
  ['logs', / logs +pods? /, /pods "pods?" not found/],
  [
    'equals',
    / (label|annotate|env|-l|--selector)\b.*\w(:| \w+$)/,
    /(label|annotation) update is required|environment variable must be|unable to parse requirement/,
  ],
  ['equals', / -l +\S+: /, /when a selector is specified/],
  ['overwrite', /^/, /--overwrite is false/],
  ['image', / set +image /, /image update is required/],
  ['container', / set +image /, /unable to find container/],
  ['rollout', / rollout /, /required resource not specified|pods "[^"]*" \w+ is not supported/],
  ['expose', / expose /, /couldn't find port|shorthand flag: 'p'/],
  ['slash', / (logs|exec|port-forward) /, /pods "(deploy|deployment|job|service|svc|statefulset)s?" not found/],
  ['bash', / exec /, /exec: "(\/bin\/)?bash"/],
  ['quotes', / exec /, /exec: "[^" ]+ [^"]*"/],
  ['generic', / create +secret +(?!generic|tls|docker-registry)/, /^error/im],
  ['literal', / create +(configmap|cm|secret) /, /exactly one NAME is required, got [2-9]/],
  ['run', / create +pods? /, /^error/im],
  ['replicas', / run /, /unknown flag: --(replicas|scale)/],
  ['scale', / scale /, /unknown flag: --(rep|scale)|flag: 'r'/],
  ['fileFlag', / (create|delete|replace) +\S+\.ya?ml\b/, /resource type|Unexpected args/],
  ['placeholder', /^/, /"(NAME|POD|TYPE|FILE)"/],
  ['nameless', / logs\b/, /POD or TYPE\/NAME is a required/],
  ['podChange', / (set|edit|patch) /, /pod updates may not change/],
  ['nameless', /^/, /no name was specified/],
  ['label', / \w+=\w/, /"[^"]*=[^"]*" not found/],
  ['podName', /^/, /pods "[^"]*" not found/],
  ['name', /^/, /\(NotFound\): \S+ "[^"]*" not found/],
  ['taken', / (run|create|expose) /, /already exists/],
  ['capitals', /^/, /metadata\.name: Invalid value.*lowercase/],
  ['localhost', /^\s*(curl|wget) .*(localhost|127\.0\.0\.1)/, /Failed to connect|refused/],
  [
    'site',
    /^\s*(curl|wget) /,
    /(resolve host: |bad address ')(www\.|[\w.-]+\.(test|example|com|org|net|io)(?![\w.-]))/,
  ],
  ['outside', /^\s*(curl|wget) /, /Could not resolve host|bad address/],
  ['yaml', /^\s*(- )?\w+:( |$)/, /command not found/],
  ['kubectl', /^\s*(get|describe|apply|delete|run|logs|scale|ku\w+|k\w+l) /i, /command not found/],
];

/** Verbs that people guess, and the commands that do what they mean. kubectl only suggests what is spelled alike. */
const GUESSES: readonly (readonly [RegExp, string])[] = [
  [/^(roll-?back|undo|revert)$/, 'rollout undo deployment NAME'],
  [/^(history|revisions)$/, 'rollout history deployment NAME'],
  [/^(update|upgrade|release)$/, 'set image deployment/NAME CONTAINER=IMAGE'],
  [/^(deploy|install|add|new)$/, 'apply -f FILE'],
  [/^(show|info|view|details)$/, 'describe TYPE NAME'],
  [/^(ssh|shell|sh|bash)$/, 'exec -it POD -- sh'],
  [/^(replicas?|resize)$/, 'scale deployment NAME --replicas=3'],
  [/^(destroy|uninstall)$/, 'delete TYPE NAME'],
  [/^(nodes?|services?|svc|deployments?|secrets?|configmaps?|namespaces?|jobs?)$/, 'get TYPE'],
];

/** Without `--`, kubectl takes the flags of the container's command for its own. */
const EXEC_WITH_FLAGS = / exec( +-\S+)*( +[^-\s]\S*){2,} +-(?!-( |$))/;

/** As in `kubectl get logs shop`. */
const VERB_AS_TYPE = /resource type "(logs?|describe|exec|top|rollout|scale|delete|edit|version|get)"/;

/** Advice on an error that is not a habit. `pods` are the keys of the cluster's pods. */
export function slipOf(line: string, output: string, pods: readonly string[] = []): string | undefined {
  const punctuation = punctuationSlipOf(line);
  if (punctuation) return punctuation;
  if (EXEC_WITH_FLAGS.test(line) && /unknown (shorthand )?flag|flag needs an argument/.test(output))
    return TEXT.mistakes.dashes;
  const [, second] = VERB_AS_TYPE.exec(output) ?? [];
  if (second) return TEXT.ownCommand(second === 'log' ? 'logs' : second);
  const [name] = SLIPS.find(([, typed, printed]) => typed.test(line) && printed.test(output)) ?? [];
  const meant = /Did you mean this\?\s+(\S+)/.exec(output)?.[1];
  const [, type, taken] =
    /\b(pod|deployment|service|configmap|secret|job|cronjob)s\S* "([^"]+)" already exists/.exec(output) ?? [];
  const namespace = / (-n|--namespace)[ =]?\S+/.exec(line.split(' -- ')[0] ?? '')?.[0] ?? '';
  if (name === 'taken' && type) return TEXT.taken(sh`kubectl delete ${type} ${taken ?? ''}`.concat(namespace));
  const fullName = name === undefined || name === 'podName' ? fullNameFor(line, output, pods) : undefined;
  if (fullName) return fullName;
  if (name) return TEXT.slips[name];
  const [, kind, field] = /The (\w+) "[^"]*" is invalid:[\s\S]*?(\S+): Required value/.exec(output) ?? [];
  if (kind && field) return TEXT.required(kind, field.replace(/\[\d+\]/g, ''));
  const withType = typeFor(line, output, pods);
  if (withType) return withType;
  const verb = /unknown command "([^"\s]+)/.exec(output)?.[1];
  const [, guessed] = GUESSES.find(([words]) => words.test(verb ?? '')) ?? [];
  const right = guessed ?? meant;
  if (!/^\s*(kubectl|k) /.test(line)) return undefined;
  if (right) return TEXT.meant(right);
  if (verb) return TEXT.slips.verb;
  return /unknown (shorthand )?flag/.test(output) ? TEXT.slips.flag : undefined;
}
