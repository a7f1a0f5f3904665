/** The map in a figure: whole, without scrolling, and with only what the author has put into the cluster. */

import type { PersistentVolume } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { groupBy } from '../../model/lists.ts';
import type { MapLayer } from '../../model/map-layers.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { BAD, SOFT } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import type { Scene } from '../kit/scene.ts';
import { sceneOf } from '../kit/sheet/frame.ts';
import { isKeptWaiting, isPreempted, takesRoom } from '../kit/sheet/scheduling.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL } from '../kit/sheet/type.ts';
import { type Chip, chipOf } from './contents/chips.ts';
import { type Pooling, poolsOf } from './contents/columns.ts';
import { outageOf } from './contents/components.ts';
import { type Annotations, type Contents, contentsOf, type Remark, type ShownRow } from './contents/index.ts';
import { columnLabel } from './contents/node-notes.ts';
import { type Note, statusOf } from './contents/notes.ts';
import type { ShownPod } from './contents/pod-looks.ts';
import { drawMap } from './draw.ts';
import type { MapDrawing } from './drawing/shared.ts';
import { AGENTS, type Part, partsOfLayers } from './parts.ts';
import { NARROW_SHEET } from './scale.ts';
import { TEXT } from './text.ts';

/** What a figure asks of the map. */
export interface FigureOptions
  extends Pick<Annotations, 'footnotes' | 'readings' | 'nodeNotes' | 'usersNote' | 'hidesLosses'> {
  readonly layers: readonly MapLayer[];
  /** Without them, all workers are drawn. */
  readonly nodes?: readonly string[];
  readonly pooling?: Pooling;
  /** The author has named objects that are records in a row, so none of those is folded away. */
  readonly hasRecords: boolean;
  /** The parts of its layers that it does without. */
  readonly without: readonly Part[];
  /** The nodes that a fault hits in any frame. They are drawn even if they are no workers. */
  readonly struck?: readonly string[];
  /** The agents that each node shows with the layer `components`. */
  readonly agents: readonly string[];
  /** Whether an object may have a row, a pipe or a record. */
  shows(key: string): boolean;
  /** The keys of more objects that have a record in a row, such as its ReplicaSets. */
  recordsOf(row: ShownRow): readonly string[];
  /** What some rows say first beside their status, by their ids. */
  notesOn(rows: readonly ShownRow[]): ReadonlyMap<string, Note>;
  /** The author's notes and fields. */
  remarksOn(object: KubernetesObject): readonly Remark[];
  /** The author has given the height. Otherwise the rows keep theirs, and a greater one leaves room below them. */
  readonly fillsHeight: boolean;
  /** What the other frames have needed, so that nothing jumps. */
  readonly needs?: FigureNeeds;
}

export interface FigureNeeds {
  /** The most pods that each row has in one column. */
  readonly perNode: Readonly<Record<string, number>>;
  /** The tags of the images that each workload runs, oldest first. */
  readonly versions: Readonly<Record<string, readonly string[]>>;
}

export interface FigureMap {
  readonly scene: Scene;
  /** With those of this frame. */
  readonly needs: FigureNeeds;
  /** It changes with the cluster, and not with each request. */
  readonly gist: string;
}

/** In pixels. The wide one is still 14 where the player has shrunk it most. */
const TYPE = { wide: 15.5, narrow: 14.01 };
const EMPTY_HEIGHT = 120;

/** Without a height, it is as high as this frame needs. It is higher than asked if its rows do not fit. */
export function figureMap(
  state: ClusterState,
  focus: Focus,
  paper: { readonly width: number; readonly height?: number },
  options: FigureOptions,
): FigureMap {
  const scale = (paper.width < 500 ? TYPE.narrow : TYPE.wide) / SMALL;
  const width = Math.floor(paper.width / scale);
  const sheet = new Sheet(state, { ...focus, isLive: true }, width < NARROW_SHEET);
  sheet.width = width;
  sheet.height = Math.floor((paper.height ?? 0) / scale);
  const contents = figureContents(sheet, options);
  const map = drawMap(sheet, contents, { isSnug: !options.fillsHeight, leastEmpty: EMPTY_HEIGHT });
  const scene = sceneOf(sheet, { speed: 'story', examples: [] }, { ...paper, height: paper.height ?? 0 }, 0, scale);
  return { scene: { ...scene, order: contents.order }, needs: needsOf(map, options.needs), gist: gistOf(map) };
}

