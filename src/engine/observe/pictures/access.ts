import type { RoleBinding } from '../../../model/api/generated/types.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import {
  type Access,
  type BoundRole,
  type Holder,
  type Identity,
  type Permits,
  POWERS,
  type Power,
  type Resource,
  type Rights,
  userNameOf,
  VERBS,
} from '../../../model/pictures/access.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { Grant } from '../../../model/views/request-path.ts';
import { SERVED_KINDS } from '../../api/kinds/index.ts';
import { impersonated } from '../../components/apiserver/authentication.ts';
import { allowingBinding, bindingsOf } from '../../components/apiserver/authorization/rbac.ts';
import type { ApiServerProcess, ApiServerState } from '../../components/apiserver/state.ts';
import type { Inspected } from './inspected.ts';

const COMMON: readonly Resource[] = [
  { group: '', name: 'pods' },
  { group: '', name: 'secrets' },
  { group: 'apps', name: 'deployments' },
];

function serverOf({ kernel }: Inspected): ApiServerState | undefined {
  for (const { component, state } of kernel.processes.values())
    if (component === 'apiserver' && (state as ApiServerProcess).server.objects.size > 0)
      return (state as ApiServerProcess).server;
  return undefined;
}

const grantsOf = ({ objects }: ApiServerState, who: Identity): Grant[] =>
  bindingsOf(
    objects,
    who.kind === 'Group' ? { name: '', groups: [who.name] } : impersonated(userNameOf(who), undefined),
  );

const isOwn = ({ binding }: Grant): boolean =>
  !/^system:(basic-user|discovery|public-info-viewer|service-account-issuer)/.test(binding);

export function rights(cluster: Inspected, { who }: QuestionOf<'rights'>): Rights | null {
  const server = serverOf(cluster);
  if (server === undefined) return null;
  const grants = grantsOf(server, who).filter(isOwn);
  const rules = grants.flatMap((grant) =>
    grant.rules.map(({ apiGroups, resources, nonResourceURLs, verbs, resourceNames }) => ({
      role: boundRoleOf(grant).role,
      ...(grant.namespace !== '' && { namespace: grant.namespace }),
      resources: [
        ...(resources ?? []).flatMap((name) => (apiGroups ?? []).map((group) => (group ? `${name}.${group}` : name))),
        ...(nonResourceURLs ?? []),
      ],
      verbs,
      ...(resourceNames?.length && { names: resourceNames }),
    })),
  );
  const names = [...new Set(rules.flatMap(({ names = [] }) => names))];
  const has = (power: Power, namespace: string, name: string): boolean =>
    POWERS[power].resources.split(' ').some((written) => {
      const [path = '', group = ''] = written.split(/\.(.*)/);
      const [plural = '', subresource = ''] = path.split('/');
      // A RoleBinding can let somebody bind a ClusterRole in its namespace, but users and groups are in none.
      const scope = /^(users|groups)$/.test(plural)
        ? ''
        : power === 'roles'
          ? namespace
          : scopeOf(cluster, { group, name: path }, namespace);
      const asked = { resource: { group, plural }, subresource, namespace: scope, name };
      return POWERS[power].verbs
        .split(' ')
        .some(
          (verb) => (name === '' || verb !== 'create' || subresource) && allowingBinding(grants, { ...asked, verb }),
        );
    });
  const namespaces = [...new Set(grants.flatMap(({ namespace }) => namespace || []))];
  const powers = (Object.keys(POWERS) as Power[]).flatMap((power): Rights['powers'] => {
    if (has(power, '', '')) return [{ power }];
    const isNamed = (namespace: string): boolean => names.some((name) => has(power, namespace, name));
    const everywhere = isNamed('');
    return [
      ...namespaces.flatMap((namespace) => {
        if (has(power, namespace, '')) return { power, namespace };
        return !everywhere && isNamed(namespace) ? ({ power, namespace, isByName: true } as const) : [];
      }),
      ...(everywhere ? [{ power, isByName: true } as const] : []),
    ];
  });
  return { roles: [...new Set(grants.map((grant) => boundRoleOf(grant).role))], rules, powers };
}

