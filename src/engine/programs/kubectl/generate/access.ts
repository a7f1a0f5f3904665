import type { KubernetesObject } from '../../../../model/api/object.ts';
import { distinct } from '../../../../model/lists.ts';
import type { Run } from '../../laptop/program.ts';
import { resources } from '../discovery.ts';
import { wrong } from '../failure.ts';
import type { Kubectl } from '../kubectl.ts';
import { needed, object } from './workloads.ts';

const RBAC = 'rbac.authorization.k8s.io';
const VERBS = new Set(
  '* get delete list create update patch watch proxy deletecollection use bind impersonate escalate'.split(' '),
);

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/create/create_role.go, create_clusterrole.go */
export function* role(kubectl: Kubectl, name: string): Run<KubernetesObject> {
  const { flags, command } = kubectl;
  const kind = command.endsWith('clusterrole') ? 'ClusterRole' : 'Role';
  const aggregation = flags.text('aggregation-rule');
  if (aggregation !== '') {
    const matchLabels = Object.fromEntries(aggregation.split(',').map((pair) => pair.split(/=([\s\S]*)/, 2)));
    const rule = { aggregationRule: { clusterRoleSelectors: [{ matchLabels }] }, rules: null };
    return object(`${RBAC}/v1`, kind, name, rule);
  }
  const verbs = distinct(flags.list('verb'));
  const names = flags.list('resource-name');
  const urls = flags.list('non-resource-url');
  if (verbs.length === 0) throw wrong('at least one verb must be specified');
  for (const verb of verbs) if (!VERBS.has(verb)) kubectl.err(`Warning: '${verb}' is not a standard resource verb\n`);
  const wanted = distinct(flags.list('resource'));
  if (wanted.length === 0 && urls.length === 0) throw wrong('at least one resource must be specified');
  const byGroup = new Map<string, string[]>();
  const known = yield* resources(kubectl);
  for (const text of wanted) {
    const [whole = '', subresource] = text.split(/\/([\s\S]*)/, 2);
    const [word = '', group] = whole.split(/\.([\s\S]*)/, 2);
    const found = known.find(
      (entry) =>
        (group === undefined || entry.group === group) &&
        [entry.plural, entry.singular, ...entry.shortNames].includes(word.toLowerCase()),
    );
    if (found === undefined && word !== '*')
      throw wrong(`the server doesn't have a resource type ${JSON.stringify(word)}`);
    const place = found?.group ?? group ?? '';
    const resource = `${found?.plural ?? word}${subresource === undefined ? '' : `/${subresource}`}`;
    byGroup.set(place, distinct([...(byGroup.get(place) ?? []), resource]));
  }
  const rules = [...byGroup]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, list]) => ({
      apiGroups: [group],
      ...(names.length > 0 && { resourceNames: names }),
      resources: list,
      verbs,
    }));
  const all = urls.length > 0 ? [...rules, { nonResourceURLs: urls, verbs }] : rules;
  return object(`${RBAC}/v1`, kind, name, { rules: all });
}

/** Source: pkg/cmd/create/create_rolebinding.go, create_clusterrolebinding.go */
export function binding(kubectl: Kubectl, name: string): KubernetesObject {
  const { flags, command } = kubectl;
  const isCluster = command.endsWith('clusterrolebinding');
  const own = isCluster ? '' : flags.text('role');
  const cluster = flags.text('clusterrole');
  if (isCluster) needed(kubectl, 'clusterrole');
  else if ((own === '') === (cluster === '')) throw wrong('exactly one of clusterrole or role must be specified');
  const subjects = [
    ...flags.list('user').map((user) => ({ apiGroup: RBAC, kind: 'User', name: user })),
    ...flags.list('group').map((group) => ({ apiGroup: RBAC, kind: 'Group', name: group })),
    ...flags.list('serviceaccount').map((text) => {
      const [namespace, account, ...more] = text.split(':');
      if (!namespace || !account || more.length > 0) throw wrong('serviceaccount must be <namespace>:<name>');
      return { kind: 'ServiceAccount', name: account, namespace };
    }),
  ];
  const roleRef = { apiGroup: RBAC, kind: own === '' ? 'ClusterRole' : 'Role', name: own || cluster };
  const kind = isCluster ? 'ClusterRoleBinding' : 'RoleBinding';
  return object(`${RBAC}/v1`, kind, name, { roleRef, ...(subjects.length > 0 && { subjects }) });
}