function figureContents(sheet: Sheet, options: FigureOptions): Contents {
  const { state, focus } = sheet;
  const parts = partsOfLayers(options.layers);
  const hasUsers = state.users.some(({ spec, isScript }) => !isScript && !spec.from?.startsWith('Pod/'));
  const leftOut: Part[] = [
    'kubectl',
    ...options.without,
    ...AGENTS.filter((agent) => !options.agents.includes(agent)),
    ...(hasUsers && !focus.staging?.hides?.('users') ? [] : (['users'] as const)),
    ...(parts.has('rules') ? [] : (['rule-dots'] as const)),
  ];
  for (const part of leftOut) parts.delete(part);
  parts.add('steppers');
  if (options.hasRecords) parts.add('all-objects');
  const all = contentsOf(sheet, { parts, shows: options.shows, nodes: options.nodes });
  // Where the control plane is drawn, it shows its own machines.
  const struck = all.plane || options.nodes ? [] : (options.struck ?? []);
  const nodes = [...struck.filter((node) => state.machine(node) && !all.nodes.includes(node)), ...all.nodes];
  const notes = options.notesOn(all.rows);
  const rows = all.rows.map((row): ShownRow => {
    const records = options.recordsOf(row).filter((key) => !row.chips.some((chip) => chip.key === key));
    const calm = calmRow(sheet, withoutEchoes(row, all), options.needs);
    return {
      ...calm,
      title: shortTitleOf(sheet, row),
      chips: [...row.chips, ...records.map((key) => recordOf(state, calm, key))],
      notes: [notes.get(row.id) ?? [], row.notes].flat(),
    };
  });
  const contents = { ...all, nodes, rows, pooling: options.pooling };
  return { ...contents, annotations: annotationsOf(state, contents, options) };
}

/** The usual heading of pods without an owner is too long for a phone. */
function shortTitleOf({ isNarrow }: Sheet, { type, pods }: ShownRow): ShownRow['title'] {
  return isNarrow && type === 'bare-pods' && pods.length > 1 ? ['', 'Pods'] : undefined;
}

/** A ReplicaSet or a Job has the colour of its pods. */
function recordOf(state: ClusterState, { shown, object }: ShownRow, key: string): Chip {
  const { uid } = state.object(key)?.metadata ?? {};
  const chip = chipOf(state, key);
  const phase = state.object<PersistentVolume>(key)?.status?.phase;
  const colour = shown.find(({ pod }) => controllerOf(pod)?.uid === uid)?.tile.colour;
  const isOwned = state.ownedBy(object.metadata.uid ?? '').includes(key) && /^(ReplicaSet|Job)\//.test(key);
  return { ...chip, status: chip.status ?? phase, colour, isOwned };
}

/** While something that a workload calls is down, the failure is marked there, and not at each healthy caller. */
function withoutEchoes(row: ShownRow, { calls, rows }: Contents): ShownRow {
  const called = calls.filter(({ from }) => from.id === row.id).map(({ service }) => service);
  const isDown = ({ bars, shown }: ShownRow): boolean =>
    bars.some(({ key, ready }) => called.includes(key) && shown.every((pod) => pod.isFailing || !ready.has(pod.key)));
  if (!rows.some(isDown)) return row;
  const shown = row.shown.map((one) =>
    one.isFailing && one.tile.state === 'ready' ? { ...one, isFailing: false, word: undefined, tone: SOFT } : one,
  );
  return { ...row, shown };
}

/** It leaves out what would come and go within a moment. */
function calmRow(sheet: Sheet, row: ShownRow, needs: FigureNeeds | undefined): ShownRow {
  const { state } = sheet;
  const showsUnbound = outageOf(state, 'scheduler') !== undefined;
  const shown = row.shown
    .filter(({ pod }) => pod.spec.nodeName || showsUnbound || isKeptWaiting(pod, state.now))
    // A victim whose containers have exited holds no room any more, and another pod may already have it.
    .filter(({ pod }) => !isPreempted(pod) || takesRoom(pod))
    .map((one) => (isPreempted(one.pod) ? { ...one, word: TEXT.evicted, tone: BAD } : one))
    .map((one) => withVersion(sheet, row, one, needs?.versions[row.id]));
  return { ...row, shown, leastPerNode: needs?.perNode[row.id] };
}

