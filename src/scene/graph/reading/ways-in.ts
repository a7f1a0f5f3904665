/** What the Apps view, the diagram and the list of calls all say about an entrance. */
import type { Service } from '../../../model/api/generated/types.ts';
import { type Entrance, FOUND_ENTRANCE } from '../../../model/apps/app-map.ts';
import { hostPortsOf } from '../../../model/apps/host-ports.ts';
import { workloadsBehind } from '../../../model/network/service-workloads.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { WORDS } from '../text.ts';

/** Why an entrance is only likely, if it is. */
export function doubtAbout(store: ObjectStore, { how, service }: Entrance): string | undefined {
  if (how !== 'declared') return undefined;
  const { namespace, name } = splitKey(service);
  const object = store.get('Service', namespace, name) as Service | undefined;
  if (object && workloadsBehind(store, object).some(hostPortsOf)) return WORDS.way.onNode;
  if (object?.spec.externalIPs?.length) return undefined;
  const by = object?.metadata.annotations?.[FOUND_ENTRANCE]?.split('=')[1] ?? '';
  return /^[A-Z]\w+$/.test(by) ? WORDS.way.optional(by) : WORDS.way.forwarded;
}

/** Some ingress controllers need a NodePort, which users do not call themselves. */
export const withoutBackends = (all: readonly Entrance[]): Entrance[] =>
  all.filter(({ how, key }) => how !== 'NodePort' || !all.some((one) => one.how === 'route' && one.service === key));
