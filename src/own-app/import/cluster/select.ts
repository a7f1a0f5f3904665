/** Which of a dump's objects and fields go into the copy. Nothing has validated them yet. */

import { part } from '../../../engine/kernel/parts.ts';
import { groupOf, type KubernetesObject } from '../../../model/api/object.ts';
import { type Fields, fieldsAt, listAt, remove, stringsIn, valueAt } from '../../../model/api/unvalidated.ts';
import { COPIED_AT_MS } from '../../../model/dump/cluster-copy.ts';
import { dropSecretValues } from '../../../model/dump/secrets.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import type { Entry } from '../build.ts';
import { inCurrentVersion } from '../old-versions.ts';
import { type Dump, fullNameOf } from './dump.ts';

export const COPIED_KINDS: ReadonlySet<string> = new Set([
  ...WORKLOAD_KINDS,
  'ClusterRole',
  'ClusterRoleBinding',
  'ConfigMap',
  'CSIDriver',
  'Endpoints',
  'EndpointSlice',
  'HorizontalPodAutoscaler',
  'Ingress',
  'IngressClass',
  'LimitRange',
  'Namespace',
  'NetworkPolicy',
  'Node',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Pod',
  'PodDisruptionBudget',
  'PriorityClass',
  'ResourceQuota',
  'Role',
  'RoleBinding',
  'RuntimeClass',
  'Secret',
  'Service',
  'ServiceAccount',
  'StorageClass',
]);

/** A drill has other results with these kinds, and no other object tells whether the cluster has any. */
const DECISIVE_KINDS = ['Pod', 'Service', 'PodDisruptionBudget', 'NetworkPolicy', 'Ingress', 'ClusterRoleBinding'];

/** No controller in the copy would remove any other finalizer. */
const OWN_FINALIZER = /^(kubernetes\.io\/pvc?-protection|batch\.kubernetes\.io\/job-tracking)$/;

export function addObjects(dump: Dump, entries: readonly Entry[]): void {
  const all = entries.map(({ object }) => object);
  dropSecretValues(all.filter((one) => !isHelmRelease(one)));
  moveTimes(all);
  const selecting = new Set(
    all.filter((one) => one.kind === 'Service' && valueAt(one, 'spec', 'selector')).map(fullNameOf),
  );
  selecting.add('default/kubernetes');
  for (const { object, path } of entries) {
    if (isHelmRelease(object)) dump.note('leftOut', 'helm.sh/release.v1');
    else if (ROUTE_KIND.test(object.kind) || canRefusePods(object))
      dump.note('unplayed', `${object.kind} ${fullNameOf(object)}`);
    else if (!isBuiltIn(object)) dump.note('custom', `*.${groupOf(object.apiVersion)}`);
    else if (!COPIED_KINDS.has(object.kind)) dump.note('leftOut', object.kind);
    else if (!isMadeAgain(object, selecting)) dump.add(inCurrentVersion(withoutForeignFields(object)), path);
  }
  for (const secret of dump.list('Secret')) dump.note('secrets', fullNameOf(secret));
  for (const kind of DECISIVE_KINDS) if (!all.some((one) => one.kind === kind)) dump.note('kinds', kind);
}

/** These publish Services, which get no requests without them. */
const ROUTE_KIND = /^((HTTP|GRPC|TCP|TLS|Ingress)?Route|VirtualService|HTTPProxy)$/;

/** While such a webhook is down, no pod is replaced. */
const canRefusePods = (object: KubernetesObject): boolean =>
  listAt(object, 'webhooks')
    .filter(({ failurePolicy }) => failurePolicy !== 'Ignore')
    .flatMap((webhook) => listAt(webhook, 'rules'))
    .some(
      ({ apiGroups, resources }) =>
        stringsIn(apiGroups).some((group) => group === '' || group === '*') &&
        stringsIn(resources).some((resource) => /^(pods|\*)(\/|$)/.test(resource)),
    );

