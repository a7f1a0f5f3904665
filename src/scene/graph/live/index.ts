/** The Apps view: the graph of calls on the stage, with the state of the running cluster. */
import { listed } from '../../../words/lists.ts';
import { BAD } from '../../kit/colours.ts';
import { customResourcesIn, isMonitoring, isUnattended } from '../../kit/custom-resources.ts';
import { bottom, rect, right, type Size } from '../../kit/geometry.ts';
import { withLeastType } from '../../kit/least-type.ts';
import type { Box, Scene, View, Wire } from '../../kit/scene.ts';
import { boundsOf, disc } from '../../kit/sheet/marks.ts';
import { includes } from '../../kit/staging.ts';
import { withFaults } from '../../kit/wires.ts';
import { type Block, type Blocks, beside, boxesOf, flowing, line, NOTE, note, sentence } from '../drawing/blocks.ts';
import { enlarged, type Fragment, moved } from '../drawing/fragment.ts';
import { type PlannedGraph, plannedGraph } from '../drawing/graph.ts';
import { legendOfLines, lineSample } from '../drawing/legend.ts';
import { FRAME } from '../layout/place.ts';
import { type CardContext, liveCard } from './cards.ts';
import { clusterBlocks } from './cluster.ts';
import { type AppsContext, appsContextOf, FEW_WORKLOADS } from './context.ts';
import { editCallsButton, foldButtons, foldedNamespaces, frameOf } from './controls.ts';
import { type LiveGraph, liveGraphOf } from './graph.ts';
import { type Namespace, namespacesOf, type OpenNamespace } from './namespaces.ts';
import { markPreviewed, previewBanner } from './preview.ts';
import { WORDS } from './text.ts';
import { liveWire } from './wires.ts';

const MARGIN = 8;
/** What the plan of the layout leaves for the buttons above the graph. */
const STRIP = 36;
/** A small app fills its room. The steps are wide, so that a warning on a card seldom changes the scale. */
const SCALES = [1.3, 1.15];

export const appsView: View = withLeastType(NOTE, (state, focus, size) => {
  const context = appsContextOf(state, focus);
  return withFaults(sceneOf(context, size), state, focus);
});

const fits = ({ width, height }: Size, room: Size, scale = 1): boolean =>
  width * scale <= room.width && height * scale <= room.height;

function sceneOf(context: AppsContext, size: Size): Scene {
  const { open, folded } = namespacesOf(context);
  const live = liveGraphOf(context, open);
  const width = size.width - 2 * MARGIN;
  const head = headOf(context, width);
  // The users have room between the buttons.
  const above = head.length === 0 || live.graph.parts.some(({ type }) => type === 'users') ? 0 : STRIP;
  const folds = [...foldButtons(context, open, live), ...foldedNamespaces(context, folded)];
  const footOf = (wires: readonly Wire[]): Block =>
    flowing([...folds, ...legendOf(context, live, wires, width)], width, 10);
  const below = Math.min(footOf([]).height, 2 * STRIP);
  const room = { width, height: Math.max(STRIP, size.height - 2 * MARGIN - above - below) };
  const planned = planOf(context, live, open, room);
  const drawn = planned.draw();
  const foot = footOf(drawn.wires);
  const headEnd = Math.max(0, ...head.map(bottom)) + MARGIN;
  const free = { width, height: size.height - headEnd - foot.height - 2 * MARGIN };
  const scale = SCALES.find((one) => fits(planned, room, one) && fits(drawn, free, one)) ?? 1;
  const spare = free.height - scale * Math.max(planned.height, drawn.height);
  const centred = moved(enlarged(drawn, scale), MARGIN + Math.max(0, Math.round((width - scale * drawn.width) / 2)), 0);
  const top = spare >= 0 ? headEnd + STRIP * Math.floor(spare / 3 / STRIP) : topBelow(head, centred);
  const graph = moved(centred, 0, top);
  const footTop = Math.max(top + graph.height + 4, size.height - foot.height - 4);
  const boxes = [
    ...head,
    ...graph.boxes.map((box) => markPreviewed(box, context.previewed, context.real)),
    ...(foot.height > 0
      ? boxesOf({ id: 'legend', layer: 'frame' }, foot, rect(MARGIN, footTop, foot.width, foot.height))
      : []),
  ];
  return {
    width: Math.max(size.width, graph.width + 2 * MARGIN),
    height: footTop + foot.height + 4,
    boxes: withOwnIds(boxes),
    wires: graph.wires,
    situation:
      context.isLarge && context.hasControls
        ? { lead: WORDS.large.lead(live.workloads), rest: WORDS.large.rest }
        : undefined,
  };
}

