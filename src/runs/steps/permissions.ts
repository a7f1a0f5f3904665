/** Counts what somebody may do beyond a list, which no number of single questions to the API server can rule out. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { fieldAt, valuesAt } from './fields.ts';

interface Subject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

interface Rule {
  readonly verbs?: readonly string[];
  readonly resources?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
}

/** `allowed` is written like `get,list pods,pods/log; list nodes`. */
export function permissionsBeyond(cluster: SimulatedCluster, allowed: string, condition: Condition): number {
  const listed = allowed.split(';').flatMap((part) => {
    const [verbs = '', resources = ''] = part.trim().replace(/,\s+/g, ',').split(/\s+/);
    return pairsOf({ verbs: verbs.split(','), resources: resources.split(',') });
  });
  return permissionsOf(cluster, condition).filter((pair) => !listed.includes(pair)).length;
}

/** What the user in `as` may do and others may not, each as a verb and a resource. */
export function permissionsOf(cluster: SimulatedCluster, { as = '', namespace = 'default' }: Condition): string[] {
  const granted = [
    ...cluster.list('ClusterRoleBinding'),
    ...cluster.list('RoleBinding', namespace === '*' ? undefined : namespace),
  ]
    .filter((binding) => !isBuiltIn(binding) && isBoundTo(binding, as))
    .flatMap((binding) => rulesOf(cluster, binding))
    .flatMap(pairsOf);
  return [...new Set(granted)];
}

const pairsOf = ({ verbs = [], resources = [], nonResourceURLs = [] }: Rule): string[] =>
  verbs.flatMap((verb) => [...resources, ...nonResourceURLs].map((resource) => `${verb} ${resource}`));

/** The API server's own bindings give every user some permissions, such as discovery. */
const isBuiltIn = (binding: KubernetesObject): boolean =>
  binding.metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined &&
  String(fieldAt(binding, 'roleRef.name')).startsWith('system:');

function isBoundTo(binding: KubernetesObject, user: string): boolean {
  const home = /^system:serviceaccount:([^:]+):/.exec(user)?.[1];
  const groups = [
    'system:authenticated',
    ...(home ? ['system:serviceaccounts', `system:serviceaccounts:${home}`] : []),
  ];
  return (valuesAt(binding, ['subjects', '*']) as Subject[]).some(({ kind, name, namespace }) => {
    if (kind === 'Group') return groups.includes(name);
    return (
      user === (kind === 'User' ? name : `system:serviceaccount:${namespace ?? binding.metadata.namespace}:${name}`)
    );
  });
}

function rulesOf(cluster: SimulatedCluster, binding: KubernetesObject): Rule[] {
  const kind = String(fieldAt(binding, 'roleRef.kind'));
  const role = cluster
    .list(kind, kind === 'Role' ? binding.metadata.namespace : undefined)
    .find(({ metadata }) => metadata.name === fieldAt(binding, 'roleRef.name'));
  return valuesAt(role, ['rules', '*']) as Rule[];
}
