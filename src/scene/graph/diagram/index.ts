/** The diagram for a README: the apps alone, without the control plane, the nodes, status or controls. */

import { ADDED_CALLS } from '../../../model/apps/calls.ts';
import { SOFT } from '../../kit/colours.ts';
import { group, type Item, text } from '../../kit/drawing/row.ts';
import { bottom, type Point, rect, type Size } from '../../kit/geometry.ts';
import type { Box, Colour, Scene, View } from '../../kit/scene.ts';
import { type Fragment, moved } from '../apps-view/figure.ts';
import { arranged } from './arrange.ts';
import { junctionSign, linesOf, NOTE, PINK, portChip, signOf, storeSign } from './cards.ts';
import { graphOf } from './graph.ts';
import { type Graph, membersOf } from './parts.ts';
import { shelved } from './shelf.ts';
import { tableOf } from './table.ts';
import { WORDS } from './text.ts';
import { titleBox } from './title.ts';

const [MARGIN, LINE, BETWEEN] = [20, 24, 22];
const LEAST_LINE = 400;
const MOST_NAMED = 8;

/** The scene is as large as the diagram. The room's width is that at which it should be readable. */
export const diagramView: View = (state, _focus, room) => sceneOf(graphOf(state), room);

/** Without ConfigMaps and Secrets. */
export const plainDiagramView: View = (state, _focus, room) => sceneOf(graphOf(state, false), room);

function sceneOf(graph: Graph, room: Size): Scene {
  const tidy = shelved(graph);
  const whole = arranged(tidy, room.width - 2 * MARGIN);
  const title = graph.title && titleBox(graph.title, MARGIN, MARGIN - 4);
  // The corner beside the users is often free.
  const isInWay = ({ x, y }: Point): boolean => title !== undefined && x < title.width + MARGIN && y < title.height;
  const isCovered = whole.boxes.some(isInWay) || whole.wires.some(({ points }) => points.some(isInWay));
  const start = title && isCovered ? bottom(title) + 12 : MARGIN;
  const figure = moved(whole, MARGIN, start);
  const items = graph.parts.length === 0 ? [note(WORDS.empty)] : legendOf(tidy, figure);
  const width = Math.max(figure.width, title?.width ?? 0, ...items.map((item) => item.width));
  const table = tableOf(graph.shared ?? [], MARGIN, start + figure.height + 12, width);
  const top = (table ? bottom(table) : start + figure.height) + 8;
  let [x, lines] = [Infinity, 0];
  const marks = items.flatMap((item) => {
    if (x + item.width > width) [x, lines] = [0, lines + 1];
    x += item.width + BETWEEN;
    return item.draw(x - item.width - BETWEEN, (lines - 0.5) * LINE);
  });
  const legend: Box[] =
    lines > 0 ? [{ id: 'legend', layer: 'item', ...rect(MARGIN, top, width, lines * LINE), marks }] : [];
  return {
    width: width + 2 * MARGIN,
    height: top + lines * LINE + 12,
    boxes: [...(title ? [title] : []), ...figure.boxes, ...(table ? [table] : []), ...legend],
    wires: figure.wires,
    mermaid: graph.mermaid,
    advice: adviceOf(graph) || undefined,
  };
}

function adviceOf({ uncalled = [] }: Graph): string | undefined {
  const names = uncalled.slice(0, MOST_NAMED);
  if (names.length === 0) return undefined;
  return WORDS.uncalled(names.join(', ') + (uncalled.length > MOST_NAMED ? ', …' : ''), ADDED_CALLS, names[0] ?? '');
}

const note = (words: string): Item => text(words, { size: NOTE, colour: SOFT });

const line = (stroke: Colour, isDashed = false, width = 28): Item => ({
  width,
  draw: (x, y) => [{ type: 'path', d: `M${x} ${y}h${width}`, stroke, strokeWidth: 1.75, isDashed }],
});

/** Only the signs that are used. */
function legendOf(graph: Graph, { wires, width }: Fragment): Item[] {
  const { arrows, shared = [], notes = [], prefixes = [], followsPolicies } = graph;
  const parts = graph.parts.flatMap(membersOf);
  const hues = [...new Set(wires.map(({ colour }) => colour))].filter((one) => one !== SOFT && one !== PINK);
  const calls =
    hues.length > 0
      ? [
          group(
            hues.map((hue) => line(hue, false, 28 / hues.length)),
            0,
          ),
          note(WORDS.coloured),
        ]
      : [line(SOFT), note(WORDS.call)];
  const hasFrames = new Set(parts.flatMap(({ namespace }) => namespace ?? [])).size > 1;
  const used = new Set([...parts, ...shared].flatMap(({ rows }) => rows.map(({ sign }) => sign)));
  for (const sign of parts.flatMap(({ signs = [] }) => signs)) used.add(sign);
  const signs = (['service', 'config', 'secret', 'volume', 'outside', 'calls'] as const).flatMap((sign) => {
    const looks = [
      ...(sign === 'service' && parts.some(({ ports }) => ports) ? [portChip(WORDS.port)] : []),
      ...(used.has(sign) ? [signOf(sign)] : []),
    ];
    return looks.length > 0 ? group([...looks, note(WORDS.signs[sign])], 6) : [];
  });
  const stores = parts.flatMap((part) => part.stores ?? []);
  return [
    ...signs,
    ...(stores.length > 0 ? [group([storeSign, note(WORDS.ownStore)], 6)] : []),
    ...(arrows.some(({ type }) => type === 'call') ? [group(calls, 6)] : []),
    ...([...arrows, ...stores].some(({ type }) => type === 'guess')
      ? [group([line(SOFT, true), note(followsPolicies ? WORDS.allowed : WORDS.guess)], 6)]
      : []),
    ...[...new Set(arrows.flatMap(({ doubt }) => doubt ?? []))].map((doubt) =>
      group([line(PINK, true), note(doubt)], 6),
    ),
    ...(arrows.some(({ to }) => to.type === 'junction') ? [group([junctionSign, note(WORDS.junction)], 6)] : []),
    ...[...prefixes].map(([namespace, prefix]) =>
      note(hasFrames ? WORDS.shared.in(WORDS.prefix(prefix), namespace) : WORDS.prefix(prefix)),
    ),
    ...notes.flatMap((one) => linesOf(one, { size: NOTE }, Math.max(width, LEAST_LINE))).map(note),
  ];
}
