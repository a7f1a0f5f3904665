/**
 * The values that an API server fills in again when a manifest leaves them out. `replicas` and an autoscaler's `metrics`
 * are not listed, because a reader looks for them.
 * Source: the files defaults.go in kubernetes/pkg/apis
 */
import { goYaml } from '../api/go-yaml.ts';
import type { KubernetesObject } from '../api/object.ts';
import { pullPolicyOf } from '../api/pull-policy.ts';
import { type Fields, fieldsAt, isFields, listAt } from '../api/unvalidated.ts';
import { isBuiltIn } from '../objects/references.ts';

/** A default that depends on the fields beside it. Undefined means that there is none. */
type Derived = (siblings: Fields) => unknown;

/**
 * Defaults by their paths, which pass through lists. They are removed in this order, so the entry `{}` removes a parent
 * that earlier entries have emptied.
 */
type Defaults = Readonly<Record<string, Derived | string | number | boolean | null | readonly unknown[] | Fields>>;

/** A copy without the fields that have their default value. `isRemovable` can limit that to fields of certain names. */
export function withoutDefaults(
  object: KubernetesObject,
  isRemovable: (field: string) => boolean = () => true,
): KubernetesObject {
  const copy: KubernetesObject = JSON.parse(JSON.stringify(object));
  const defaults = isBuiltIn(object) ? BY_KIND[object.kind] : undefined;
  for (const [path, value] of Object.entries(defaults ?? {})) {
    const names = path.split('.');
    const field = names.pop() as string;
    if (!isRemovable(field)) continue;
    for (const parent of parentsAt(fieldsAt(copy), names))
      if (field in parent && isSame(parent[field], typeof value === 'function' ? value(parent) : value))
        delete parent[field];
  }
  return copy;
}

const parentsAt = (root: Fields, names: readonly string[]): Fields[] =>
  names.reduce((parents, name) => parents.flatMap((parent) => parent[name]).filter(isFields), [root]);

const isSame = (value: unknown, other: unknown): boolean =>
  value === other || (typeof value === 'object' && typeof other === 'object' && goYaml(value) === goYaml(other));

/** The same defaults at each of these paths. */
const at = (paths: string | readonly string[], defaults: Defaults): Defaults =>
  Object.fromEntries(
    [paths].flat().flatMap((path) => Object.entries(defaults).map(([inner, value]) => [`${path}.${inner}`, value])),
  );

const HTTP_GET: Defaults = { 'httpGet.scheme': 'HTTP' };

const CONTAINER: Defaults = {
  imagePullPolicy: ({ image }) => pullPolicyOf(String(image)),
  terminationMessagePath: '/dev/termination-log',
  terminationMessagePolicy: 'File',
  resources: {},
  'ports.protocol': 'TCP',
  'env.valueFrom.fieldRef.apiVersion': 'v1',
  'env.valueFrom.resourceFieldRef.divisor': '0',
  ...at(['lifecycle.postStart', 'lifecycle.preStop'], HTTP_GET),
  ...at(['livenessProbe', 'readinessProbe', 'startupProbe'], {
    ...HTTP_GET,
    'grpc.service': '',
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
  }),
};

const CLAIM: Defaults = { 'spec.volumeMode': 'Filesystem' };

const VOLUME: Defaults = {
  ...at(['configMap', 'secret', 'downwardAPI', 'projected'], { defaultMode: 0o644 }),
  ...at(['downwardAPI', 'projected.sources.downwardAPI'], { 'items.fieldRef.apiVersion': 'v1' }),
  ...at('ephemeral.volumeClaimTemplate', { ...CLAIM, metadata: {} }),
  'projected.sources.serviceAccountToken.expirationSeconds': 3600,
  'hostPath.type': '',
};

const POD_SPEC: Defaults = {
  restartPolicy: 'Always',
  dnsPolicy: 'ClusterFirst',
  schedulerName: 'default-scheduler',
  terminationGracePeriodSeconds: 30,
  securityContext: {},
  serviceAccount: ({ serviceAccountName }) => serviceAccountName,
  ...at(['initContainers', 'containers'], CONTAINER),
  ...at('volumes', VOLUME),
};

const TEMPLATE: Defaults = { ...at('template.spec', POD_SPEC), 'template.metadata': {} };

