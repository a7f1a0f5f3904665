/**
 * One program often runs in several roles, which all read one file. The section in which an address stands then says
 * which role uses it, and the address of their gossip ring is no call at all.
 */
import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyIn, splitKey } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { entriesNaming } from './idle-addresses.ts';
import type { Known } from './known-calls.ts';
import { type Entry, pathOf } from './setting-paths.ts';

/** More readers are copies of a workload, and not the roles of a program. */
const MOST_ROLES = 40;

/** Drops the calls that belong to another reader of the file, and marks those that belong to their own. */
export function bySections(store: ObjectStore, known: Known): Known['calls'] {
  const { workloads, behind, calls } = known;
  const rings = ringsIn(store, known);
  const byKey = new Map(workloads.map((one) => [keyIn(one), one]));
  const sharing = new Map<string, KubernetesObject[]>();
  for (const { from, service, source } of calls) {
    const [id, reader] = [service + source.text, byKey.get(from) as KubernetesObject];
    if (sharing.get(id)?.push(reader) === undefined) sharing.set(id, [reader]);
  }
  return calls.flatMap((call) => {
    const { from, service, host, source } = call;
    if (source.in !== 'annotation' && rings.includes(service)) return [];
    if (source.in !== 'file') return call;
    const readers = sharing.get(service + source.text) ?? [];
    if (readers.length < 2 || readers.length > MOST_ROLES) return call;
    const caller = byKey.get(from) as KubernetesObject;
    const callees = behind.get(service) ?? [];
    const owners = entriesNaming(store, caller, host).map((entry) =>
      // The section of the callee's own role tells the others where to find it.
      callees.some((one) => isSectionOf(entry, one)) ? [] : readers.filter((one) => isSectionOf(entry, one)),
    );
    if (owners.some((some) => some.includes(caller))) return { ...call, isInOwnSection: true };
    const isOthers = owners.length > 0 && owners.every(({ length }) => length > 0);
    return isOthers && !/\ball\b/.test(targetOf(caller) ?? '') ? [] : call;
  });
}

/** The role that its arguments give the program, as in `-target=querier`. */
function targetOf(workload: KubernetesObject): string | undefined {
  const { command = [], args = [] } = podTemplateOf(workload)?.spec?.containers[0] ?? {};
  return /(?:^| )--?(?:target|role|component|module|service)s?[= ]([\w,-]+)/.exec([...command, ...args].join(' '))?.[1];
}

const rolesOf = (workload: KubernetesObject): string[] => targetOf(workload)?.split(',').flatMap(pathOf) ?? [];

const isSectionOf = ({ path, setting }: Entry, workload: KubernetesObject): boolean =>
  setting.in === 'file' && path.length > 1 && rolesOf(workload).some((role) => `-${role}`.endsWith(`-${path[0]}`));

/** Those of memberlist and of Serf. */
const GOSSIP_PORTS = [7946, 8301, 8302];

/** The keys of the Services through which the pods of several workloads find each other. */
export const ringsIn = (store: ObjectStore, { behind }: Pick<Known, 'behind'>): string[] =>
  [...behind].flatMap(([key, members]) => {
    if (members.length < 2) return [];
    const { namespace, name } = splitKey(key);
    const { ports = [] } = (store.get('Service', namespace, name) as Service).spec;
    const isOnlyGossip = ports.length > 0 && ports.every(({ port }) => GOSSIP_PORTS.includes(port));
    return isOnlyGossip ? key : [];
  });
