/** Room for a row: it has at least `least`, `wanted` when there is enough, and never more than `most`. */
export interface Elastic {
  readonly least: number;
  readonly wanted: number;
  readonly most: number;
}

/** Rooms between rows. */
interface Gutters {
  /** With the told sentence. */
  readonly open: Elastic;
  readonly closed: Elastic;
  /** Below everything. */
  readonly bottom: Elastic;
}

/** Sizes of everything, in pixels at zoom 1; the type that belongs to them is in Diagram.module.css. */
export interface Measures {
  readonly type: 'large' | 'small';
  readonly margin: number;
  /** Between columns. */
  readonly gap: number;
  /** Between rows of nodes. */
  readonly nodeGap: number;
  readonly top: number;
  readonly client: number;
  /** Between the rows of the control plane. */
  readonly rise: number;
  readonly part: Elastic;
  readonly bar: number;
  readonly gutters: Gutters;
  /** The same around several rows of nodes: they need the height, and fewer lines narrow the sentence. */
  readonly gridGutters: Gutters;
  readonly service: number;
  readonly users: number;
  /** The column of the cluster's own things is no wider. */
  readonly firstColumn: number;
  /** In each column names start here, wires run here, pods and addresses stand here. */
  readonly name: number;
  readonly wire: number;
  readonly text: number;
  /** So far above the nodes run lines that lead to several of them. */
  readonly rail: number;
  /** Height of the tab below the node where requests come in. */
  readonly tab: number;
}

/** A view with room: no type below 12 px. */
export const LARGE: Measures = {
  type: 'large',
  margin: 32,
  gap: 16,
  nodeGap: 12,
  top: 24,
  client: 32,
  rise: 16,
  part: { least: 52, wanted: 52, most: 112 },
  bar: 44,
  gutters: {
    open: { least: 184, wanted: 250, most: 264 },
    closed: { least: 24, wanted: 56, most: 56 },
    bottom: { least: 24, wanted: 40, most: 76 },
  },
  gridGutters: {
    open: { least: 184, wanted: 192, most: 216 },
    closed: { least: 20, wanted: 28, most: 56 },
    bottom: { least: 20, wanted: 28, most: 76 },
  },
  service: 56,
  users: 72,
  firstColumn: 216,
  name: 16,
  wire: 36,
  text: 66,
  rail: 22,
  tab: 28,
};

/** A low or narrow view: no type below 11 px. */
export const SMALL: Measures = {
  type: 'small',
  margin: 22,
  gap: 10,
  nodeGap: 10,
  top: 12,
  client: 26,
  rise: 8,
  part: { least: 32, wanted: 32, most: 32 },
  bar: 32,
  gutters: {
    open: { least: 120, wanted: 150, most: 190 },
    closed: { least: 16, wanted: 26, most: 40 },
    bottom: { least: 12, wanted: 16, most: 24 },
  },
  gridGutters: {
    open: { least: 120, wanted: 120, most: 140 },
    closed: { least: 16, wanted: 22, most: 40 },
    bottom: { least: 12, wanted: 16, most: 24 },
  },
  service: 36,
  users: 36,
  firstColumn: 180,
  name: 12,
  wire: 27,
  text: 52,
  rail: 15,
  tab: 20,
};
