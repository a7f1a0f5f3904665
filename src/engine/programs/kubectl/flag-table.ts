import type { Feature } from '../../../model/versions/features.ts';

/**
 * The flags of each command, as `kubectl COMMAND --help` lists them: `name/shorthand:type=default`. Types are `s` (text),
 * `l` (may be given several times, or as a list), `i` (a whole number) and `d` (a duration); without one it is a switch.
 * `@print`, `@files` and `@record` stand for flags that many have.
 */
export const COMMANDS: Readonly<Record<string, string>> = {
  create:
    '@print @files @record dry-run:s edit field-manager:s raw:s save-config selector/l:s validate:s windows-line-endings',
  'create clusterrole':
    '@print aggregation-rule:s dry-run:s field-manager:s non-resource-url:l resource:l resource-name:l save-config validate:s verb:l',
  'create clusterrolebinding':
    '@print clusterrole:s dry-run:s field-manager:s group:l save-config serviceaccount:l user:l validate:s',
  'create configmap':
    '@print append-hash dry-run:s field-manager:s from-env-file:l from-file:l from-literal:l save-config validate:s',
  'create cronjob': '@print dry-run:s field-manager:s image:s restart:s save-config schedule:s validate:s',
  'create deployment': '@print dry-run:s field-manager:s image:l port:i replicas/r:i=1 save-config validate:s',
  'create ingress':
    '@print annotation:l class:s default-backend:s dry-run:s field-manager:s rule:l save-config validate:s',
  'create job': '@print dry-run:s field-manager:s from:s image:s save-config validate:s',
  'create namespace': '@print dry-run:s field-manager:s save-config validate:s',
  'create poddisruptionbudget':
    '@print dry-run:s field-manager:s max-unavailable:s min-available:s save-config selector:s validate:s',
  'create priorityclass':
    '@print description:s dry-run:s field-manager:s global-default preemption-policy:s=PreemptLowerPriority save-config validate:s value:i',
  'create quota': '@print dry-run:s field-manager:s hard:s save-config scopes:s validate:s',
  'create role': '@print dry-run:s field-manager:s resource:l resource-name:l save-config validate:s verb:l',
  'create rolebinding':
    '@print clusterrole:s dry-run:s field-manager:s group:l role:s save-config serviceaccount:l user:l validate:s',
  'create secret': '',
  'create secret docker-registry':
    '@print append-hash docker-email:s docker-password:s docker-server:s=https://index.docker.io/v1/ docker-username:s dry-run:s field-manager:s from-file:l save-config validate:s',
  'create secret generic':
    '@print append-hash dry-run:s field-manager:s from-env-file:l from-file:l from-literal:l save-config type:s validate:s',
  'create secret tls': '@print append-hash cert:s dry-run:s field-manager:s key:s save-config validate:s',
  'create service': '',
  'create service clusterip': '@print clusterip:s dry-run:s field-manager:s save-config tcp:l validate:s',
  'create service externalname': '@print dry-run:s external-name:s field-manager:s save-config tcp:l validate:s',
  'create service loadbalancer': '@print dry-run:s field-manager:s save-config tcp:l validate:s',
  'create service nodeport': '@print dry-run:s field-manager:s node-port:i save-config tcp:l validate:s',
  'create serviceaccount': '@print dry-run:s field-manager:s save-config validate:s',
  'create token': '@print audience:l bound-object-kind:s bound-object-name:s bound-object-uid:s duration:d',
  expose:
    '@print @files @record cluster-ip:s dry-run:s external-ip:s field-manager:s labels/l:s load-balancer-ip:s name:s override-type:s=merge overrides:s port:s protocol:s save-config selector:s session-affinity:s target-port:s type:s',
  run: '@print @files @record annotations:l attach cascade:s=background command dry-run:s env:l expose field-manager:s force grace-period:i image:s image-pull-policy:s labels/l:s leave-stdin-open override-type:s=merge overrides:s pod-running-timeout:d=1m0s port:s privileged quiet/q restart:s=Always rm save-config stdin/i timeout:d tty/t wait',
  set: '',
  'set env':
    '@print @files all containers/c:s=* dry-run:s env/e:l field-manager:s from:s keys:l list local overwrite=true prefix:s resolve selector/l:s',
  'set image': '@print @files @record all dry-run:s field-manager:s local selector/l:s',
  'set resources':
    '@print @files @record all containers/c:s=* dry-run:s field-manager:s limits:s local requests:s selector/l:s',
  'set selector': '@print @record all dry-run:s field-manager:s filename/f:l local recursive/R=true resource-version:s',
  'set serviceaccount': '@print @files @record all dry-run:s field-manager:s local',
  'set subject': '@print @files all dry-run:s field-manager:s group:l local selector/l:s serviceaccount:l user:l',
  explain: 'api-version:s output/o:s=plaintext recursive',
  get: '@print @files all-namespaces/A chunk-size:i=500 field-selector:s ignore-not-found label-columns/L:l no-headers output-watch-events raw:s selector/l:s server-print=true show-kind show-labels sort-by:s subresource:s watch/w watch-only',
  edit: '@print @files @record field-manager:s output-patch save-config subresource:s validate:s windows-line-endings',
  delete:
    '@files all all-namespaces/A cascade:s=background dry-run:s field-selector:s force grace-period:i ignore-not-found interactive/i now output/o:s raw:s selector/l:s timeout:d wait=true',
  rollout: '',
  'rollout history': '@print @files revision:i selector/l:s',
  'rollout pause': '@print @files field-manager:s selector/l:s',
  'rollout restart': '@print @files field-manager:s selector/l:s',
  'rollout resume': '@print @files field-manager:s selector/l:s',
  'rollout status': '@files revision:i selector/l:s timeout:d watch/w=true',
  'rollout undo': '@print @files dry-run:s selector/l:s to-revision:i',
  scale: '@print @files @record all current-replicas:i dry-run:s replicas:i resource-version:s selector/l:s timeout:d',
  autoscale:
    '@print @files @record cpu-percent:i dry-run:s field-manager:s max:i min:i name:s save-config cpu:s memory:s',
  certificate: '',
  'certificate approve': '@print @files force',
  'certificate deny': '@print @files force',
  'cluster-info': '',
  'cluster-info dump': '@print all-namespaces/A namespaces:l output-directory:s pod-running-timeout:d=20s',
  top: '',
  'top node': 'no-headers selector/l:s show-capacity sort-by:s use-protocol-buffers=true show-swap',
  'top pod':
    'all-namespaces/A containers field-selector:s no-headers selector/l:s sort-by:s sum use-protocol-buffers=true show-swap',
  cordon: 'dry-run:s selector/l:s',
  uncordon: 'dry-run:s selector/l:s',
  drain:
    'chunk-size:i=500 delete-emptydir-data disable-eviction dry-run:s force grace-period:i ignore-daemonsets pod-selector:s selector/l:s skip-wait-for-delete-timeout:i timeout:d',
  taint: '@print all dry-run:s field-manager:s overwrite selector/l:s validate:s',
  describe: '@files all-namespaces/A chunk-size:i=500 selector/l:s show-events=true',
  logs: 'all-containers all-pods container/c:s follow/f ignore-errors insecure-skip-tls-verify-backend limit-bytes:i max-log-requests:i=5 pod-running-timeout:d=20s prefix previous/p selector/l:s since:d since-time:s tail:i timestamps',
  attach: 'container/c:s pod-running-timeout:d=1m0s quiet/q stdin/i tty/t',
  exec: 'container/c:s filename/f:l pod-running-timeout:d=1m0s quiet/q stdin/i tty/t',
  'port-forward': 'address:l pod-running-timeout:d=1m0s',
  proxy:
    'accept-hosts:s accept-paths:s address:s=127.0.0.1 api-prefix:s=/ append-server-path disable-filter keepalive:d port/p:i=8001 reject-methods:s reject-paths:s unix-socket/u:s www/w:s www-prefix/P:s=/static/',
  cp: 'container/c:s no-preserve retries:i',
  auth: '',
  'auth can-i': 'all-namespaces/A list no-headers quiet/q subresource:s',
  'auth reconcile': '@print @files dry-run:s remove-extra-permissions remove-extra-subjects',
  'auth whoami': '@print',
  debug:
    'arguments-only attach container/c:s copy-to:s custom:s env:l filename/f:l image:s image-pull-policy:s keep-annotations keep-init-containers=true keep-labels keep-liveness keep-readiness keep-startup profile:s=legacy quiet/q replace same-node set-image:l share-processes=true stdin/i target:s tty/t',
  events: '@print all-namespaces/A chunk-size:i=500 for:s no-headers types:l watch/w',
  diff: '@files concurrency:i=1 field-manager:s force-conflicts prune prune-allowlist:l selector/l:s server-side show-managed-fields',
  apply:
    '@print @files @record all cascade:s=background dry-run:s field-manager:s force force-conflicts grace-period:i openapi-patch=true overwrite=true prune prune-allowlist:l selector/l:s server-side subresource:s timeout:d validate:s wait',
  'apply edit-last-applied': '@print @files @record field-manager:s validate:s windows-line-endings',
  'apply set-last-applied': '@print create-annotation dry-run:s filename/f:l',
  'apply view-last-applied': '@files all output/o:s=yaml selector/l:s',
  patch: '@print @files @record dry-run:s field-manager:s local patch/p:s patch-file:s subresource:s type:s=strategic',
  replace:
    '@print @files @record cascade:s=background dry-run:s field-manager:s force grace-period:i raw:s save-config subresource:s timeout:d validate:s wait',
  wait: '@print all all-namespaces/A field-selector:s filename/f:l for:s local recursive/R=true selector/l:s timeout:d=30s',
  kustomize:
    'as-current-user enable-alpha-plugins enable-helm env/e:l helm-api-versions:l helm-command:s=helm helm-debug helm-kube-version:s load-restrictor:s=LoadRestrictionsRootOnly mount:l network network-name:s=bridge output/o:s',
  label:
    '@print @files @record all all-namespaces/A dry-run:s field-manager:s field-selector:s list local overwrite resource-version:s selector/l:s',
  annotate:
    '@print @files @record all all-namespaces/A dry-run:s field-manager:s field-selector:s list local overwrite resource-version:s selector/l:s',
  completion: '',
  'api-resources': 'api-group:s cached categories:l namespaced=true no-headers output/o:s sort-by:s verbs:l',
  'api-versions': '',
  config: '',
  'config current-context': '',
  'config delete-cluster': '',
  'config delete-context': '',
  'config delete-user': '',
  'config get-clusters': '',
  'config get-contexts': 'no-headers output/o:s',
  'config get-users': '',
  'config rename-context': '',
  'config set': 'set-raw-bytes',
  'config set-cluster':
    'certificate-authority:s embed-certs insecure-skip-tls-verify proxy-url:s server:s tls-server-name:s',
  'config set-context': 'cluster:s current namespace:s user:s',
  'config set-credentials':
    'auth-provider:s auth-provider-arg:l client-certificate:s client-key:s embed-certs exec-api-version:s exec-arg:l exec-command:s exec-env:l exec-interactive-mode:s exec-provide-cluster-info password:s token:s username:s',
  'config unset': '',
  'config use-context': '',
  'config view': '@print flatten merge=true minify raw',
  kuberc: '',
  'kuberc set': 'allowlist-entry:l appendarg:l command:s name:s option:l overwrite policy:s prependarg:l section:s',
  'kuberc view': '@print',
  plugin: '',
  'plugin list': 'name-only',
  version: 'client output/o:s',
};

