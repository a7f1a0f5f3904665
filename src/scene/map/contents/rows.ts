import type { Pod, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { isPeoples } from '../../../model/apps/app-map.ts';
import { groupBy } from '../../../model/lists.ts';
import { nearMiss } from '../../../model/network/near-miss.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { topOwnerOf } from '../../../model/objects/top-owner.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { type App, type Apps, byAge, selects } from '../../kit/apps.ts';
import { SYSTEM_COLOUR } from '../../kit/colours.ts';
import type { Colour } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';

const ROW_TYPES = {
  owner: { hasPods: true, hasHeading: true },
  'bare-pods': { hasPods: true, hasHeading: true },
  /** A Service that leads to no row's pods. */
  service: { hasPods: false, hasHeading: false },
  /** The heading of a namespace. While it is folded, it holds the pods of all its rows. */
  band: { hasPods: false, hasHeading: true },
} as const;

export interface Row {
  /** The key of its owner, if it has one. */
  readonly id: string;
  readonly type: keyof typeof ROW_TYPES;
  readonly namespace: string;
  readonly isSystem: boolean;
  /** Its owner, its oldest bare pod or its Service. A band has that of its first row. */
  readonly object: KubernetesObject;
  readonly colour: Colour;
  readonly apps: readonly App[];
  readonly pods: readonly Pod[];
  /** Oldest first. */
  readonly services: readonly Service[];
  /** What its heading says instead of the usual kind and name. */
  readonly title?: readonly [kind: string, name: string];
  /** The rows that a folded band hides. */
  readonly folded?: readonly Row[];
}

/** Oldest first. */
export function rowsOf({ state, apps, focus }: Sheet, shows: (key: string) => boolean): Row[] {
  const services = objectsOf<Service>(state, state.keysOfKind('Service').filter(shows)).sort(byAge);
  const groups = groupBy(apps.all, (app) => {
    const owner = topOwnerOf(state, app.object);
    if (owner.kind !== 'Pod') return keyIn(owner);
    // Bare pods share a row, unless they are behind different Services.
    const { name = '' } = services.find((service) => selects(service, app))?.metadata ?? {};
    return `${isPeoples(owner) ? 'bare-pods' : 'system-pods'}/${owner.metadata.namespace}/${name}`;
  });
  const listed = new Map(services.map((service) => [service, listedApps(state, apps, service)]));
  const rows = [...groups].map(([id, members]): Row => {
    const object = topOwnerOf(state, members[0].object);
    return {
      id,
      type: object.kind === 'Pod' ? 'bare-pods' : 'owner',
      namespace: members[0].object.metadata.namespace ?? '',
      isSystem: !isPeoples(object),
      object,
      colour: apps.servingColourOf(members[0]),
      apps: members,
      pods: members.length === 1 ? members[0].pods : members.flatMap(({ pods }) => pods),
      services: services.filter(
        (service) =>
          service.spec.type !== 'ExternalName' &&
          members.some((app) => listed.get(service)?.has(app) || selects(service, app)),
      ),
    };
  });
  const matched = new Set(rows.flatMap((row) => row.services));
  const strays = services.filter((service) => !matched.has(service));
  const homes = (roomAround(focus).isSteady && focus.memory?.homes) || {};
  const homesOf = (service: Service): readonly string[] => {
    const known = homes[service.metadata.uid ?? '']?.filter((id) => groups.has(id)) ?? [];
    return known.length > 0 || !roomAround(focus).isSteady ? known : nearlySelected(service, rows);
  };
  const strayHomes = new Map(strays.map((service) => [service, service.spec.externalName ? [] : homesOf(service)]));
  const withStrays = rows.map((row) => {
    const own = strays.filter((service) => strayHomes.get(service)?.includes(row.id));
    return own.length === 0 ? row : { ...row, services: [...row.services, ...own].sort(byAge) };
  });
  const placed = new Set(withStrays.flatMap((row) => row.services));
  const alone = strays.filter((service) => !placed.has(service)).map(rowOfService);
  return [...withStrays.filter(({ object }) => shows(keyIn(object))), ...alone];
}

/** The row whose pods a selector misses by one label, if there is only one. There the two labels are seen side by side. */
function nearlySelected(service: Service, rows: readonly Row[]): string[] {
  const near = rows.filter(
    ({ namespace, object, isSystem, pods: [pod] }) =>
      !isSystem &&
      namespace === service.metadata.namespace &&
      pod !== undefined &&
      nearMiss(service, object.metadata.name, pod.metadata.labels ?? {}) !== undefined,
  );
  return near.length === 1 ? near.map(({ id }) => id) : [];
}

/** For `Memory.homes` of the next scene. */
export function homesIn(rows: readonly Row[]): Record<string, string[]> {
  const homes: Record<string, string[]> = {};
  for (const { id, services } of rows.filter(hasPods))
    for (const { uid = '' } of services.map(({ metadata }) => metadata)) homes[uid] = [...(homes[uid] ?? []), id];
  return homes;
}

/** A Service with more slices has thousands of endpoints, and only its selector says which rows it belongs to. */
const MOST_SLICES = 10;

/** The EndpointSlices can differ from the selector: they lag behind it, or somebody has written them by hand. */
function listedApps(state: ClusterState, apps: Apps, service: Service): Set<App | undefined> {
  const { namespace = '', name } = service.metadata;
  if (service.spec.selector && state.slicesOfService(namespace, name).length > MOST_SLICES) return new Set();
  const keys = endpointsOf(state, keyIn(service)).map(({ pod = '' }) => pod);
  return new Set(objectsOf<Pod>(state, keys).map((pod) => apps.ofPod(pod)));
}

const rowOfService = (service: Service): Row => ({
  id: `row/${keyIn(service)}`,
  type: 'service',
  namespace: service.metadata.namespace ?? '',
  isSystem: !isPeoples(service),
  object: service,
  colour: SYSTEM_COLOUR,
  apps: [],
  pods: [],
  services: [service],
});

/** The row of a workload, or of one of its pods, ReplicaSets or Services. */
export function rowWith({ apps }: Sheet, rows: readonly Row[], key: string): Row | undefined {
  if (key.startsWith('Service/')) return rows.find((row) => hasService(row, key));
  const app = apps.of(key);
  return rows.find((row) => row.id === key || (app !== undefined && row.apps.includes(app)));
}

export const hasService = ({ services }: Row, key: string): boolean => services.some((one) => keyIn(one) === key);

export const hasPods = ({ type }: Row): boolean => ROW_TYPES[type].hasPods;

export const canHaveHeading = ({ type }: Row): boolean => ROW_TYPES[type].hasHeading;
