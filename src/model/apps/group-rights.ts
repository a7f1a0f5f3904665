/** Rights that no list of known dangers can name: wildcards, and writes to the resources of any API group. */
import type { Rights } from '../pictures/access.ts';
import { type Risk, risksOf, rolesGranting } from './risks.ts';

export interface GroupRight {
  /** With `anything` and `readAll`, on every resource of the groups. With `change`, on some of them. */
  readonly may: 'anything' | 'changeAll' | 'change' | 'readAll';
  /** The core group is called `core`. */
  readonly groups: readonly string[];
  /** Without it, in the whole cluster. */
  readonly namespace?: string;
  readonly roles: readonly string[];
}

const WRITE = /^(\*|create|update|patch|delete(collection)?)$/;
/** Ordinary apps write to these groups, or the known dangers cover them. */
const ORDINARY = /^(core|apps|batch|extensions|(events|coordination|authentication|authorization)\.k8s\.io)$/;
const WIDEST_FIRST: readonly GroupRight['may'][] = ['anything', 'changeAll', 'change', 'readAll'];

function mayOf(name: string, group: string, verbs: readonly string[]): GroupRight['may'] | undefined {
  const writes = verbs.some((verb) => WRITE.test(verb));
  if (name === '*') return verbs.includes('*') ? 'anything' : writes ? 'changeAll' : 'readAll';
  return writes && !ORDINARY.test(group) && !name.includes('/') ? 'change' : undefined;
}

/** Those in the whole cluster come first. A group is named once for a place, with its widest right. */
export function groupRightsOf({ rules, powers }: Rights): GroupRight[] {
  const isAdminIn = (namespace?: string): boolean =>
    powers.some((one) => one.power === 'everything' && !one.isByName && (one.namespace ?? namespace) === namespace);
  const each = rules
    .filter(({ names, namespace }) => names === undefined && !isAdminIn(namespace))
    .flatMap(({ resources, verbs, namespace, role }) =>
      resources.flatMap((resource) => {
        const [name = '', group = 'core'] = resource.split(/\.(.*)/);
        const may = resource.startsWith('/') ? undefined : mayOf(name, group, verbs);
        return may ? { may, group, namespace, role } : [];
      }),
    )
    .sort((a, b) => +!b.namespace - +!a.namespace || WIDEST_FIRST.indexOf(a.may) - WIDEST_FIRST.indexOf(b.may));
  const rights = new Map<string, GroupRight>();
  for (const { may, group, namespace, role } of each) {
    const widestIn = (place?: string) => each.find((one) => one.group === group && one.namespace === place)?.may;
    if (widestIn(namespace) !== may || (namespace !== undefined && widestIn(undefined) === may)) continue;
    const { groups = [], roles = [] } = rights.get(`${may} ${namespace}`) ?? {};
    const merged = { groups: [...new Set([...groups, group])], roles: [...new Set([...roles, role])] };
    rights.set(`${may} ${namespace}`, { may, namespace, ...merged });
  }
  return [...rights.values()];
}

/** The known dangers that do not already follow from the right to do anything in an API group. */
export function risksBeyondWildcardsOf(rights: Rights): Risk[] {
  const rules = rights.rules.map((rule) =>
    rule.verbs.includes('*') && !rule.names
      ? { ...rule, resources: rule.resources.filter((one) => !/^\*(\.[^*]|$)/.test(one)) }
      : rule,
  );
  return risksOf(rights).filter(
    (risk) => rolesGranting(rights, risk).length === 0 || rolesGranting({ ...rights, rules }, risk).length > 0,
  );
}

/** Whether it is more than an operator needs for its own objects in one namespace, or than reading. */
export const isFarReaching = ({ may, namespace }: GroupRight): boolean =>
  may === 'anything' || may === 'changeAll' || (may === 'change' && namespace === undefined);