/** Flags of every command. */
export const GLOBAL =
  'as:s as-group:l as-uid:s as-user-extra:l cache-dir:s certificate-authority:s client-certificate:s client-key:s cluster:s context:s disable-compression help/h insecure-skip-tls-verify kubeconfig:s kuberc:s log-flush-frequency:d match-server-version namespace/n:s password:s profile:s profile-output:s request-timeout:s server/s:s tls-server-name:s token:s user:s username:s v/v:i vmodule:s warnings-as-errors';

/** Flags that later versions add to a command, or define differently. The command '' stands for every command. */
export const LATER_FLAGS: readonly (readonly [
  feature: Feature,
  command: string,
  flag: string,
  deprecation?: string,
])[] = [
  ['KubectlDetachKeys', 'attach', 'detach-keys:s=ctrl-p,ctrl-q'],
  ['KubectlDetachKeys', 'run', 'detach-keys:s=ctrl-p,ctrl-q'],
  ['KubectlExplainMaxDepth', 'explain', 'max-depth:i=0'],
  ['KubectlExplainShorthand', 'explain', 'recursive/R'],
  ['KubectlGeneralDebugProfile', 'debug', 'profile:s=general'],
  ['KubectlProxyURL', '', 'proxy-url:s'],
  [
    'KubectlRunValidation',
    'run',
    'filename/f:l',
    'it is ignored by kubectl run and will be removed in a future release',
  ],
  ['KubectlShowSecrets', 'diff', 'show-secrets'],
  ['KubectlWaitForSeveral', 'wait', 'for:l'],
];