export function access(cluster: Inspected, { who, namespace }: QuestionOf<'access'>): Access | null {
  const server = serverOf(cluster);
  if (server === undefined) return null;
  const grants = grantsOf(server, who);
  const own = grants.filter(isOwn);
  const named = own
    .flatMap(({ rules }) => rules)
    .flatMap(({ apiGroups, resources }) =>
      (resources ?? []).flatMap((name) => (apiGroups ?? []).map((group) => ({ group, name }))),
    )
    // A rule for every group is shown with the group that has the resource, if that is a common one.
    .map((one) => (one.group === '*' ? (COMMON.find(({ name }) => name === one.name) ?? one) : one));
  const distinct = new Map([...COMMON, ...named].map((one) => [`${one.group}/${one.name}`, one]));
  const rows = [...distinct.values()].map((resource) => ({
    resource,
    permits: permitsOf(grants, resource, scopeOf(cluster, resource, namespace)),
  }));
  return { roles: own.map(boundRoleOf), rows };
}

export function whoMay(cluster: Inspected, { resource, namespace }: QuestionOf<'whoMay'>): Holder[] | null {
  const server = serverOf(cluster);
  if (server === undefined) return null;
  const bindings = [...cluster.list('RoleBinding', namespace), ...cluster.list('ClusterRoleBinding')] as RoleBinding[];
  const named = bindings.flatMap(({ metadata, subjects }) =>
    (subjects ?? []).map(({ kind, name, namespace: home }) =>
      kind === 'ServiceAccount' ? { kind, name, namespace: home || metadata.namespace } : { kind, name },
    ),
  ) as Identity[];
  return [...new Map(named.map((who) => [`${who.kind} ${userNameOf(who)}`, who])).values()]
    .map((who) => ({ who, permits: permitsOf(grantsOf(server, who), resource, scopeOf(cluster, resource, namespace)) }))
    .filter(({ permits }) => Object.keys(permits).length > 0);
}

/** A RoleBinding grants nothing on a resource that is outside every namespace. */
function scopeOf(cluster: Inspected, { group, name }: Resource, namespace: string): string {
  const [plural] = name.split('/');
  const definition = cluster.get('CustomResourceDefinition', '', `${plural}.${group}`) as
    | { spec?: { scope?: string } }
    | undefined;
  const kind = SERVED_KINDS.find((one) => one.group === group && one.plural === plural);
  return kind?.namespaced === false || definition?.spec?.scope === 'Cluster' ? '' : namespace;
}

function permitsOf(grants: readonly Grant[], { group, name: path }: Resource, namespace: string): Permits {
  const [plural = '', subresource = ''] = path.split('/');
  const names = grants.flatMap(({ rules }) => rules.flatMap(({ resourceNames }) => resourceNames ?? []));
  return Object.fromEntries(
    VERBS.flatMap((verb) => {
      const asked = {
        verb,
        resource: { group, plural },
        subresource,
        namespace,
      };
      const forAll = allowingBinding(grants, { ...asked, name: '' });
      // The name of an object that is being created is not known when the request is authorized.
      const candidates = forAll !== undefined || (verb === 'create' && subresource === '') ? [] : names;
      const byName = candidates.map((name) => allowingBinding(grants, { ...asked, name })).find(Boolean);
      const grant = forAll ?? byName;
      return grant === undefined ? [] : [[verb, { ...boundRoleOf(grant), ...(byName && { isByName: true }) }]];
    }),
  );
}

function boundRoleOf({ binding, namespace, role }: Grant): BoundRole {
  const [kind = '', name = ''] = role.split(' ');
  return {
    binding: keyOf(namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding', namespace, binding),
    role: keyOf(kind, kind === 'Role' ? namespace : '', name),
  };
}
