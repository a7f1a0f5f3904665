/** What a figure asks of the map. */

import type { KubernetesObject } from '../../../model/api/object.ts';
import type { MapLayer } from '../../../model/map-layers.ts';
import type { Note } from '../contents/notes.ts';

/** Words of the figure's own, with the id of their box. */
export interface Remark extends Note {
  readonly id: string;
}

export interface CompactOptions {
  readonly layers: readonly MapLayer[];
  /** Without them, all workers are drawn. */
  readonly nodes?: readonly string[];
  /** The nodes that a fault hits in any frame. They are drawn even if they are no workers. */
  readonly struck?: readonly string[];
  /** What the parts have needed in other frames: see reserve.ts. */
  readonly reserved?: Readonly<Record<string, number>>;
  /** Pods do not grow into free room, which a later frame may need. */
  readonly keepsSize?: boolean;
  /** The agents that each node shows with the layer `components`. */
  readonly agents: readonly string[];
  /** Whether an object may have a row, a bar or a chip. */
  shows(key: string): boolean;
  /** The author's notes and fields. */
  remarksOn(object: KubernetesObject): readonly Remark[];
  /** Notes about anything that has no row. Those that a row has taken are left out. */
  readonly footnotes: readonly Remark[];
  /** The counter and the clock. */
  readonly readings: readonly Remark[];
  /** What a node says while nothing is wrong with it. */
  readonly nodeNotes?: ReadonlyMap<string, Note>;
  /** The lines below the nodes' names that any frame needs. */
  readonly nodeLines: number;
  /** The tags of the images that each workload runs in any frame, oldest first. */
  readonly versions: Readonly<Record<string, readonly string[]>>;
}
