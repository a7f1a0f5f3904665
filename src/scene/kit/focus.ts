/** What the reader is looking at, apart from the cluster's state. */

import type { KubernetesObject } from '../../model/api/object.ts';
import type { Query } from '../../model/channel/query.ts';
import { componentOf, hostOf, programAt } from '../../model/machines/address.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import type { LeftByStops } from '../../model/protocol/detour.ts';
import type { Repair } from '../../model/protocol/diagnosis.ts';
import { isCommand } from '../../model/protocol/main-messages.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { MessageView } from '../../model/state/frame.ts';
import type { Selection } from '../../model/state/selection.ts';
import type { Rect } from './geometry.ts';
import type { SeenHues } from './hues.ts';
import { isFar, type Staging } from './staging.ts';

export interface Focus {
  /** The step of the story that is being told. */
  readonly step?: Step;
  /** What the story has not come to yet, if that differs from what `step` holds back. */
  readonly heldBack?: Beat['heldBack'];
  /** All of its steps, for which the map opens its layers. */
  readonly story?: readonly Step[];
  /** The story has ended, and the map numbers its steps. */
  readonly chain?: Chain;
  /** The components that the lines of its sentence are about; the first has the number 1. */
  readonly numbered?: readonly string[];
  readonly selection?: Selection | null;
  /** A lesson shows only these parts, and points at these. The names are those of docs/teachers/lessons.md. */
  readonly only?: readonly string[];
  readonly points?: readonly string[];
  /** What the reader has folded, unfolded or paged to, by the name that the `choose` action gave. */
  readonly choices?: Readonly<Record<string, string>>;
  /** Objects that are not applied. The Apps view draws them among the others. */
  readonly preview?: readonly KubernetesObject[];
  /** The labels that the editor points at, as `app=web`. */
  readonly labels?: readonly string[];
  /** The node whose tile was last under the pointer or the arrow keys. */
  readonly lens?: string;
  /** False where the cluster is only shown: no control that changes it is drawn. */
  readonly hasControls?: boolean;
  readonly staging?: Staging;
  readonly memory?: Memory;
  /** The scene is for the stage, which moves its beads. Elsewhere they are drawn where they are. */
  readonly isLive?: boolean;
  /** Virtual time per real time, while the stage's clock runs at a steady speed. */
  readonly speed?: number;
  /** The keys from the users to the cause of the worst trouble. Without a step, the map shows them in full colour. */
  readonly cause?: readonly string[];
  /** The calls that cannot succeed according to the diagnosis, as `CALLER>SERVICE`. */
  readonly cutOff?: readonly string[];
  /** The repairs that have worked in a copy of the cluster, by the keys of the workloads and pods that suffer. */
  readonly repairs?: Readonly<Record<string, Repair>>;
  /** What the engine has answered to the scene's queries. Views read it through `Questions`. */
  readonly answers?: Readonly<Record<string, unknown>>;
  /** Takes the place of `answers` where the engine is in the same thread. */
  readonly answerNow?: (query: Query) => unknown;
}

/** What the reader has seen before. A view is a pure function, so its caller keeps this for it. */
export interface Memory {
  /** `Scene.order` and `Scene.arrivals` of the scene before. */
  readonly order?: readonly string[];
  readonly arrivals?: readonly string[];
  /** `Scene.homes` of the scene before. On a steady map, a Service that no longer selects any pods stays in those rows. */
  readonly homes?: Readonly<Record<string, readonly string[]>>;
  /** `Scene.columns` of the scene before. */
  readonly columns?: SeenColumns;
  /** What a picture has needed of its sheet so far. */
  readonly crop?: Crop;
  /** The colours that the apps have had so far, by `namespace/name`. */
  readonly colours?: Readonly<Record<string, string>>;
  /** In free play, `Scene.hues` of the scenes before. */
  readonly hues?: SeenHues;
  /** The faults, losses and objects that were there when the reader took over. The view leaves them out. */
  readonly baseline?: LeftByStops;
  /** The keys of the pods that had a node in the first scene. */
  readonly settled?: ReadonlySet<string>;
  /** The keys of all pods that have had a node, in the order in which they got it. */
  readonly placed?: readonly string[];
}

/** The map's columns as the reader has seen them. */
export interface SeenColumns {
  /** The ids of the workloads that were drawn. */
  readonly workloads: string;
  readonly nodes: readonly string[];
  /** Those that stay open if others have to fold, the most important first. */
  readonly open: readonly string[];
}

export interface Chain {
  readonly links: readonly ChainLink[];
  /** The reader has asked for it, so the map makes room for the whole list. */
  readonly isOpened?: boolean;
  /** Its numbers also stand on the parts of the map. Only a figure that names one of them asks for that. */
  readonly isOnParts?: boolean;
  /** A press on a number leads back to its step. */
  readonly leadsBack?: boolean;
  /** The place of the step that the reader has gone back to. */
  readonly current?: number;
}

export interface ChainLink {
  readonly number: number;
  /** Of its step in the story, from 0. */
  readonly place: number;
  /** A step that only sums up has no actor. */
  readonly who?: string;
  readonly what: string;
  /** The actor's processes, or `users`. */
  readonly actors: readonly string[];
  /** The key of the object that it has changed. */
  readonly changed?: string;
}

