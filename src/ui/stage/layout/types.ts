import type { Point, Rect } from '../geometry.ts';
import type { Measures } from './measures.ts';

export type Agent = 'kubelet' | 'containerd' | 'cni' | 'kube-proxy';
export const AGENTS: readonly Agent[] = ['kubelet', 'containerd', 'cni', 'kube-proxy'];

/**
 * A thing on the diagram that can be focused, selected and connected. Ids: `etcd`, `scheduler`, `controller-manager`,
 * `cloud`, `kubectl`, `users`, addresses such as `apiserver@<host>`, `etcd@<host>` and `kubelet@<node>`,
 * `node/<machine>`, a Service's key.
 */
export interface Part {
  readonly id: string;
  readonly rect: Rect;
}

/**
 * How much a node's card says: all of it; its name, state and pods in smaller type; one line; or nothing but a tile of a
 * fleet.
 */
export type CardLook = 'full' | 'small' | 'line' | 'tile';

/** A machine's card and where its parts are, all in flow coordinates. */
export interface MachineBox {
  readonly name: string;
  readonly role: 'control-plane' | 'worker' | 'etcd';
  readonly look: CardLook;
  readonly rect: Rect;
  /** Its name and its state. */
  readonly head: Rect;
  /** The agents' marks, where there is room for them. */
  readonly agents: Readonly<Partial<Record<Agent, Rect>>>;
  /** Scheduler and controller manager, on one of several control planes. */
  readonly processes: readonly Part[];
  /** On the card of the only control plane: where it says what runs there. */
  readonly words: Rect | undefined;
  readonly pods: Rect;
  /** Room for figures below the pods. */
  readonly figures: Rect | undefined;
}

export type EdgeKind = 'api' | 'etcd' | 'cri' | 'filter' | 'service' | 'user';

export interface Edge {
  readonly id: string;
  /** Parts, see `Part`. */
  readonly from: string;
  readonly to: string;
  readonly kind: EdgeKind;
  /** Whose hue it has. */
  readonly component: string;
  readonly points: readonly Point[];
  /** Travelled, but drawn only while something is to be seen on it. */
  readonly isHidden?: boolean;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly measures: Measures;
  /** Cards by part: `kubectl`, `etcd`, `scheduler`, `controller-manager`, `cloud`, `users`, `system-services`; `quorum` is the band of etcd's members, `workers` and `no-service` are notes. */
  readonly cards: Readonly<Partial<Record<string, Rect>>>;
  /** etcd's members, by address. */
  readonly members: readonly Part[];
  readonly apiservers: readonly Part[];
  /** The controllers that have a name of their own on the controller manager's card, when there is room. */
  readonly controllers: readonly Part[];
  /** What stands in front of several API servers. */
  readonly loadBalancer: Part | undefined;
  readonly machines: readonly MachineBox[];
  /** The place of a fleet that is too large for cards. */
  readonly fleet: Rect | undefined;
  readonly tiles?: readonly Part[];
  /** The user's Services, by key. */
  readonly services: readonly Part[];
  /** Those of the cluster itself, which share the card `system-services`. */
  readonly systemServices: readonly Part[];
  /** How many the note `more-nodes` or `more-services` counts, which have no room. */
  readonly more?: number;
  /** Where the told sentence stands, and where things without a place wait. */
  readonly gutter: Rect;
  /** Between the nodes and the Services: what is told of requests stands here. */
  readonly under: Rect;
  /** The only Service is as wide as the stage, and has each address below its pod. */
  readonly hasBand?: boolean;
  readonly edges: readonly Edge[];
}

/** What has to have room besides the structure. */
export interface Wanted {
  /** Which gutter is open for the told sentence: above the nodes for control, below them for requests. */
  readonly sentence?: 'above' | 'below';
  /** A part of the control plane is selected: it shows its insides. */
  readonly insides?: boolean;
}
