/** Who asks, after authentication. */
export interface User {
  /** The name; with the groups, where they do not follow from it. */
  readonly id: string;
  readonly name: string;
  readonly groups: readonly string[];
  /** The node whose kubelet it is. */
  readonly node?: string | undefined;
}

const NODE = 'system:node:';
const SERVICE_ACCOUNT = 'system:serviceaccount:';
/** What a certificate's organisation adds. Source: cmd/kubeadm/app/phases/kubeconfig/kubeconfig.go */
const CERTIFICATE_GROUPS: Readonly<Record<string, string>> = {
  'kubernetes-admin': 'kubeadm:cluster-admins',
  'kubernetes-super-admin': 'system:masters',
  'system:apiserver': 'system:masters',
};
const MAX_KNOWN = 20_000;
const known = new Map<string, User>();

/** The user that a request's credentials name, with the groups that follow from them. */
export function userOf(name: string): User {
  let user = known.get(name);
  if (user === undefined) {
    // The organisations of a certificate follow its name, a line each.
    const [own = '', ...organisations] = name.split('\n');
    const node = own.startsWith(NODE) ? own.slice(NODE.length) : undefined;
    user = { id: name, name: own || 'system:anonymous', groups: [...organisations, ...groupsOf(own)], node };
    if (known.size >= MAX_KNOWN) known.clear();
    known.set(name, user);
  }
  return user;
}

/** Somebody whom another one speaks for; groups that are given stand for those that follow from the name. */
export function impersonated(name: string, groups: readonly string[] | undefined): User {
  const user = userOf(name);
  if (groups === undefined || groups.length === 0) return user;
  const all = [...new Set([...groups, 'system:authenticated'])];
  return { id: `${name}\n${all.join('\n')}`, name: user.name, groups: all, node: user.node };
}

function groupsOf(name: string): string[] {
  if (name === '' || name === 'system:anonymous') return ['system:unauthenticated'];
  const all = 'system:authenticated';
  if (name.startsWith(NODE)) return ['system:nodes', all];
  if (name.startsWith(SERVICE_ACCOUNT)) {
    const namespace = name.slice(SERVICE_ACCOUNT.length).split(':')[0];
    return ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, all];
  }
  const group = CERTIFICATE_GROUPS[name];
  return group === undefined ? [all] : [group, all];
}
