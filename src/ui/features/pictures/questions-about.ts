/** The questions that the pictures answer about an object, a component or a problem. */

import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { containersOf, type Template, templateOf } from '../../../model/api/pod-template.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { Finding } from '../../../model/protocol/diagnosis.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { type IdeaName, isViewAddress } from '../../../model/view-addresses.ts';
import type { HealthName } from '../../../words/facts.ts';
import { QUESTIONS } from '../../kit/picture-text.ts';

export interface Question {
  readonly text: string;
  readonly address: string;
}

type Special = keyof typeof QUESTIONS.special;
type Asked = IdeaName | readonly [IdeaName, Special];

function questionOf(asked: Asked, key?: string): Question {
  const [idea, special] = typeof asked === 'string' ? [asked] : asked;
  const address = `idea/${idea}/${key?.replace('//', '/')}`;
  return {
    text: special === undefined ? QUESTIONS.questions[idea] : QUESTIONS.special[special],
    address: key !== undefined && isViewAddress(address) ? address : `idea/${idea}`,
  };
}

const OF_KINDS: Readonly<Partial<Record<string, readonly Asked[]>>> = {
  Service: ['request', 'load', 'labels', 'rules', 'entrances', 'reach'],
  Ingress: ['routes'],
  HTTPRoute: ['routes'],
  Gateway: ['routes'],
  NetworkPolicy: ['reach', 'labels'],
  Node: ['capacity', 'drain'],
  Namespace: ['namespaces', ['reach', 'pairs'], ['access', 'holders']],
  ResourceQuota: ['namespaces'],
  ConfigMap: ['config'],
  Secret: ['config'],
  PersistentVolumeClaim: ['storage'],
  PersistentVolume: ['storage'],
  PodDisruptionBudget: ['drain', 'labels'],
  HorizontalPodAutoscaler: ['autoscaling'],
  ServiceAccount: ['access'],
  Role: ['access'],
  ClusterRole: ['access'],
  RoleBinding: ['access'],
  ClusterRoleBinding: ['access'],
};

const OF_COMPONENTS: Readonly<Partial<Record<string, readonly IdeaName[]>>> = {
  etcd: ['quorum'],
  scheduler: ['capacity', 'placement'],
  'controller-manager': ['replicas'],
  'cloud-controller-manager': ['entrances'],
  'kube-proxy': ['rules'],
  coredns: ['namespaces'],
};

export function questionsAbout(state: ClusterState, selection: Selection | null): Question[] {
  if (selection?.type === 'component')
    return ['cluster' as const, ...(OF_COMPONENTS[componentOf(selection.address)] ?? [])].map((idea) =>
      questionOf(idea),
    );
  const object = selection?.type === 'object' ? state.object(selection.key) : undefined;
  if (selection?.type !== 'object' || object === undefined) return [];
  const template = object.kind === 'Pod' || traitsOf(object.kind).pods ? templateOf(object) : undefined;
  return (template ? ofPods(object, template) : (OF_KINDS[object.kind] ?? [])).map((one) =>
    questionOf(one, selection.key),
  );
}

/** What is wrong comes first, and then only what its spec gives a reason to ask. */
function ofPods(object: KubernetesObject, template: Template): Asked[] {
  const { pods, hasRollouts } = traitsOf(object.kind);
  const containers = containersOf(template);
  const volumes = template.spec.volumes ?? [];
  const isUnplaced = object.kind === 'Pod' && template.spec.nodeName === undefined;
  const isFailing = object.kind === 'Pod' && podState(object as Pod).look === 'crash-loop';
  const reads = ({ env, envFrom }: (typeof containers)[number]): unknown =>
    envFrom?.length || env?.some(({ valueFrom }) => valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef);
  const all: readonly (Asked | false | undefined)[] = [
    isUnplaced && ['capacity', 'unfit'],
    isUnplaced && 'placement',
    isFailing ? ['pod', 'unstarted'] : object.kind === 'Pod' && 'pod',
    pods === 'to-completion' ? 'jobs' : 'replicas',
    hasRollouts && (object.kind === 'Deployment' ? 'rollout' : 'owners'),
    containers.some((one) => one.readinessProbe ?? one.livenessProbe ?? one.startupProbe) && 'probes',
    containers.some(({ resources }) => resources?.limits) && 'limits',
    containers.some(({ ports }) => ports?.length) && 'load',
    (containers.some(reads) || volumes.some(({ configMap, secret }) => configMap ?? secret)) && 'config',
    !isUnplaced && 'storage',
    !isUnplaced && 'reach',
    'access',
  ];
  return all.flatMap((one) => (one ? [one] : []));
}