export const GROUPS: Readonly<Record<string, string>> = {
  '@print': 'output/o:s template:s allow-missing-template-keys=true show-managed-fields',
  '@files': 'filename/f:l kustomize/k:s recursive/R',
  '@record': 'record',
};

/** Other names of commands, as they are typed after the command before them. */
export const ALIASES: Readonly<Record<string, string>> = {
  'create cj': 'create cronjob',
  'create cm': 'create configmap',
  'create deploy': 'create deployment',
  'create ing': 'create ingress',
  'create ns': 'create namespace',
  'create pc': 'create priorityclass',
  'create pdb': 'create poddisruptionbudget',
  'create resourcequota': 'create quota',
  'create sa': 'create serviceaccount',
  'create svc': 'create service',
  'config use': 'config use-context',
  'set sa': 'set serviceaccount',
  'top no': 'top node',
  'top nodes': 'top node',
  'top po': 'top pod',
  'top pods': 'top pod',
};

/** What a flag means that is given without a value, where that is allowed. */
export const WITHOUT_VALUE: Readonly<Record<string, string>> = {
  cascade: 'background',
  'dry-run': 'unchanged',
  validate: 'strict',
};

export const DEPRECATED: Readonly<Record<string, string>> = {
  'cpu-percent':
    "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
  record: '--record will be removed in the future',
};