const isHelmRelease = (object: KubernetesObject): boolean => valueAt(object, 'type') === 'helm.sh/release.v1';

/** These hold the real cluster's addresses and certificate. `selecting` has the Services whose endpoints are pods. */
function isMadeAgain(object: KubernetesObject, selecting: ReadonlySet<string>): boolean {
  const { kind, metadata } = object;
  if (kind === 'ConfigMap') return metadata.name === 'kube-root-ca.crt';
  const isManaged = /controller\.k8s\.io$/.test(String(metadata.labels?.['endpointslice.kubernetes.io/managed-by']));
  return kind.startsWith('Endpoint') && (isManaged || selecting.has(fullNameOf(object)));
}

/** Changes the object in place. Addresses belong to the real cluster's networks, and are often redacted. */
function withoutForeignFields(object: KubernetesObject): KubernetesObject {
  const metadata = fieldsAt(object, 'metadata');
  const spec = fieldsAt(object, 'spec');
  const status = fieldsAt(object, 'status');
  remove(metadata, 'resourceVersion', 'selfLink', 'managedFields');
  if (Array.isArray(metadata.finalizers) && !metadata.deletionTimestamp)
    metadata.finalizers = metadata.finalizers.filter((name) => OWN_FINALIZER.test(name));
  switch (object.kind) {
    case 'Node':
      remove(spec, 'podCIDR', 'podCIDRs');
      remove(status, 'addresses', 'images');
      break;
    case 'Pod':
      remove(spec, 'ephemeralContainers');
      remove(status, 'podIP', 'podIPs', 'hostIP', 'hostIPs', 'ephemeralContainerStatuses');
      break;
    case 'Service':
      if (spec.clusterIP !== 'None') remove(spec, 'clusterIP');
      remove(spec, 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'loadBalancerIP');
      if (spec.type !== 'ExternalName') Object.assign(spec, { ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' });
      if (spec.clusterIP) spec.clusterIPs = [spec.clusterIP];
      break;
    case 'Job':
      // Before v1.27, the generated selector had other labels.
      if (!valueAt(spec, 'selector', 'matchLabels', 'batch.kubernetes.io/controller-uid')) spec.manualSelector = true;
      break;
    case 'RuntimeClass':
      fieldsAt(object).handler = 'runc';
      break;
    case 'CronJob':
      // Otherwise it would make up at once for a run that it has missed only by the model's calendar.
      fieldsAt(object).status = { ...status, lastScheduleTime: part('cluster-copy').toRFC3339(0) };
  }
  return object;
}

const TIME_FIELD = /(Time|Timestamp|edAt|timeAdded)$/;

/** Moves all times by the same amount, in place, so that objects keep their ages in the model's calendar. */
function moveTimes(objects: readonly KubernetesObject[]): void {
  const times: { readonly fields: Fields; readonly name: string; readonly ms: number }[] = [];
  const collect = (value: unknown, isDeep: boolean): void => {
    if (typeof value !== 'object' || value === null) return;
    for (const [name, inner] of Object.entries(value)) {
      const ms = typeof inner === 'string' && TIME_FIELD.test(name) ? Date.parse(inner) : 0;
      if (ms > 0) times.push({ fields: value as Fields, name, ms });
      else if (isDeep) collect(inner, true);
    }
  };
  for (const object of objects.filter(isBuiltIn)) {
    collect(object.metadata, false);
    collect([valueAt(object, 'status'), listAt(object, 'spec', 'taints')], true);
  }
  // The time of a deletion lies in the future, by its grace period.
  const takenAt = times.reduce((last, { name, ms }) => (name === 'deletionTimestamp' ? last : Math.max(last, ms)), 0);
  const { toRFC3339 } = part('cluster-copy');
  for (const { fields, name, ms } of times) fields[name] = toRFC3339(ms - (takenAt || ms) + COPIED_AT_MS);
}
