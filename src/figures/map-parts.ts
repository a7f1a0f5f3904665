/** Which parts of `show` the map draws itself, and which layers a figure needs. */

import type { Pod } from '../model/api/generated/types.ts';
import { controlActions } from '../model/figures/controls.ts';
import type { Figure } from '../model/figures/figure.ts';
import { needsMap } from '../model/figures/size.ts';
import { MAP_LAYERS, type MapLayer, shownLayers } from '../model/map-layers.ts';
import { type ClusterState, objectsOf } from '../model/state/cluster-state.ts';
import type { Step } from '../model/steps/steps.ts';
import { isComponent, kindNamed } from '../scene/figure/kinds.ts';
import type { Part } from '../scene/map/parts.ts';

export const kindOfPart = (part: string): string => kindNamed(part.split('/')[0] ?? '') ?? '';

export const WORKLOADS = /^(Deployment|StatefulSet|DaemonSet|Job|CronJob)$/;
export const ENTRANCES = /^(Service|Ingress|Gateway|HTTPRoute)$/;

/** On the map, these are records in the rows that they affect. Without it, they are cards. */
export const RECORDS = /^(PersistentVolume(Claim)?|NetworkPolicy)$/;

/** The parts of `show` that are cards, below the map if there is one. */
export function cardsIn({ show, layers }: Figure): string[] {
  if (layers === undefined && !show.some(needsMap)) return [...show];
  return show.filter((part) => !needsMap(part) && !/^(clock|counter)$/.test(part) && !RECORDS.test(kindOfPart(part)));
}

const allActions = (figure: Figure): Step[] => [...(figure.run ?? []), ...controlActions(figure)];

/** Whether objects may be created after the first frame. In a task, the reader can type any command. */
export const mayAddRows = (figure: Figure): boolean =>
  figure.task !== undefined || /\b(apply|create|run|expose|autoscale|helm)\b/.test(JSON.stringify(allActions(figure)));

const AGENT_OF_FAULT: Readonly<Partial<Record<string, string>>> = {
  'kubelet-stop': 'kubelet',
  'runtime-stop': 'containerd',
  'kube-proxy-stop': 'kube-proxy',
  'etcd-slow-disk': 'etcd',
  'etcd-disk-loss': 'etcd',
};

/** The components that an action is done to. Nearly every action sets all of them to work, which is no reason to draw them. */
function componentsOf(step: Step): string[] {
  if (typeof step === 'string')
    return /\b(systemctl|etc\/kubernetes\/manifests)\b/.test(step)
      ? (step.match(/apiserver|scheduler|controller-manager|etcd|kubelet|containerd/g) ?? [])
      : [];
  if ('act' in step && step.act.act === 'etcd') return ['etcd'];
  if ('act' in step && step.act.act === 'inject') return componentsOf({ break: step.act.fault });
  if (!('break' in step)) return [];
  const { kind, target = [], to = [] } = step.break;
  return [AGENT_OF_FAULT[kind] ?? target, to].flat().map((one) => one.replace(/^kube-(?!proxy)|@.*/g, ''));
}

export const componentsIn = (figure: Figure): string[] => [
  ...figure.show.filter(isComponent),
  ...[...figure.prepare, ...allActions(figure)].flatMap(componentsOf),
];

/** Those of a story in which the figure's components act, and those that show what its manifests and commands change. */
export function layersOf(figure: Figure): MapLayer[] {
  const { text, files, show } = figure;
  const actors = componentsIn(figure).map((component) => (component === 'containerd' ? 'kubelet' : component));
  const ofStory = shownLayers({ story: [{ actors, objects: [] }] });
  const all = [text, ...Object.values(files)].join('\n');
  const commands = JSON.stringify(allActions(figure));
  const hasRequests = /\brequests"?:\s*\{?\s*"?(cpu|memory)|--requests\b/.test(all);
  const hasTraffic = show.some((part) => part === 'users' || ENTRANCES.test(kindOfPart(part)));
  const isAboutRoom = /--requests\b|\brequests\.(cpu|memory)|\bpods? (pending|unschedulable|preempted)\b/.test(text);
  const isOn: Record<MapLayer, boolean> = {
    traffic: hasTraffic || Boolean(figure.users?.length),
    components: ofStory.includes('components'),
    rules: ofStory.includes('rules'),
    capacity:
      /kubectl taint\b/.test(commands) || (hasRequests && (ofStory.includes('capacity') || isAboutRoom || !hasTraffic)),
    storage: /PersistentVolume|volumeClaimTemplates/.test(all) || /\b(configmaps?|cm|secrets?)[ /]/.test(commands),
  };
  return MAP_LAYERS.filter((layer) => isOn[layer]);
}

/** A map of some parts has the layers that those need, and the one on which its faults can be seen. */
export function layersOfParts(figure: Figure): MapLayer[] {
  const hasStorage = figure.show.some((part) => kindOfPart(part).startsWith('PersistentVolume'));
  const layers = layersOf(figure).filter((layer) => layer !== 'capacity' && layer !== 'storage');
  return hasStorage ? [...layers, 'storage'] : layers;
}

/** What a map of some parts leaves out of its layers. The API server stays, because the other components hang on it. */
export function unnamedParts(figure: Figure, { users }: ClusterState): Part[] {
  const { show } = figure;
  // A call needs the Service that it goes to, and the users' own pipe does not.
  const hasCalls = users.some(({ spec, isScript }) => !isScript && spec.from?.startsWith('Pod/'));
  const hasServices = hasCalls || show.some((part) => ENTRANCES.test(kindOfPart(part)));
  const named = [...show, ...componentsIn(figure), ...(hasServices ? ['services'] : [])];
  const optional: Part[] = ['users', 'services', 'etcd', 'controller-manager', 'scheduler', 'kubelet', 'trail'];
  return optional.filter((part) => !named.includes(part));
}

/** A pod that preempts others for their resources has first been refused in the same words. */
export const hasPodWithoutRoom = (state: ClusterState): boolean =>
  objectsOf<Pod>(state, state.unboundPods()).some(({ status }) =>
    status?.conditions?.some(({ message = '' }) => /Insufficient (cpu|memory)/.test(message)),
  );

/** The nodes of the control plane that have no power, or that a fault names. */
export function struckControlPlanes(state: ClusterState): string[] {
  const named = state.faults.flatMap(({ fault }) => [fault.target, fault.to].flat());
  return state.machineNames().filter((name) => {
    const { role, powered } = state.machine(name) ?? {};
    return role === 'control-plane' && (!powered || named.includes(name));
  });
}
