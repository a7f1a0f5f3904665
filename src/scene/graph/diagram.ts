/** The diagram for a README: the apps alone, without the control plane, the nodes, status or controls. */

import { ADDED_CALLS } from '../../model/apps/calls.ts';
import { listed } from '../../words/lists.ts';
import { INK, SOFT } from '../kit/colours.ts';
import { text } from '../kit/drawing/row.ts';
import { bottom, type Point, rect, type Size } from '../kit/geometry.ts';
import type { Box, Scene, View } from '../kit/scene.ts';
import { graphOf } from './diagram-graph.ts';
import { boxesOf, flowing, NOTE, sentence } from './drawing/blocks.ts';
import { moved } from './drawing/fragment.ts';
import { plannedGraph } from './drawing/graph.ts';
import { legendOfLines, legendOfSigns } from './drawing/legend.ts';
import { tableOf } from './drawing/table.ts';
import type { Graph, Title } from './reading/parts.ts';
import { shelved } from './simplifying/shelves.ts';
import { WORDS } from './text.ts';

const MARGIN = 20;
const LEAST_LINE = 400;
const MOST_NAMED = 8;

/** The scene is as large as the diagram. The room's width is that at which it should be readable. */
export const diagramView: View = (state, _focus, room) => sceneOf(graphOf(state), room);

/** Without ConfigMaps and Secrets. */
export const plainDiagramView: View = (state, _focus, room) => sceneOf(graphOf(state, false), room);

function sceneOf(graph: Graph, room: Size): Scene {
  const tidy = shelved(graph);
  const whole = plannedGraph(tidy, { width: room.width - 2 * MARGIN }).draw();
  const title = graph.title && titleBox(graph.title, MARGIN, MARGIN - 4);
  // The corner beside the users is often free.
  const isInWay = ({ x, y }: Point): boolean => title !== undefined && x < title.width + MARGIN && y < title.height;
  const isCovered = whole.boxes.some(isInWay) || whole.wires.some(({ points }) => points.some(isInWay));
  const start = title && isCovered ? bottom(title) + 12 : MARGIN;
  const figure = moved(whole, MARGIN, start);
  const widest = Math.max(figure.width, LEAST_LINE);
  const entries = [
    graph.parts.length === 0 && sentence(WORDS.empty, widest),
    ...legendOfSigns(tidy),
    ...legendOfLines(tidy, figure.wires, widest),
  ];
  const key = flowing(entries, widest, 22);
  const width = Math.max(figure.width, title?.width ?? 0, key.width);
  const table = tableOf(graph.shared ?? [], MARGIN, start + figure.height + 12, width);
  const top = (table ? bottom(table) : start + figure.height) + 8;
  const legend = key.height > 0 ? boxesOf({ id: 'legend' }, key, rect(MARGIN, top, width, key.height)) : [];
  return {
    width: width + 2 * MARGIN,
    height: top + key.height + 12,
    boxes: [...(title ? [title] : []), ...figure.boxes, ...(table ? [table] : []), ...legend],
    wires: figure.wires,
    mermaid: graph.mermaid,
    advice: adviceOf(graph) || undefined,
  };
}

function adviceOf({ uncalled = [] }: Graph): string | undefined {
  const names = uncalled.slice(0, MOST_NAMED);
  if (names.length === 0) return undefined;
  return WORDS.uncalled(listed(names) + (uncalled.length > MOST_NAMED ? ', …' : ''), ADDED_CALLS, names[0] ?? '');
}

function titleBox({ name, workloads, jobs }: Title, x: number, y: number): Box {
  const head = text(name, { size: 24, isBold: true, colour: INK });
  const rest = text(WORDS.subtitle(workloads, jobs), { size: NOTE, colour: SOFT });
  const area = rect(x, y, Math.ceil(Math.max(head.width, rest.width)), 50);
  return { id: 'title', layer: 'item', ...area, marks: [...head.draw(0, 14), ...rest.draw(0, 40)] };
}
