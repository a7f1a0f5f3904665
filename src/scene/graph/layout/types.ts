import type { Point, Rect, Size } from '../../kit/geometry.ts';

export interface LayerNode extends Size {
  /** How far below its top its calls leave it. */
  readonly exit: number;
  /** It stands in the first column, whoever calls it. */
  readonly isFirst?: boolean;
  /** If it calls nothing, it stands in the last column that there is anyway, where that has room. */
  readonly isLast?: boolean;
  /** It stands after all nodes of lower stages. */
  readonly stage?: number;
  /** The index of the frame around it. */
  readonly frame?: number;
}

/** Between two nodes, by their indexes. */
export interface LayerEdge {
  readonly from: number;
  readonly to: number;
  /** Where it arrives, in the coordinates of its target. */
  readonly entry: Point;
  /** How far from there it may arrive, to stay straight or apart from others. */
  readonly play?: number;
  /** It closes a circle, and is the line that should run back. */
  readonly isReturn?: boolean;
}

/** The room between a frame and its nodes, and its least size. */
export interface FrameRoom extends Size {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface LayerOptions {
  /** A column that would be taller passes some of its nodes on to the next. */
  readonly tallest: number;

  /** Where a node stands in a column that is wider: 0 is on the left, and 1 on the right. */
  readonly align: number;
  /** Between the lines in a gap, and beside them. */
  readonly track: number;
  readonly margin: number;
  readonly frame: FrameRoom;
}

export interface Layers extends Size {
  readonly places: readonly Point[];
  readonly routes: readonly (readonly Point[])[];
  readonly frames: readonly Rect[];
}

/** A node in its column, or a lane in which lines pass the column. */
export interface Slot {
  readonly column: number;
  readonly height: number;
  readonly anchor: number;
  readonly isLane: boolean;
  /** Its frame, or `UNFRAMED`. */
  readonly frame: number;
  /** The slots that its lines join: on its left, on its right, and in its own column where a line turns back. */
  readonly before: Slot[];
  readonly after: Slot[];
  readonly beside: Slot[];
  /** Its index in its column. */
  place: number;

  y: number;
}

/** In a column, what has no frame comes below the frames. */
export const UNFRAMED = Number.MAX_SAFE_INTEGER;

/** The slots of one edge, from its start to its end. */
export interface Way {
  readonly slots: readonly Slot[];
  readonly isBack: boolean;
  /** It ends in one point with others, and joins them as early as it can. */
  readonly isGathered: boolean;
}

/** The first and the last column of a frame. */
export type Span = readonly [first: number, last: number];

/** A line that runs back is laid out from its target to its start. It leaves beside the target's own trunk. */
export interface LaidEdge extends LayerEdge {
  readonly isReversed?: true;
}

/** So many arrows to one node run together, and have one head. */
export const LEAST_GATHERED = 6;

export const ROW_GAP = 16;

export const levelOf = ({ y, anchor }: Slot): number => y + anchor;
