/** Operators and controllers name no address. Their roles show that they work through the Kubernetes API, and on what. */

import type { Role, RoleBinding } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { groupBy } from '../lists.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { aggregatedServicesIn, webhookServicesIn } from '../objects/webhooks.ts';
import { roleOf } from './app-roles.ts';
import { HIDDEN_CALLS, listedIn } from './calls.ts';
import type { Known } from './known-calls.ts';

export interface ApiClient {
  readonly workload: KubernetesObject;
  readonly account: string;
  /** The custom resources that it may watch or change, and the built-in ones that it may change. */
  readonly resources: readonly { readonly group: string; readonly name: string }[];
}

/** The name under which a call to the Kubernetes API is hidden. */
export const API_HOST = 'kubernetes';

/** Ordinary apps write these too, to elect a leader or to check a token. */
const ROUTINE = /^(events|leases|endpoints|configmaps|\w+reviews)$|\//;
const WRITES = ['create', 'update', 'patch', 'delete', '*'];

const isCustomGroup = (group: string): boolean => group === '*' || (group.includes('.') && !group.endsWith('.k8s.io'));

const accountOf = (workload: KubernetesObject): string =>
  podTemplateOf(workload)?.spec?.serviceAccountName || 'default';

export function apiClientsAmong(store: ObjectStore, workloads: readonly KubernetesObject[]): ApiClient[] {
  const lasting = workloads.filter(({ kind }) => kind !== 'Job');
  const users = groupBy(lasting, (one) => `${one.metadata.namespace}/${accountOf(one)}`);
  const granted = new Map<string, ApiClient['resources']>();
  const bindings = [...store.list('ClusterRoleBinding'), ...store.list('RoleBinding')] as RoleBinding[];
  for (const binding of bindings)
    for (const { kind, name, namespace } of binding.subjects ?? []) {
      const id = `${namespace || binding.metadata.namespace}/${name}`;
      if (kind === 'ServiceAccount' && users.has(id))
        granted.set(id, [...(granted.get(id) ?? []), ...grantedBy(store, binding)]);
    }
  return [...users].flatMap(([id, all]) => {
    const resources = granted.get(id) ?? [];
    // A shared account does not say which workload needs its roles.
    if (resources.length === 0 || all.length > 1) return [];
    return all
      .filter((one) => !/store|queue/.test(roleOf(one) ?? '') && !listedIn(one, HIDDEN_CALLS).includes(API_HOST))
      .map((workload) => ({ workload, account: accountOf(workload), resources }));
  });
}

export interface ApiServerCall {
  readonly service: string;
  readonly purpose: 'admission' | 'aggregated';
}

/** The Services of these workloads that the API server calls. */
export function apiServerCallsTo(store: ObjectStore, { behind }: Known): ApiServerCall[] {
  const hooks = webhookServicesIn(store);
  const aggregated = aggregatedServicesIn(store);
  return [...behind].flatMap(([service, [workload]]): ApiServerCall | [] => {
    if (workload === undefined) return [];
    if (hooks.includes(service)) return { service, purpose: 'admission' };
    return aggregated.includes(service) ? { service, purpose: 'aggregated' } : [];
  });
}

function grantedBy(store: ObjectStore, { metadata, roleRef: { kind, name } }: RoleBinding): ApiClient['resources'] {
  const role = store.get(kind, kind === 'Role' ? (metadata.namespace ?? '') : '', name) as Role | undefined;
  return (role?.rules ?? []).flatMap(({ apiGroups, resources, verbs }) =>
    (apiGroups ?? [])
      .filter((group) => verbs.some((verb) => WRITES.includes(verb) || (verb === 'watch' && isCustomGroup(group))))
      .flatMap((group) => (resources ?? []).flatMap((name) => (ROUTINE.test(name) ? [] : { group, name }))),
  );
}
