/** The configuration that every cluster has. Source: staging/src/k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap/default.go */
import type {
  FlowSchema,
  FlowSubject,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
} from '../../../../model/api/generated/types.ts';

const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';
const named = (name: string) => ({ name, annotations: { 'apf.kubernetes.io/autoupdate-spec': 'true' }, generation: 1 });

const level = (name: string, spec: PriorityLevelConfiguration['spec']): PriorityLevelConfiguration => ({
  apiVersion,
  kind: 'PriorityLevelConfiguration',
  metadata: named(name),
  spec,
});

const limited = (name: string, shares: number, lendablePercent: number, queues?: number, handSize = 6) =>
  level(name, {
    type: 'Limited',
    limited: {
      nominalConcurrencyShares: shares,
      limitResponse: queues
        ? { type: 'Queue', queuing: { queues, handSize, queueLengthLimit: 50 } }
        : { type: 'Reject' },
      lendablePercent,
    },
  });

export const DEFAULT_LEVELS: readonly PriorityLevelConfiguration[] = [
  limited('catch-all', 5, 0),
  level('exempt', { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } }),
  limited('global-default', 20, 50, 128),
  limited('leader-election', 10, 0, 16, 4),
  limited('node-high', 40, 25, 64),
  limited('system', 30, 33, 64),
  limited('workload-high', 40, 50, 128),
  limited('workload-low', 100, 90, 128),
];

const ALL = ['*'];
const group = (name: string): FlowSubject => ({ kind: 'Group', group: { name } });
const user = (name: string): FlowSubject => ({ kind: 'User', user: { name } });
const EVERYBODY = [group('system:unauthenticated'), group('system:authenticated')];
const NODES = [group('system:nodes')];
const MANAGER = user('system:kube-controller-manager');
const SCHEDULER = user('system:kube-scheduler');
const KUBE_SYSTEM: FlowSubject = { kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name: '*' } };

type Requests = Omit<PolicyRulesWithSubjects, 'subjects'>;

const EVERYTHING: Requests = {
  resourceRules: [{ verbs: ALL, apiGroups: ALL, resources: ALL, clusterScope: true, namespaces: ALL }],
  nonResourceRules: [{ verbs: ALL, nonResourceURLs: ALL }],
};
const leases = (verbs: string[]) => ({
  verbs,
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  namespaces: ALL,
});

const schema = (
  name: string,
  levelName: string,
  matchingPrecedence: number,
  type: 'ByUser' | 'ByNamespace' | undefined,
  subjects: FlowSubject[],
  requests = EVERYTHING,
): FlowSchema => ({
  apiVersion,
  kind: 'FlowSchema',
  metadata: named(name),
  spec: {
    priorityLevelConfiguration: { name: levelName },
    matchingPrecedence,
    ...(type && { distinguisherMethod: { type } }),
    rules: [{ subjects, ...requests }],
  },
});

export const DEFAULT_SCHEMAS: readonly FlowSchema[] = [
  schema('exempt', 'exempt', 1, undefined, [group('system:masters')]),
  schema('probes', 'exempt', 2, undefined, EVERYBODY, {
    nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
  }),
  schema('system-leader-election', 'leader-election', 100, 'ByUser', [MANAGER, SCHEDULER, KUBE_SYSTEM], {
    resourceRules: [leases(['get', 'create', 'update'])],
  }),
  schema('system-node-high', 'node-high', 400, 'ByUser', NODES, {
    resourceRules: [
      { verbs: ALL, apiGroups: [''], resources: ['nodes', 'nodes/status'], clusterScope: true, namespaces: ALL },
      leases(ALL),
    ],
  }),
  schema('system-nodes', 'system', 500, 'ByUser', NODES),
  schema('kube-controller-manager', 'workload-high', 800, 'ByNamespace', [MANAGER]),
  schema('kube-scheduler', 'workload-high', 800, 'ByNamespace', [SCHEDULER]),
  schema('kube-system-service-accounts', 'workload-high', 900, 'ByNamespace', [KUBE_SYSTEM]),
  schema('service-accounts', 'workload-low', 9000, 'ByUser', [group('system:serviceaccounts')]),
  schema('global-default', 'global-default', 9900, 'ByUser', EVERYBODY),
  schema('catch-all', 'catch-all', 10000, 'ByUser', EVERYBODY),
];
