/** All that the map shows of a cluster, before anything has a place. */

import type { PersistentVolume, Pod, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { showsPart } from '../../../model/lessons/shown-parts.ts';
import { hostOf } from '../../../model/machines/address.ts';
import type { MapLayer } from '../../../model/map-layers.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { type ClusterState, objectsOf } from '../../../model/protocol/cluster-state.ts';
import { entryOf, mainUsers } from '../../../model/traffic/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { byAge } from '../../kit/apps.ts';
import { BAD, WARN } from '../../kit/colours.ts';
import { Evictions } from '../../kit/evictions.ts';
import { Roles } from '../../kit/focus.ts';
import { groupBy } from '../../kit/group-by.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { nodeStatus } from '../../kit/status.ts';
import { inBands } from './bands.ts';
import { affecting, type Chip, chipOf, otherObjects } from './chips.ts';
import { nodesOf } from './columns.ts';
import { crashNotes } from './crashes.ts';
import { type Entrance, entrancesOf } from './entrances.ts';
import { failuresOf, stillAnswering } from './failures.ts';
import { missingCallNotes, type Note, notesOf } from './notes.ts';
import { byArrival, type Call, callsAmong, enteredFirst, inOrder, settledOrder } from './order.ts';
import { forProjector, type Plane, planeOf } from './parts.ts';
import { type ShownPod, shownPods } from './pod-looks.ts';
import { type Row, rowsOf, rowWith } from './rows.ts';
import { upgradeTargetOf } from './versions.ts';

export interface Contents {
  /** See ../plain/picture.ts. */
  readonly isPlain: boolean;
  /** See ../compact/index.ts. */
  readonly isCompact?: boolean;
  readonly nodeNotes?: ReadonlyMap<string, Note>;
  readonly hasPlugs: boolean;
  readonly layers: ReadonlySet<MapLayer>;
  readonly roles: Roles;
  readonly rows: readonly ShownRow[];
  readonly order: readonly string[];
  readonly arrivals?: readonly string[];
  readonly nodes: readonly string[];
  /** The nodes that should not be folded, the most important first. */
  readonly important: readonly string[];
  /** The newest version of the nodes, while they have different ones. */
  readonly upgradeTarget?: string;
  readonly plane?: Plane;
  readonly agents: readonly string[];
  /** Whether the users' corner is drawn. */
  readonly hasUsers: boolean;
  readonly calls: readonly Call[];
  readonly shelf: readonly Chip[];
  /** The Service whose rules are shown. */
  readonly service: Service | undefined;
  readonly users: UsersView | undefined;
  /** The latest requests of users and of pods, oldest first. */
  readonly requests: readonly PastRequest[];
  readonly failures: ReadonlyMap<string, string>;
}

export interface ShownRow extends Row {
  readonly hasHeading: boolean;
  readonly shown: readonly ShownPod[];
  readonly bars: readonly Bar[];
  readonly notes: readonly Note[];
  readonly chips: readonly Chip[];
  readonly isSelected: boolean;
  /** The story's sentence is about it. */
  readonly isNamed: boolean;
}

export interface Bar {
  /** A Service over several rows has a bar in each. The first has the Service's key. */
  readonly id: string;
  readonly key: string;
  readonly service: Service;
  /** Of a row's Services, only one has drops. */
  readonly isOpen: boolean;
  readonly entrances: readonly Entrance[];
}

/** The nodes of so small a workload are worth keeping open. */
export const FEW_PODS = 10;
const DNS = 'Service/kube-system/kube-dns';
const MOST_REQUESTS = 40;
/** The first objects of a step say what it is about. */
export const MOST_NAMED = 40;

export function contentsOf(sheet: Sheet, layers: ReadonlySet<MapLayer>): Contents {
  const { state, focus } = sheet;
  const selected = focus.selection?.type === 'object' ? [focus.selection.key] : [];
  const named = [...(focus.points ?? []), ...(focus.step?.objects.slice(0, MOST_NAMED) ?? [])];
  const unordered = byArrival(rowsOf(sheet), focus.arrivals);
  const allCalls = callsAmong(sheet, unordered);
  const calls = allCalls.filter(({ service }) => state.object(service));
  const unanswerable = layers.has('traffic') ? allCalls.filter(({ service }) => !state.object(service)) : [];
  const all = inOrder(
    focus.figure ? enteredFirst(sheet, unordered) : unordered,
    calls.filter(({ isLasting }) => isLasting),
    focus.order,
  );
  const selectedRows = selected.flatMap((key) => rowWith(sheet, all, key) ?? []);
  const namedRows = named.flatMap((key) => rowWith(sheet, all, key) ?? []).filter(({ isSystem }) => !isSystem);
  const askedFor = (focus.only ?? []).flatMap((part) => rowWith(sheet, all, part === 'dns' ? DNS : part) ?? []);
  const rows = inBands(sheet, all, [...selectedRows, ...askedFor]);

  const users = mainUsers(state.users);
  const requests = (layers.has('traffic') && sheet.ask('requests', { most: MOST_REQUESTS, withCalls: true })) || [];
  const failures = failuresOf(sheet, requests);
  const answering = stillAnswering(state, requests);
  const usersFirst = (keys: readonly string[]): string[] => [...keys.filter((key) => key === users?.service), ...keys];
  const servicesOf = (some: readonly Row[]): string[] =>
    usersFirst(some.flatMap(({ services }) => services.map(keyIn)));
  const wanted = [
    ...selected,
    ...servicesOf(selectedRows),
    ...usersFirst(named),
    ...servicesOf(namedRows),
    ...servicesOf(rows),
  ];
  const services = objectsOf<Service>(
    state,
    wanted.filter((key) => key.startsWith('Service/')),
  );

  const hasBars = layers.has('traffic') || layers.has('rules');
  const hasEntrances = layers.has('traffic') && !focus.without?.includes('entrances');
  const entrances = hasEntrances ? entrancesOf(state).filter(({ service }) => state.object(service)) : [];
  const drawn = new Set([
    ...all.flatMap(({ id, namespace }) => [id, `Namespace//${namespace}`]),
    ...entrances.map(({ key }) => key),
    ...(hasBars ? state.keysOfKind('Service') : []),
  ]);
  const others = otherObjects(state).filter((object) => !drawn.has(keyIn(object)));
  const evictions = new Evictions(state);
  const shownRows = rows
    .filter(({ type }) => hasBars || type !== 'service')
    .map((row): ShownRow => {
      const bars = hasBars ? barsOf(row, rows, services, entrances) : [];
      return {
        ...row,
        hasHeading: row.type !== 'service' && !focus.without?.includes('workloads'),
        bars,
        shown: shownPods(sheet, row, bars.find(({ isOpen }) => isOpen)?.key, failures, answering),
        notes: [...crashNotes(sheet, row), ...notesOf(state, row, evictions), ...missingCallNotes(row, unanswerable)],
        chips: affecting(state, row, others).map((key) => chipOf(state, key)),
        isSelected: selectedRows.includes(row),
        isNamed: namedRows.includes(row),
      };
    });

  const entry = layers.has('rules') && users?.isAsking ? entryOf(state, users) : undefined;
  const firstPods = rows.flatMap(({ isSystem, pods }) => (isSystem || pods.length > FEW_PODS ? [] : pods.map(keyIn)));
  const hasComponent = (part: string): boolean =>
    layers.has('components') && showsPart(focus.only, part) && !focus.without?.includes(part);
  const nodes = nodesOf(sheet, rows, entry);
  const plane = hasComponent('apiserver') ? planeOf(sheet, nodes) : undefined;
  return {
    isPlain: false,
    hasPlugs: true,
    layers,
    roles: new Roles(focus),
    rows: shownRows,
    order: settledOrder(all, state.now),
    arrivals: unordered.map(({ id }) => id),
    nodes,
    important: importantNodes(state, nodes, selected, [`Node//${entry}`, ...named, ...firstPods]),
    upgradeTarget: upgradeTargetOf(state),
    plane: plane && focus.guided?.isPresented && !focus.only ? forProjector(sheet, plane) : plane,
    agents: ['kube-proxy', 'kubelet', 'containerd', 'cni']
      .filter(hasComponent)
      // The users imply kube-proxy only together with its rules.
      .filter((agent) => agent !== 'kube-proxy' || layers.has('rules') || (focus.only?.includes(agent) ?? true)),
    hasUsers:
      layers.has('traffic') &&
      showsPart(focus.only, 'users') &&
      (users !== undefined || (sheet.canAct && !focus.guided?.isInFrame)),
    calls,
    shelf: shelfOf(state, others, shownRows).filter((chip) => selected.includes(chip.key) || !isLeftOver(sheet, chip)),
    service: services.find((service) => selected.includes(keyIn(service)) || hasRules(service)),
    users,
    requests,
    failures,
  };
}

/** A headless Service and an ExternalName are only names in DNS. */
export const hasRules = ({ spec }: Service): boolean => Boolean(spec.clusterIP) && spec.clusterIP !== 'None';

export function barsOf(
  row: Row,
  rows: readonly Row[],
  wanted: readonly Service[],
  entrances: readonly Entrance[],
): Bar[] {
  const open = wanted.find((service) => row.services.includes(service));
  return row.services.map((service) => {
    const key = keyIn(service);
    const isFirst = rows.find(({ services }) => services.includes(service))?.id === row.id;
    return {
      id: isFirst ? key : `${key}#${row.id}`,
      key,
      service,
      isOpen: service === open,
      entrances: isFirst ? entrances.filter((one) => one.service === key) : [],
    };
  });
}

export function importantNodes(
  state: ClusterState,
  nodes: readonly string[],
  selected: readonly string[],
  named: readonly string[],
): string[] {
  const nodeOf = (key: string): string =>
    key.startsWith('Node/') ? splitKey(key).name : (state.object<Pod>(key)?.spec?.nodeName ?? '');
  const byStatus = groupBy(nodes, (node) => nodeStatus(state, node).colour);
  return [
    ...selected.map(nodeOf),
    ...(byStatus.get(BAD) ?? []),
    ...state.faults.flatMap(({ fault }) => fault.target ?? []).map(hostOf),
    ...(byStatus.get(WARN) ?? []),
    ...named.map(nodeOf),
  ];
}

/** A detour leaves out what the slides have put on the shelf, until it changes or is in trouble. */
function isLeftOver({ state, focus }: Sheet, { key, isBad }: Chip): boolean {
  const left = focus.guided?.leftBySlides;
  return left !== undefined && !isBad && Number(state.object(key)?.metadata.resourceVersion) <= left.etcdRevision;
}

/** While a volume is bound, its claim stands for it. */
export function shelfOf(state: ClusterState, others: readonly KubernetesObject[], rows: readonly ShownRow[]): Chip[] {
  const onRows = new Set(rows.flatMap(({ chips }) => chips.map(({ key }) => key)));
  return others
    .filter((object) => !(object.kind === 'PersistentVolume' && (object as PersistentVolume).status?.phase === 'Bound'))
    .sort(byAge)
    .map(keyIn)
    .filter((key) => !onRows.has(key))
    .map((key) => chipOf(state, key));
}