const JOB_SPEC: Defaults = {
  ...TEMPLATE,
  // A Job that has `parallelism` but no `completions` is a work queue, so only both together default to 1.
  parallelism: ({ completions }) => (completions === undefined ? undefined : 1),
  completions: ({ parallelism }) => (parallelism === undefined ? 1 : undefined),
  backoffLimit: ({ backoffLimitPerIndex }) => (backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1),
  podReplacementPolicy: ({ podFailurePolicy }) => (podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed'),
  completionMode: 'NonIndexed',
  manualSelector: false,
  suspend: false,
};

const rollingUpdate = (field: string, limits: Defaults): Defaults => ({
  ...at(field, { ...at('rollingUpdate', limits), rollingUpdate: {}, type: 'RollingUpdate' }),
  [field]: {},
  revisionHistoryLimit: 10,
});

const ALL_PODS = { type: 'Percent', value: 100, periodSeconds: 15 };

const WEBHOOKS: Defaults = at('webhooks', {
  failurePolicy: 'Fail',
  matchPolicy: 'Equivalent',
  namespaceSelector: {},
  objectSelector: {},
  reinvocationPolicy: 'Never',
  timeoutSeconds: 10,
  'clientConfig.service.port': 443,
  'rules.scope': '*',
});

const BY_KIND: Readonly<Record<string, Defaults>> = {
  Pod: at('spec', { ...POD_SPEC, enableServiceLinks: true, serviceAccountName: 'default' }),
  PodTemplate: TEMPLATE,
  ReplicaSet: at('spec', TEMPLATE),
  ReplicationController: at('spec', TEMPLATE),
  Deployment: at('spec', {
    ...TEMPLATE,
    ...rollingUpdate('strategy', { maxSurge: '25%', maxUnavailable: '25%' }),
    progressDeadlineSeconds: 600,
  }),
  DaemonSet: at('spec', { ...TEMPLATE, ...rollingUpdate('updateStrategy', { maxSurge: 0, maxUnavailable: 1 }) }),
  StatefulSet: at('spec', {
    ...TEMPLATE,
    ...rollingUpdate('updateStrategy', { partition: 0, maxUnavailable: 1 }),
    ...at('volumeClaimTemplates', { ...CLAIM, apiVersion: 'v1', kind: 'PersistentVolumeClaim' }),
    ...at('persistentVolumeClaimRetentionPolicy', { whenDeleted: 'Retain', whenScaled: 'Retain' }),
    persistentVolumeClaimRetentionPolicy: {},
    podManagementPolicy: 'OrderedReady',
    serviceName: '',
  }),
  Job: at('spec', JOB_SPEC),
  CronJob: at('spec', {
    ...at('jobTemplate.spec', JOB_SPEC),
    'jobTemplate.metadata': {},
    concurrencyPolicy: 'Allow',
    suspend: false,
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  }),
  Service: at('spec', {
    type: 'ClusterIP',
    sessionAffinity: 'None',
    sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } },
    externalTrafficPolicy: 'Cluster',
    internalTrafficPolicy: 'Cluster',
    allocateLoadBalancerNodePorts: true,
    ipFamilies: ['IPv4'],
    ipFamilyPolicy: 'SingleStack',
    'ports.protocol': 'TCP',
    'ports.targetPort': ({ port }) => port,
  }),
  Endpoints: { 'subsets.ports.protocol': 'TCP' },
  EndpointSlice: { 'ports.protocol': 'TCP' },
  NetworkPolicy: at('spec', {
    ...at(['ingress', 'egress'], { 'ports.protocol': 'TCP' }),
    policyTypes: (spec) => (listAt(spec, 'egress').length > 0 ? ['Ingress', 'Egress'] : ['Ingress']),
  }),
  HorizontalPodAutoscaler: at('spec', {
    ...at('behavior', {
      ...at(['scaleUp', 'scaleDown'], { selectPolicy: 'Max' }),
      'scaleUp.stabilizationWindowSeconds': 0,
      'scaleUp.policies': [{ type: 'Pods', value: 4, periodSeconds: 15 }, ALL_PODS],
      'scaleDown.policies': [ALL_PODS],
      scaleUp: {},
      scaleDown: {},
    }),
    minReplicas: 1,
  }),
  PersistentVolumeClaim: CLAIM,
  PersistentVolume: { ...CLAIM, 'spec.persistentVolumeReclaimPolicy': 'Retain', 'spec.hostPath.type': '' },
  StorageClass: { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' },
  Namespace: { spec: {} },
  Secret: { type: 'Opaque' },
  PriorityClass: { preemptionPolicy: 'PreemptLowerPriority' },
  APIService: { 'spec.service.port': 443 },
  CustomResourceDefinition: at('spec', {
    conversion: { strategy: 'None' },
    'names.singular': ({ kind }) => String(kind).toLowerCase(),
    'names.listKind': ({ kind }) => `${kind}List`,
  }),
  MutatingWebhookConfiguration: WEBHOOKS,
  ValidatingWebhookConfiguration: WEBHOOKS,
};
