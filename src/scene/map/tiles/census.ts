/** Counts what is on each node and in each zone, without visiting pods that have not changed. */

import { readyOf } from '../../../model/api/conditions.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import type { ActiveFault, MachineView } from '../../../model/cluster.ts';
import { onceForEach } from '../../../model/once-for-each.ts';
import { podsBy } from '../../../model/pods/pod-groups.ts';
import { type PodLook, podState } from '../../../model/pods/pod-status.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';

export interface Counts {
  ready: number;
  starting: number;
  unready: number;
  failing: number;
  /** These are not a part of any total. */
  leaving: number;
}

/** Some pods of one version of one app on a node. Those that are over do not count. */
export interface Share {
  /** The key of the app. */
  readonly app: string;
  readonly isOld: boolean;
  readonly counts: Readonly<Counts>;
}

export interface CountedNode {
  readonly name: string;
  readonly isOn: boolean;
  readonly isReady: boolean;
  /** The API server no longer hears from its kubelet. */
  readonly isSilent: boolean;
  /** It has the NoExecute taint of a node that is not ready, so its pods are evicted when their tolerations end. */
  readonly isTainted: boolean;
  readonly isCordoned: boolean;
  /** A fault other than a power cut names it. */
  readonly isBroken: boolean;
  readonly pods: readonly Pod[];
  readonly shares: readonly Share[];
  /** How many pods its shares have. */
  readonly total: number;
}

export interface Zone {
  /** Empty for the nodes that are in no zone. */
  readonly name: string;
  readonly nodes: readonly CountedNode[];
  readonly outages: readonly ActiveFault[];
}

export const totalOf = ({ ready, starting, unready, failing }: Counts): number => ready + starting + unready + failing;

/** The workers by zone, in the order in which they were made. */
export function zonesIn(sheet: Sheet, showsSystem: boolean): Zone[] {
  const { state } = sheet;
  const nodeOf = nodeCounter(sheet, showsSystem);
  const byZone = new Map<string, CountedNode[]>();
  for (const name of state.machineNames()) {
    const machine = state.machine(name) as MachineView;
    if (machine.role !== 'worker') continue;
    const { zone = '' } = machine;
    const node = nodeOf(machine);
    if (byZone.get(zone)?.push(node) === undefined) byZone.set(zone, [node]);
  }
  return [...byZone.keys()].sort().map((name) => ({
    name,
    nodes: byZone.get(name) ?? [],
    outages: state.faults.filter(({ fault }) => fault.kind === 'zone-outage' && fault.target === name),
  }));
}

type Machine = Pick<MachineView, 'name' | 'powered'>;

/** A node as it was last counted, and what it was counted from. */
const counted = new WeakMap<
  Machine,
  { readonly key: string; readonly object: Node | undefined; readonly style: string; readonly node: CountedNode }
>();
let lastStyle = '';

/** A node stays the same object for as long as nothing about it changes. */
export function nodeCounter({ state, apps }: Sheet, showsSystem: boolean): (machine: Machine) => CountedNode {
  const podsByNode = podsBy(state, 'node');
  const broken = new Set(state.faults.flatMap(({ fault }) => fault.target ?? []));
  const versions = apps.all.map(({ key, revisions }) => `${key} ${revisions.map(({ tag }) => tag)}`);
  const current = `${showsSystem} ${versions}`;
  // Comparing a string with itself takes no time, and with an equal one it does.
  if (current !== lastStyle) lastStyle = current;
  const style = lastStyle;
  const owners = new Map<string, Omit<Share, 'counts'>[]>();
  const shareOf = ({ id, pod, look, count }: Group): Share[] => {
    const what = COUNTED_AS[look];
    if (what === undefined) return [];
    const counts = { ready: 0, starting: 0, unready: 0, failing: 0, leaving: 0, [what]: count };
    if (!owners.has(id)) {
      const app = apps.ofPod(pod);
      const isShown = app !== undefined && (showsSystem || !app.isSystem);
      owners.set(id, isShown ? [{ app: app.key, isOld: apps.revisionOf(pod)?.isOld === true }] : []);
    }
    return owners.get(id)?.map(({ app, isOld }) => ({ app, isOld, counts })) ?? [];
  };
  return (machine) => {
    const { name, powered: isOn } = machine;
    const old = counted.get(machine);
    const key = old?.key ?? `Node//${name}`;
    const object = state.object<Node>(key);
    const pods = podsByNode.get(name) ?? NO_PODS;
    const isBroken = isOn && broken.has(name);
    if (old?.style === style && old.object === object && old.node.pods === pods && old.node.isBroken === isBroken)
      return old.node;
    const shares = groupsOf(pods).flatMap(shareOf);
    const total = shares.reduce((sum, { counts }) => sum + totalOf(counts), 0);
    const isReady = readyOf(object) === 'True';
    const isTainted = !isReady && object?.spec?.taints?.some(isOfLifecycle) === true;
    const isCordoned = object?.spec?.unschedulable === true;
    const isSilent = readyOf(object) === 'Unknown';
    const node = { name, isOn, isReady, isSilent, isTainted, isCordoned, isBroken, pods, shares, total };
    counted.set(machine, { key, object, style, node });
    return node;
  };
}

const isOfLifecycle = ({ key, effect }: { readonly key: string; readonly effect: string }): boolean =>
  effect === 'NoExecute' && key.startsWith('node.kubernetes.io/');

/** Pods with the same controller, revision and status; `pod` is one of them. */
export interface Group {
  readonly id: string;
  readonly pod: Pod;
  readonly look: PodLook;
  count: number;
}

const NO_PODS: readonly Pod[] = [];
const COUNTED_AS: Readonly<Partial<Record<PodLook, keyof Counts>>> = {
  running: 'ready',
  pending: 'starting',
  starting: 'starting',
  'not-ready': 'unready',
  unknown: 'unready',
  'crash-loop': 'failing',
  terminating: 'leaving',
};

export const groupsOf = onceForEach((pods: readonly Pod[]): readonly Group[] => {
  const byId = new Map<string, Group>();
  for (const pod of pods) {
    const { look, text } = podState(pod);
    const owner = controllerOf(pod)?.uid ?? pod.metadata.uid;
    const id = `${owner} ${pod.metadata.labels?.['controller-revision-hash']} ${look} ${text}`;
    const group = byId.get(id) ?? { id, pod, look, count: 0 };
    group.count++;
    byId.set(id, group);
  }
  return [...byId.values()];
});