/** More workloads always have thin cards. */
const MOST_ROOMY = 20;
/** Two open cards get this narrow to stand side by side. */
const NARROWEST_OPEN = 310;

/** A single workload is open, and a few are if they fit. Where many do not fit, their cards get thin. */
function planOf(context: AppsContext, live: LiveGraph, open: readonly OpenNamespace[], room: Size): PlannedGraph {
  const { length } = open.flatMap(({ apps }) => apps);
  const inner = room.width - FRAME.left - FRAME.right - 2;
  const widest = length > 1 ? Math.min(inner, Math.max(NARROWEST_OPEN, inner / 2 - STRIP)) : inner;
  const plan = (detail: CardContext['detail']): PlannedGraph => {
    const cards: CardContext = { ...context, live, detail, widest };
    return plannedGraph(live.graph, room, {
      cardOf: (part) => liveCard(cards, part),
      wireOf: (arrow, plain) => liveWire(context, live, arrow, plain),
      frameOf: (name) => frameOf(context, open.find((one) => one.name === name) as Namespace),
    });
  };

  if (length <= 1) return plan('open');
  const roomy = length <= MOST_ROOMY && plan(length <= FEW_WORKLOADS ? 'open' : 'closed');
  if (roomy && fits(roomy, room)) return roomy;
  return plan(length <= FEW_WORKLOADS || !context.isLarge ? 'closed' : 'thin');
}

function headOf(context: AppsContext, width: number): Box[] {
  const first = [context.focus.preview && previewBanner(context.previewed.size), ...clusterBlocks(context)];
  const last = [editCallsButton(context)];
  const apart = beside([beside(first, MARGIN), beside(last, MARGIN)], MARGIN, 0);
  const block = apart.width <= width ? apart : flowing([...first, ...last], width, MARGIN);
  return block.draw(rect(MARGIN, MARGIN + 2, width, block.height)).filter((one) => 'id' in one);
}

/** The highest place at which the graph touches none of these boxes. */
function topBelow(head: readonly Box[], { boxes, wires }: Fragment): number {
  const lines = wires.map(({ points }) => boundsOf(points.map((at) => disc(at, 1, {}))));
  const needs = head.flatMap((one) =>
    [...boxes, ...lines]
      .filter((other) => other.x < right(one) + MARGIN && one.x < right(other) + MARGIN)
      .map(({ y }) => bottom(one) + MARGIN - y),
  );
  return Math.max(MARGIN, ...needs);
}

function legendOf(
  { focus, state, store }: AppsContext,
  { graph }: LiveGraph,
  wires: readonly Wire[],
  width: number,
): Blocks {
  if (!includes(focus, 'extras')) return [];
  const monitoring = [
    ...customResourcesIn(state).filter((one) => isUnattended(state, one)),
    ...store.list('ConfigMap'),
  ].filter(isMonitoring);
  return [
    ...legendOfLines(graph, wires, width),
    wires.some(({ colour }) => colour === BAD) && line([lineSample([BAD]), note(WORDS.large.broken)]),
    monitoring.length > 0 &&
      sentence(WORDS.monitoring(monitoring.length, listed([...new Set(monitoring.map(({ kind }) => kind))])), width),
  ];
}

/** An object may be drawn on several cards. Its own card keeps its id, or else its first box does. */
function withOwnIds(boxes: readonly Box[]): Box[] {
  const counts = new Map(boxes.flatMap(({ id, layer }) => (layer === 'card' ? [[id, 1] as [string, number]] : [])));
  return boxes.map((box) => {
    if (box.layer === 'card') return box;
    const count = counts.get(box.id) ?? 0;
    counts.set(box.id, count + 1);
    return count === 0 ? box : { ...box, id: `${box.id}#${count}` };
  });
}
