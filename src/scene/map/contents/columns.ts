import { groupBy } from '../../../model/lists.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { virtualTime } from '../../kit/api-time.ts';
import type { SeenColumns } from '../../kit/focus.ts';
import { workersOf, zoneOf } from '../../kit/sheet/nodes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { includes } from '../../kit/staging.ts';
import type { Parts } from '../parts.ts';
import { hasPods, type Row } from './rows.ts';

export interface Column {
  readonly id: string;
  readonly nodes: readonly string[];
  /** Its only node. A folded column has none. */
  readonly node?: string;
  readonly zone?: string;
  /** A folded column has room for so many tiles. That does not change with which nodes are open. */
  readonly places?: number;
  /** It keeps this width, and the others share the rest. */
  readonly width?: number;
  /** It shows the pods of its nodes as if they ran on one. Only a zone's pool has a plate. */
  readonly isPool?: boolean;
}

/** Where single machines are beside the point, a column holds all nodes, or those of one zone. */
export type Pooling = 'all' | 'zones';

export function poolsOf(sheet: Sheet, nodes: readonly string[], pooling: Pooling): Column[] {
  if (pooling === 'all') return [{ id: 'pool', nodes, isPool: true }];
  return [...groupBy(nodes, (node) => zoneOf(sheet, node) ?? '–')]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([zone, own]) => ({ id: `zone/${zone}`, nodes: own, zone, isPool: true }));
}

/** The workers, and any other node that has one of the reader's pods or is asked for. */
export function nodesOf(sheet: Sheet, parts: Parts, rows: readonly Row[]): string[] {
  const { state, focus } = sheet;
  const isAskedFor = (name: string): boolean =>
    state.machine(name)?.role === 'control-plane' &&
    (parts.has('control-planes') || focus.only?.includes(`node/${name}`) === true);
  const wanted = new Set([...workersOf(sheet), ...state.machineNames().filter(isAskedFor)]);
  for (const { isSystem, type, pods } of rows)
    for (const { spec } of pods) {
      const isAside = type === 'band' && (isSystem || !includes(focus, 'addOns'));
      const isOnlyCounted = isAside && state.machine(spec.nodeName ?? '')?.role === 'control-plane';
      if (spec.nodeName && !isOnlyCounted) wanted.add(spec.nodeName);
    }
  const machines = state.machineNames().filter((name) => wanted.has(name));
  return [...machines, ...[...wanted].filter((name) => !state.machine(name)).sort()];
}

interface Candidates {
  /** The nodes that need a column now. */
  readonly needed: readonly string[];
  /** Those that the reader has selected. */
  readonly chosen: readonly string[];
  important(): readonly string[];
}

/** A workload is still arriving while its first pods get their nodes. */
const ARRIVING_MS = 5_000;

/** The columns that the reader has seen stay, and stay open, until the reader opens another or the workloads change. */
export function steadyColumns(
  { state, focus }: Sheet,
  rows: readonly Row[],
  { needed, chosen, important }: Candidates,
): SeenColumns {
  const seen = focus.memory?.columns;
  const own = rows.filter(hasPods);
  const workloads = own
    .map(({ id }) => id)
    .sort()
    .join();
  const kept = new Set([...needed, ...(seen?.workloads === workloads ? seen.nodes : [])]);
  const nodes = [
    ...state.machineNames().filter((name) => kept.has(name)),
    ...needed.filter((one) => !state.machine(one)),
  ];
  const nodesWith = (some: readonly Row[]): string[] =>
    some.flatMap(({ pods }) => pods.flatMap(({ spec }) => spec.nodeName ?? []));
  const isArriving = ({ object, isSystem }: Row): boolean =>
    !isSystem && state.now - (virtualTime(object.metadata.creationTimestamp) ?? -Infinity) < ARRIVING_MS;
  const arriving = nodesWith(own.filter(isArriving));
  const before = seen?.open ?? important();
  // A new workload's nodes take the places of open ones that have no pods.
  const busy = arriving.length > 0 ? nodesWith(own) : [];
  const ranked = new Set([
    ...chosen,
    ...before.filter((node) => busy.includes(node)),
    ...arriving,
    ...before,
    ...nodes,
  ]);
  const open = [...ranked].filter((node) => nodes.includes(node)).slice(0, MOST_BESIDE_FOLDS);
  return { workloads, nodes, open };
}

/** `important` has the nodes that should stay open, the most important first. */
export function columnsOf(
  sheet: Sheet,
  nodes: readonly string[],
  important: readonly string[],
  most: number,
): Column[] {
  const columnOf = (node: string): Column => ({
    id: `node/${node}`,
    nodes: [node],
    node,
    zone: zoneOf(sheet, node) ?? sheet.state.machine(node)?.zone,
  });
  const all = nodes.map(columnOf);
  if (all.length <= most) return all;
  const zones = [...new Set(all.map(({ zone }) => zone))];
  const folds = zones.length <= most - 2 ? zones : [undefined];
  const candidates = new Set([...important.filter((name) => nodes.includes(name)), ...nodes]);
  const open = [...candidates].slice(0, Math.min(MOST_BESIDE_FOLDS, most - folds.length));
  const rest = all.filter(({ node = '' }) => !open.includes(node));
  const isIn = (fold: string | undefined, { zone }: Column): boolean => folds !== zones || zone === fold;
  const folded = folds.map((zone) => ({
    id: `nodes/${zone ?? ''}`,
    nodes: rest.filter((one) => isIn(zone, one)).flatMap((one) => one.nodes),
    zone,
    places: folds.length === 1 ? rest.length : all.filter((one) => isIn(zone, one)).length,
  }));
  // A fold of one node would save nothing.
  open.push(...folded.flatMap((one) => (one.nodes.length === 1 ? one.nodes : [])));
  return [...all.filter(({ node = '' }) => open.includes(node)), ...folded.filter((one) => one.nodes.length > 1)];
}

const MOST_BESIDE_FOLDS = 3;

export const isOff = (state: ClusterState, node: string | undefined): boolean =>
  state.machine(node ?? '')?.powered === false;