const OF_PROBLEMS: readonly (readonly [readonly Finding['fact']['say'][], Asked])[] = [
  [
    ['request-too-large', 'no-room', 'room-awaited'],
    ['capacity', 'unfit'],
  ],
  [
    ['no-node-selected', 'no-node-affine', 'nodes-cordoned', 'nodes-tainted', 'fits-nowhere', 'nodes-report'],
    'placement',
  ],
  [
    [
      'disk-elsewhere',
      'claim-ending',
      'class-missing',
      'claim-without-volume',
      'claim-held',
      'claim-in-use',
      'class-without-volumes',
      'claim-has-modes',
      'mount-fails',
      'mount-hides',
      'mount-holds',
      'mount-is-directory',
      'mount-is-file',
      'mount-read-only',
    ],
    'storage',
  ],
  [
    [
      'probe-fails',
      'probe-delayed',
      'probe-too-early',
      'probe-timeout',
      'probe-host',
      'probe-scheme',
      'probe-needs-http',
    ],
    'probes',
  ],
  [
    [
      'reference-missing',
      'image-unavailable',
      'image-not-loaded',
      'image-pulled-anyway',
      'container-cannot-start',
      'container-exits',
      'container-out-of-memory',
      'reference-undefined',
      'reference-needs-shell',
    ],
    ['pod', 'unstarted'],
  ],
  [['quota-reached'], 'namespaces'],
  [['selector-matches-none'], 'labels'],
  [
    [
      'service-without-endpoints',
      'service-without-selector',
      'port-name-missing',
      'port-closed',
      'service-missing',
      'service-has-port',
      'service-lacks-port',
      'call-impossible',
      'requests-outlive-pod',
      'service-was-empty',
      'requests-get-error',
      'requests-fail',
      'port-left-service',
      'requests-recover',
      'port-unnamed',
      'service-name-differs',
      'port-shared',
      'port-of-node',
      'service-link',
      'service-alone',
      'service-closed',
      'service-partly-closed',
      'call-broken',
    ],
    'request',
  ],
  [['policy-blocks', 'policy-blocks-dns', 'policy-ports', 'policy-peers', 'policy-idle'], 'reach'],
  [['job-failed', 'job-cannot-end', 'job-deadline'], 'jobs'],
  [
    ['autoscaler-blind', 'autoscaler-target-wrong', 'autoscaler-target-fixed', 'autoscaler-container-wrong'],
    'autoscaling',
  ],
  [
    [
      'machine-off',
      'machine-booting',
      'agent-stopped',
      'kubelet-exits',
      'kubelet-unheard',
      'node-not-ready',
      'node-missing',
      'component-down',
      'component-has-no-pod',
      'node-port-closed',
      'fault-just-ended',
      'machine-changed',
      'fault-planned',
      'fault-called-off',
      'fault-begun',
      'fault-explained',
      'fault-impossible',
      'fault-healed',
    ],
    'cluster',
  ],
];

export function questionOfProblem(state: ClusterState, { fact, subject, chain, pod }: Finding): Question[] {
  const existing = chain.filter((key) => state.object(key) !== undefined);
  const isOfRules = subject.startsWith('kube-proxy@');
  const asked = isOfRules ? 'rules' : OF_PROBLEMS.find(([kinds]) => kinds.includes(fact.say))?.[1];
  if (existing.length === 0 && !subject.includes('@')) return [];
  if (asked === undefined) return questionsAbout(state, { type: 'object', key: existing[0] ?? '' }).slice(0, 1);
  if (asked === 'cluster' || asked === 'rules') return [questionOf(asked)];
  const isOfService = asked === 'request' || asked === 'reach';
  const service = isOfService ? existing.find((key) => key.startsWith('Service/')) : undefined;
  return [questionOf(asked, service ?? pod ?? existing[0])];
}

export const questionOfFunction = (name: HealthName): Question =>
  questionOf(name === 'etcd' ? 'quorum' : name === 'services' ? 'rules' : 'cluster');
