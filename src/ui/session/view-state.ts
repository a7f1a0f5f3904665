import type { KubernetesObject } from '../../model/api/object.ts';
import type { ObjectRef } from '../../model/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import type { Link, Selection } from '../../model/state/selection.ts';
import type { Memory } from '../../scene/kit/focus.ts';
import type { View as SceneView } from '../../scene/kit/scene.ts';
import type { Staging } from '../../scene/kit/staging.ts';
import { type Dock, NO_TOOLS } from './dock-state.ts';

/** On a phone one of these covers the lower part of the diagram. The health takes the place of the details. */
export type DrawerName = 'guide' | 'inspector' | 'health' | 'dock';

export type Dialog =
  | 'create'
  | 'class'
  | 'lessons'
  | 'stops'
  | 'lesson-editor'
  | 'bridge'
  | 'break'
  | 'new-cluster'
  | 'large-cluster'
  | 'keys'
  | 'legend'
  | 'report'
  | 'search'
  | 'drill'
  | 'history'
  | 'clusters'
  | 'export'
  | 'homework'
  | 'marking'
  | 'import'
  | 'edit-calls'
  | 'figure'
  | 'embed';

/** A line that ends at a part, and whoever is at its other end. */
export interface LineTo {
  readonly name: string;
  readonly link: Link;
}

export interface ContextMenu {
  /** What it was opened on; a link is no selection. */
  readonly target: Selection | null;
  readonly link?: Link;
  /** Lines that end at the target, to be broken by themselves. */
  readonly lines?: readonly LineTo[];
  /** Only what can be broken. */
  readonly onlyFaults?: boolean;
  readonly x: number;
  readonly y: number;
}

export interface View {
  readonly selection: Selection | null;
  /** The view that the stage shows, such as `machines`: see src/model/view-addresses.ts. */
  readonly address: string;
  /** The view to which the way out of a node, a pod or the control plane leads. */
  readonly outer: string;
  /** On the full page: the address of the map, to which every other view leads back. */
  readonly map?: string;
  /** No other view has been shown yet. */
  readonly isFirstView: boolean;
  /** What the reader has folded, unfolded or paged to in that view. */
  readonly choices: Readonly<Record<string, string>>;
  /** The users or the workload for which the reader is choosing a workload to call. */
  readonly connecting: string | null;
  /** Counts how often the reader has asked why the selection is as it is. */
  readonly whyAsked: number;
  /** Objects of the editor's text that are drawn although they are not applied. */
  readonly preview?: readonly KubernetesObject[];
  /** The keys of the imported workloads. */
  readonly imported?: readonly string[];
  readonly dock: Dock;
  readonly sheet: DrawerName | null;
  readonly dialog: Dialog | null;
  /** What the dialog `break` is about; null for anything. */
  readonly toBreak: Selection | Link | null;
  /** The kind of fault that it begins with. */
  readonly faultKind?: string;
  readonly contextMenu: ContextMenu | null;
  readonly presenting: boolean;
  /** The full page without a lesson. Its map keeps its layers and its columns. */
  readonly isFreePlay?: boolean;
  /** Stories do not open layers of the map. */
  readonly keepsLayers?: boolean;
  /** Fits each view to a page that has little room. */
  readonly adapt?: (view: SceneView, address: string) => SceneView;
  /** The last act, when it was not done, and what was said to it. */
  readonly refusal: { readonly act: Act['act']; readonly message: string } | null;
  /** What the trace is of: an object or a message. */
  readonly traced: ObjectRef | number | null;
  /** Leaves out the objects that a lesson's stop is not about. */
  readonly narrow?: (state: ClusterState) => ClusterState;
  /** What leads the reader, if anything does. `frame` is an embed, a lab or the tour, around which the page scrolls. */
  readonly ledBy?: 'task' | 'wall' | 'detour' | 'frame';
  /** How the page stages its views. The stage adds what it knows itself. */
  readonly staging?: Staging;
  readonly memory?: Memory;
  /** The keyboard is to go to the editor as soon as it is there. */
  readonly toWrite: boolean;
  /** Text that a gallery entry, a dropped file or the guide put into the editor; `seq` makes each one new. */
  readonly editorText: { readonly seq: number; readonly text: string; readonly title?: string } | null;
}

export const INITIAL_VIEW: View = {
  selection: null,
  address: 'machines',
  outer: 'machines',
  choices: {},
  isFirstView: true,
  connecting: null,
  whyAsked: 0,
  dock: NO_TOOLS,
  sheet: null,
  dialog: null,
  toBreak: null,
  contextMenu: null,
  presenting: false,
  refusal: null,
  traced: null,
  toWrite: false,
  editorText: null,
};

/** From one address to another: what a message travelled. */
export interface Hop {
  readonly from: string;
  readonly to: string;
}

/**
 * What a lesson asks of the diagram. Parts are named `kubectl`, `apiserver`, `etcd`, `scheduler`, `controller-manager`,
 * `cloud`, `users`, `workers`, `control-planes`, `services`, `dns`,
 * `node/<name>`, `kubelet@<node>` (or `kubelet` for all of them; the same for
 * `containerd`, `cni` and `kube-proxy`), or by the key of a pod, a Service or a workload.
 */
export interface Direction {
  /** Only these are drawn, around the API server. */
  readonly only?: readonly string[];
  /** These are bright, and all others recede. */
  readonly points?: readonly string[];
  /** Commands before this time are not shown. */
  readonly commandsFrom?: number;
  /** How the present stop tells stories. */
  readonly stop?: {
    readonly since: number;
    /** It tells no further step, although the story may have more. */
    readonly isOver: boolean;
    /** What follows from the reader's attempts would point at the fault that they are to find. */
    readonly isChallenge: boolean;
    /** Whether it has passed over a step, which then gets no number. */
    passesOver?(beat: Beat): boolean;
    goToStep?(place: number): void;
  };
  /** The controls that a lesson's stop names, also where it allows all others. */
  readonly touch?: readonly string[];
  /** The boxes with these ids, which may end in `*`, get an outline. */
  readonly outlined?: readonly string[];
  /** Stands beside the first that is pointed at, in the place of the story's own sentence. */
  readonly says?: { readonly lead: string; readonly rest?: string };
}