/** A part of the wide or the narrow sheet. */
export interface Crop extends Rect {
  readonly isNarrow: boolean;
}

export type Step = Pick<
  Beat,
  'actors' | 'followers' | 'parts' | 'controllers' | 'objects' | 'messages' | 'isOfRequests'
> &
  Partial<Pick<Beat, 'fact' | 'from' | 'to' | 'arrivesAt' | 'heldBack'>>;

/** The ids of the boxes that may stand for a process, the closest first. A view draws some of them. */
export function boxesFor(address: string): readonly string[] {
  const component = componentOf(address);
  const host = hostOf(address);
  if (programAt(address) !== undefined) return [address];
  switch (component) {
    case 'kubectl':
    case 'user':
      return ['kubectl'];
    // kindnet writes the CNI plugin's configuration.
    case 'kindnet':
      return [`cni@${host}`, `node/${host}`];
    // Where it has no wires of its own, its messages travel on the API server's.
    case 'load-balancer':
      return [address, 'apiserver'];
    case 'cni':
      return [address, `containerd@${host}`, `node/${host}`];
    default:
      return [address, component, `node/${host}`];
  }
}

/** It acts, or the sentence names its component, which has no other process that acts. */
export function takesPart({ actors }: Step, numbered: readonly string[], address: string): boolean {
  const component = componentOf(address);
  if (actors.includes(address)) return true;
  return numbered.includes(component) && !actors.some((actor) => componentOf(actor) === component);
}

/** Who does what in the current step, by the ids of boxes. */
export class Roles {
  readonly #acting = new Set<string>();
  readonly #ofStep: StepRoles | undefined;
  readonly #numbered: readonly string[];
  readonly #hasNumbers: boolean;

  constructor(focus: Focus) {
    const { step, points = [], numbered = [] } = focus;
    this.#hasNumbers = !isFar(focus);
    this.#numbered = numbered;
    for (const name of points) this.#acting.add(name === 'cloud' ? 'cloud-controller-manager' : name);
    if (step === undefined) return;
    this.#ofStep = rolesIn(step);
    for (const address of step.parts) if (takesPart(step, numbered, address)) this.#acting.add(address);
  }

  #isActing(id: string): boolean {
    return this.#acting.has(id) || this.#ofStep?.acting.has(id) === true;
  }

  /** An agent of one node is asked for by its address, and a part of the control plane by its name. */
  acts(id: string): boolean {
    return this.#isActing(id) || this.#numbered.includes(id);
  }

  /** A lesson may point at all the kubelets at once. */
  agentActs(address: string, focus: Focus): boolean {
    return (
      this.#isActing(address) || [focus.points, focus.step?.actors].some((all) => all?.includes(componentOf(address)))
    );
  }

  /** Whether the step is about this object or machine. */
  concerns(id: string): boolean {
    return this.#ofStep?.concerned.has(id) === true || this.#isActing(id);
  }

  /** Whether this is what the step changes, and not only an owner, a Service or a node of that. */
  isSubject(key: string): boolean {
    return this.#ofStep?.subjects.has(key) === true || this.#acting.has(key);
  }

  /** Whether the step writes its subjects to the API server. */
  get writes(): boolean {
    return (this.#ofStep?.written.size ?? 0) > 0;
  }

  get writesEndpoints(): boolean {
    return this.#ofStep?.written.has('EndpointSlice') === true;
  }

  /** The number of the sentence's line that is about a component. */
  numberOf(component: string): number | undefined {
    return (this.#hasNumbers && this.#numbered.indexOf(component) + 1) || undefined;
  }
}

interface StepRoles {
  readonly acting: ReadonlySet<string>;
  readonly concerned: ReadonlySet<string>;
  readonly subjects: ReadonlySet<string>;
  /** The kinds of the objects that its messages write. */
  readonly written: ReadonlySet<string>;
}

/** A step in a large cluster is about thousands of objects, and is drawn many times. */
const rolesIn = onceForEach((step: Step): StepRoles => {
  const acting = new Set(step.isOfRequests ? ['users'] : []);
  for (const address of step.actors) {
    const isOfNode = componentOf(address) === 'machine';
    for (const id of boxesFor(address)) if (isOfNode || !id.startsWith('node/')) acting.add(id);
  }
  // The lanes already show which nodes and pods the requests reach.
  const objects = step.isOfRequests ? step.objects.filter((key) => !/^(Node|Pod)\//.test(key)) : step.objects;
  const kind = `${objects[0]?.split('/')[0]}/`;
  return {
    acting,
    concerned: new Set(objects.map((key) => key.replace(/^Node\/\//, 'node/'))),
    subjects: new Set(objects.filter((key) => key.startsWith(kind))),
    written: new Set(step.messages.filter(isCommand).flatMap(kindWritten)),
  };
});

function kindWritten({ fact }: MessageView): string[] {
  if (fact?.say === 'binding-wanted') return ['Pod'];
  return fact?.say === 'object-wanted' ? [fact.kind] : [];
}
