import type { Fact, HealthName, MessageFact } from '../../words/facts.ts';
import type { KubernetesObject } from '../api/object.ts';
import type { Address } from '../machines/address.ts';
import type { ComponentView } from '../views/components.ts';
import type { RegistryView } from '../views/registry.ts';
import type { UsersView } from '../views/users.ts';
import type { ActiveFault } from './faults.ts';
import type { MachineRole } from './options.ts';

/** Everything that changed since the last frame; applying all frames in order rebuilds the cluster's visible state. */
export interface Frame {
  readonly now: number;
  /** True when the frame is the whole state, and replaces all earlier frames. */
  readonly full: boolean;
  /** Objects as the API server's store has them, by `Kind/namespace/name`; null: deleted. Each key once. */
  readonly objects: readonly (readonly [key: string, object: KubernetesObject | null])[];
  /** In a full frame: `objects` has only what differs from the frames before it. */
  readonly keepsObjects?: boolean;
  /** All machines; only those that changed if the frame has `gone`. */
  readonly machines: readonly MachineView[];
  readonly components: readonly ComponentView[];
  /** Names of machines that were removed, and of those whose components are not reported any more. */
  readonly gone?: { readonly machines: readonly string[]; readonly componentsOn: readonly string[] };
  /** Messages on their way now, periodic ones included (flagged); at most 600, non-periodic first. */
  readonly inFlight: readonly MessageView[];
  /** Non-periodic messages delivered since the last frame, oldest first; at most 400, then the newest. */
  readonly happened: readonly MessageView[];
  readonly captions: readonly Caption[];
  readonly marks: readonly Mark[];
  /** Marks of this frame or an earlier one whose commands have now failed, each with its `failedAt`. */
  readonly failedMarks?: readonly Mark[];
  readonly faults: readonly ActiveFault[];
  /** Faults that will start later (`inMs`), at `since`. */
  readonly planned: readonly ActiveFault[];
  /** True when only periodic traffic is left. */
  readonly settled: boolean;
  /** Virtual time of the next thing that matters (not periodic), when known. */
  readonly nextAt?: number;
  readonly etcdRevision: number;
  /** The cluster's health; absent when it has not changed. */
  readonly health?: readonly HealthLine[];
  /** Why objects of the manifest that was applied last were refused; absent when none was. */
  readonly refused?: readonly string[];
  /** What the pods behind the user's Services listen on; absent when it has not changed, and in a full frame when there are none. */
  readonly listeners?: readonly Listener[];
  /** Absent while the user has no image of their own. */
  readonly registry?: RegistryView;
  /** All users that send or have sent requests; absent when there never were any. */
  readonly users?: readonly UsersView[];
}

/** One ready pod, which stands for all of its owner's behind that Service. Ports are written `80` or `53/UDP`. */
export interface Listener {
  /** The key of the Service. */
  readonly service: string;
  readonly pod: string;
  /** The ports that accept a connection from outside the pod. Absent if all do. */
  readonly open?: readonly string[];
  /** Those that are bound to 127.0.0.1. */
  readonly local?: readonly string[];
  /** The open ports that are known to speak no TLS. */
  readonly plain?: readonly string[];
  /** Its program is not described, and is assumed to listen on the ports that its container declares. */
  readonly isAssumed?: boolean;
}

export interface MachineView {
  readonly name: string;
  readonly role: MachineRole;
  readonly powered: boolean;
  readonly boots: number;
  readonly internalIP: string;
  readonly zone?: string;
  /** Components that have a running process on it. */
  readonly running: readonly string[];
  /** The machine's capacity, in millicores and bytes. */
  readonly cpuMillis: number;
  readonly memoryBytes: number;
}

/** What kind of traffic a message is; the diagram chooses edge and colour by it. */
export type Traffic = 'request' | 'response' | 'watch' | 'etcd' | 'cri' | 'cni' | 'packet-filter' | 'user' | 'signal';

/** A message as the page sees it. */
export interface MessageView {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  readonly sentAt: number;
  readonly dueAt: number;
  readonly cause: number;
  readonly periodic: boolean;
  readonly traffic: Traffic;
  /** Short, monospaced on the diagram: `POST pods/web-q2x/binding`, `WATCH ADDED pod/web-q2x`, `200`. */
  readonly label: string;
  /** What it says, for a label in a few words; absent when it is to its own sender. */
  readonly fact?: MessageFact;
  /** `deployment-controller`, when a controller inside the controller manager speaks or is spoken to. */
  readonly actor?: string;
  /** Keys (`Kind/namespace/name`) of the objects that it is about. */
  readonly objects?: readonly string[];
  /** True for an error response. */
  readonly failed?: boolean;
}

/** What just happened and why, made from the message that it describes. */
export interface Caption {
  readonly at: number;
  readonly messageId: number;
  /** Component whose hue it takes. */
  readonly component: string;
  readonly fact: Fact;
  readonly objects: readonly string[];
}

/** A user's act or a fault, for the timeline. */
export interface Mark {
  readonly at: number;
  readonly kind: 'act' | 'fault' | 'heal';
  readonly fact: Fact;
  /** What it began with: ask `why` or `effects` of it. */
  readonly messageId?: number;
  /** Id of the fault that began or healed. */
  readonly fault?: string;
  /** Its command was typed at a terminal, so only the shell knows whether it changes anything. */
  readonly isTyped?: true;
  /** When its command ended with an error. */
  readonly failedAt?: number;
}

/** Whether one function of the cluster works now, derived from the state of its components. */
export interface HealthLine {
  readonly id: HealthName;
  readonly state: 'works' | 'degraded' | 'stopped';
  readonly fact: Fact;
  /** When it last worked, as far as anybody saw; absent while it works. Virtual ms. */
  readonly lastAt?: number;
}
