/** Counts what is on each node and in each zone, without visiting pods that have not changed. */
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import type { ActiveFault, MachineView } from '../../model/cluster.ts';
import { podsBy } from '../../model/pod-groups.ts';
import { type PodLook, podState } from '../../model/pod-status.ts';
import { type App, readyOf } from '../apps.ts';
import type { Context } from '../machines/context.ts';

export interface Counts {
  ready: number;
  starting: number;
  unready: number;
  failing: number;
}

/** The pods of one version of one app on a node. Those that are over or being deleted do not count. */
export interface Share {
  readonly app: App;
  readonly isOld: boolean;
  readonly counts: Readonly<Counts>;
}

export interface FleetNode {
  readonly name: string;
  readonly isOn: boolean;
  readonly isReady: boolean;
  /** It has the NoExecute taint of a node that is not ready, so its pods are evicted when their tolerations end. */
  readonly isTainted: boolean;
  readonly isCordoned: boolean;
  /** A fault other than a power cut names it. */
  readonly isBroken: boolean;
  readonly pods: readonly Pod[];
  readonly shares: readonly Share[];
}

export interface Zone {
  /** Empty for the nodes that are in no zone. */
  readonly name: string;
  readonly nodes: readonly FleetNode[];
  readonly outages: readonly ActiveFault[];
}

export const totalOf = ({ ready, starting, unready, failing }: Counts): number => ready + starting + unready + failing;

/** The workers by zone, in the order in which they were made. */
export function zonesIn({ state, apps, showsSystem }: Context): Zone[] {
  const podsByNode = podsBy(state, 'node');
  const broken = new Set(state.faults.flatMap(({ fault }) => fault.target ?? []));
  const owners = new Map<string, Omit<Share, 'counts'> | null>();
  const ownerOf = ({ id, pod }: Group): Omit<Share, 'counts'> | null => {
    let owner = owners.get(id);
    if (owner === undefined) {
      const app = apps.ofPod(pod);
      owner = app && (showsSystem || !app.isSystem) ? { app, isOld: apps.revisionOf(pod)?.isOld === true } : null;
      owners.set(id, owner);
    }
    return owner;
  };
  const byZone = new Map<string, FleetNode[]>();
  for (const name of state.machineNames()) {
    const { role, zone = '', powered: isOn } = state.machine(name) as MachineView;
    if (role !== 'worker') continue;
    const pods = podsByNode.get(name) ?? NO_PODS;
    const shares: Share[] = [];
    for (const group of groupsOf(pods)) {
      const owner = ownerOf(group);
      if (owner !== null) shares.push({ app: owner.app, isOld: owner.isOld, counts: group.counts });
    }
    const object = state.object<Node>(`Node//${name}`);
    const isReady = readyOf(object) === 'True';
    const isTainted = !isReady && object?.spec?.taints?.some(isOfLifecycle) === true;
    const isCordoned = object?.spec?.unschedulable === true;
    const node = { name, isOn, isReady, isTainted, isCordoned, isBroken: isOn && broken.has(name), pods, shares };
    if (byZone.get(zone)?.push(node) === undefined) byZone.set(zone, [node]);
  }
  return [...byZone.keys()].sort().map((name) => ({
    name,
    nodes: byZone.get(name) ?? [],
    outages: state.faults.filter(({ fault }) => fault.kind === 'zone-outage' && fault.target === name),
  }));
}

const isOfLifecycle = ({ key, effect }: { readonly key: string; readonly effect: string }): boolean =>
  effect === 'NoExecute' && key.startsWith('node.kubernetes.io/');

/** Pods with the same controller and revision; `pod` is one of them. */
interface Group {
  readonly id: string;
  readonly pod: Pod;
  readonly counts: Counts;
}

const NO_PODS: readonly Pod[] = [];
const COUNTED_AS: Readonly<Partial<Record<PodLook, keyof Counts>>> = {
  running: 'ready',
  pending: 'starting',
  starting: 'starting',
  'not-ready': 'unready',
  unknown: 'unready',
  'crash-loop': 'failing',
};
const known = new WeakMap<readonly Pod[], readonly Group[]>();

function groupsOf(pods: readonly Pod[]): readonly Group[] {
  let groups = known.get(pods);
  if (groups !== undefined) return groups;
  const byId = new Map<string, Group>();
  for (const pod of pods) {
    const what = COUNTED_AS[podState(pod).look];
    if (what === undefined) continue;
    const owner = controllerOf(pod)?.uid ?? pod.metadata.uid;
    const id = `${owner} ${pod.metadata.labels?.['controller-revision-hash']}`;
    const group = byId.get(id) ?? { id, pod, counts: { ready: 0, starting: 0, unready: 0, failing: 0 } };
    group.counts[what]++;
    byId.set(id, group);
  }
  groups = [...byId.values()];
  known.set(pods, groups);
  return groups;
}