/** A version keeps its tag and its own colour from the first frame to the last. */
function withVersion({ focus }: Sheet, row: ShownRow, shown: ShownPod, tags: readonly string[] = []): ShownPod {
  const index = tags.findLastIndex((tag) => shown.pod.spec.containers.some(({ image }) => image?.endsWith(`:${tag}`)));
  if (index < 0 || (shown.tag !== undefined && shown.tag !== tags[index])) return shown;
  const colour = index === 0 ? row.colour : (focus.staging?.colourOf?.(row.object, index) ?? row.colour);
  return { ...shown, tag: tags[index], tile: { ...shown.tile, colour } };
}

function needsOf({ sheet, contents }: MapDrawing, known: FigureNeeds | undefined): FigureNeeds {
  const { rows, nodes, pooling } = contents;
  const pools = pooling ? poolsOf(sheet, nodes, pooling) : [];
  const columnOf = ({ node = '' }: ShownPod): string => pools.find((pool) => pool.nodes.includes(node))?.id ?? node;
  const versions = { ...known?.versions };
  const perNode = { ...known?.perNode };
  for (const { id, apps, shown } of rows) {
    const tags = apps[0]?.revisions.map(({ tag }) => tag).reverse() ?? [];
    if (tags.length > 0) versions[id] = [...new Set([...(versions[id] ?? []), ...tags])];
    const placed = shown.filter(({ node, tile }) => node !== undefined && tile.state !== 'done');
    const counts = [...groupBy(placed, columnOf).values()].map(({ length }) => length);
    perNode[id] = Math.max(perNode[id] ?? 0, ...counts);
  }
  return { versions, perNode };
}

/** A remark that is not about a row's workload or its pods says what it is about. */
function annotationsOf(
  state: ClusterState,
  { rows, nodes, shelf, way }: Contents,
  options: FigureOptions,
): Annotations {
  const taken = new Set<string>();
  const isNew = ({ id }: Remark): boolean => !taken.has(id) && Boolean(taken.add(id));
  const titled = (keys: readonly string[]): Remark[] =>
    objectsOf(state, keys).flatMap((object) =>
      options
        .remarksOn(object)
        .map((one) => ({ ...one, words: `${object.kind} ${object.metadata.name} · ${one.words}` })),
    );
  const remarksOf = ({ object, pods, bars, chips }: ShownRow): Remark[] => {
    const entrances = way?.entrances.filter(({ service }) => bars.some(({ key }) => key === service)) ?? [];
    const others = [...bars, ...entrances, ...chips].map(({ key }) => key).filter((key) => key !== keyIn(object));
    return [...[object, ...pods].flatMap(options.remarksOn), ...titled(others)].filter(isNew);
  };
  const remarks = new Map(rows.map((row) => [row.id, row.type === 'band' ? [] : remarksOf(row)]));
  const rest = titled([...nodes.map((node) => `Node//${node}`), ...shelf.map(({ key }) => key)]);
  const { readings, nodeNotes, usersNote, hidesLosses } = options;
  return {
    remarks,
    footnotes: [...options.footnotes, ...rest].filter(isNew),
    readings,
    nodeNotes,
    usersNote,
    hidesLosses,
  };
}

function gistOf({ sheet, contents, layout }: MapDrawing): string {
  const { state, boxes } = sheet;
  return JSON.stringify([
    layout.columns.map((column) => columnLabel(state, contents, column)),
    boxes.flatMap(({ id }) => (/^(fault|outage)\//.test(id) ? id : [])),
    [...layout.rows.flatMap(({ remarks }) => remarks), ...layout.footnotes].map(({ words }) => words),
    contents.shelf.map(({ key }) => key),
    contents.plane?.controllers.map(({ mode }) => mode),
    contents.way?.entrances,
    contents.rows.map((row) => [
      row.id,
      statusOf(state, row).words,
      row.chips.map(({ key, isBad, entrance }) => [key, isBad, entrance]),
      row.bars.map(({ id, ready }) => [id, [...ready]]),
      row.shown.map(({ key, node, tile }) => [key, node, tile.state]),
    ]),
  ]);
}
