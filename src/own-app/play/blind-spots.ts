/** What can pass a drill and still fail in a real cluster. A report names these beside its results. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Deployment, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { fieldsAt, listAt, valueAt } from '../../model/api/unvalidated.ts';
import { type AppMap, appMapOf } from '../../model/apps/app-map.ts';
import type { Unconfirmed } from '../../model/apps/evidence.ts';
import { isMissingStore, unsetServersOf } from '../../model/apps/missing-servers.ts';
import { keepsData } from '../../model/apps/outside-calls.ts';
import { portsAt, staleAddressesOf } from '../../model/apps/stale-addresses.ts';
import { ownWorkloadsIn } from '../../model/drill/app-accounts.ts';
import type { AbsentServer, Survey } from '../../model/drill/survey.ts';
import { keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { exclusiveClaimsOf } from './shared-volumes.ts';
import type { Traffic } from './traffic.ts';
import { appOf, objectAt, replicasOf } from './workloads.ts';

export function unprobedAmong(cluster: SimulatedCluster, workloads: readonly string[]): string[] {
  // A Service without ports only gives its pods names in DNS.
  const hasPorts = (key: string): boolean => Boolean(objectAt<Service>(cluster, key)?.spec.ports?.length);
  const { behind, calls } = appMapOf(cluster);
  const isServing = (key: string): boolean => hasPorts(key) || calls.some(({ service }) => service === key);
  const served = new Set([...behind].flatMap(([key, some]) => (isServing(key) ? some.map(keyIn) : [])));
  return workloads.filter((key) => served.has(key) && !hasProbe(objectAt(cluster, key) as KubernetesObject));
}

export const hasProbe = (workload: KubernetesObject): boolean =>
  podTemplateOf(workload)?.spec?.containers.some(
    ({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe,
  ) === true;

/** No failure can harm these, so nothing else would mention them. */
export const scaledToZeroIn = (cluster: SimulatedCluster): Unconfirmed[] =>
  appMapOf(cluster)
    .workloads.filter((one) => one.kind !== 'DaemonSet' && replicasOf(one) === 0)
    .map((one) => ({
      question: 'idle',
      name: `idle/${one.metadata.name}`,
      found: { say: 'idle', object: keyIn(one) },
    }));

/** Without those of the calls that have failed when they were played, which have a warning. */
export const staleAddressesIn = (cluster: SimulatedCluster, { calls }: Traffic): Unconfirmed[] =>
  [...appOf(cluster), ...ownWorkloadsIn(cluster).filter(({ kind }) => kind.endsWith('Job'))].flatMap((workload) =>
    staleAddressesOf(cluster, workload).filter(
      ({ service }) =>
        !calls.some(({ from, to, off }) => from === keyIn(workload) && to === service && off === 'failing'),
    ),
  );

export const portsOfServices = (cluster: SimulatedCluster, { behind }: AppMap): Survey['ports'] =>
  Object.fromEntries([...behind.keys()].map((key) => [key, portsAt(cluster, objectAt(cluster, key) as Service)]));

/** Whether a rollout starts the new pod while the old one still has a volume that only one node can attach. */
export function sharesVolume(cluster: SimulatedCluster, key: string): boolean {
  const workload = objectAt(cluster, key) as Deployment;
  const { kind, spec } = workload;
  if (kind !== 'Deployment' || spec.strategy?.type === 'Recreate') return false;
  if (Number.parseInt(`${spec.strategy?.rollingUpdate?.maxSurge}`, 10) === 0) return false;
  // If all old pods may stop at once, they release the volume without waiting for the new one.
  const unavailable = spec.strategy?.rollingUpdate?.maxUnavailable;
  if (unavailable === '100%' || Number(unavailable) >= (spec.replicas ?? 1)) return false;
  return exclusiveClaimsOf(cluster, workload).length > 0;
}

/** Without the answer of a strict admission webhook, the API server refuses a request. */
export const webhooksIn = (cluster: SimulatedCluster): { service: string; resources: string[]; isStrict: boolean }[] =>
  ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration']
    .flatMap((kind) => cluster.list(kind))
    .flatMap((one) => listAt(one, 'webhooks'))
    .map((hook) => {
      const { namespace, name } = fieldsAt(hook, 'clientConfig', 'service');
      const resources = listAt(hook, 'rules').flatMap((rule) => (rule.resources ?? []) as string[]);
      return {
        service: keyOf('Service', `${namespace}`, `${name}`),
        resources,
        isStrict: valueAt(hook, 'failurePolicy') !== 'Ignore',
      };
    });

/** A custom kind may have the name of a built-in one, such as Job. */
export const customObjects = (cluster: SimulatedCluster): KubernetesObject[] =>
  cluster
    .list('CustomResourceDefinition')
    .flatMap((one) =>
      cluster
        .list(`${valueAt(one, 'spec', 'names', 'kind')}`)
        .filter(({ apiVersion }) => apiVersion.startsWith(`${valueAt(one, 'spec', 'group')}/`)),
    );

export function absentServersIn(cluster: SimulatedCluster): AbsentServer[] {
  const { workloads, calls, outside } = appMapOf(cluster, appOf(cluster));
  return [
    ...workloads.flatMap((one) =>
      unsetServersOf(cluster, one).map(({ name }): AbsentServer => ({ name, from: keyIn(one), why: 'unset' })),
    ),
    ...calls
      .filter((call) => isMissingStore(cluster, call))
      .map(({ from, service }): AbsentServer => ({ name: splitKey(service).name, from, why: 'missing' })),
    ...outside.filter(keepsData).map(({ from, host }): AbsentServer => ({ name: host, from, why: 'outside' })),
  ];
}
