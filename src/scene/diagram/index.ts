/** The diagram for a README: the apps alone, without the control plane, the nodes, status or controls. */

import { ADDED_CALLS } from '../../model/calls.ts';
import { moved } from '../apps-view/figure.ts';
import { SOFT } from '../colours.ts';
import { group, type Item, text } from '../drawing/row.ts';
import { bottom, rect, type Size } from '../geometry.ts';
import type { Box, Colour, Scene, View } from '../scene.ts';
import { arranged } from './arrange.ts';
import { junctionSign, NOTE, PINK, portChip, signOf, storeSign } from './cards.ts';
import { graphOf } from './graph.ts';
import type { Graph, Part } from './parts.ts';
import { shelved } from './shelf.ts';
import { tableOf } from './table.ts';
import { WORDS } from './text.ts';

const [MARGIN, LINE, BETWEEN] = [20, 24, 22];
const MOST_NAMED = 8;

/** The scene is as large as the diagram. The room's width is that at which it should be readable. */
export const diagramView: View = (state, _focus, room) => sceneOf(graphOf(state), room);

/** Without ConfigMaps and Secrets. */
export const plainDiagramView: View = (state, _focus, room) => sceneOf(graphOf(state, false), room);

function sceneOf(graph: Graph, room: Size): Scene {
  const tidy = shelved(graph);
  const figure = moved(arranged(tidy, room.width - 2 * MARGIN), MARGIN, MARGIN);
  const items = graph.parts.length === 0 ? [note(WORDS.empty)] : legendOf({ ...graph, notes: tidy.notes });
  for (const [colour, from] of new Map(figure.wires.map((wire) => [wire.colour, wire.from]))) {
    const caller = colour !== SOFT && colour !== PINK && graph.parts.find(({ id }) => id === from);
    if (caller) items.push(group([line(colour), note(WORDS.callsOf(caller.shortName ?? caller.name))], 6));
  }
  const width = Math.max(figure.width, ...items.map((item) => item.width));
  const table = tableOf(graph.shared ?? [], MARGIN, MARGIN + figure.height + 12, width);
  const top = (table ? bottom(table) : MARGIN + figure.height) + 8;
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
    boxes: [...figure.boxes, ...(table ? [table] : []), ...legend],
    wires: figure.wires,
    mermaid: graph.mermaid,
    advice: adviceOf(graph),
  };
}

/** Addresses that are in an app's code cannot be found. A workload with a Service that nothing leads to is a sign of that. */
function adviceOf({ parts, arrows }: Graph): string | undefined {
  const reached = new Set(arrows.map(({ to }) => to));
  const isServer = ({ ports, rows }: Part): boolean =>
    ports !== undefined || rows.some(({ sign }) => sign === 'service');
  const uncalled = parts.filter(
    (part) => isServer(part) && !reached.has(part) && !part.isScraped && part.role !== 'telemetry',
  );
  const names = uncalled.slice(0, MOST_NAMED).map(({ name }) => name);
  if (names.length === 0 || parts.length < 2) return undefined;
  return WORDS.uncalled(names.join(', ') + (uncalled.length > MOST_NAMED ? ', …' : ''), ADDED_CALLS, names[0] ?? '');
}

const note = (words: string): Item => text(words, { size: NOTE, colour: SOFT });

const line = (stroke: Colour, isDashed = false): Item => ({
  width: 28,
  draw: (x, y) => [{ type: 'path', d: `M${x} ${y}h28`, stroke, strokeWidth: 1.75, isDashed }],
});

/** Only the signs that are used. */
function legendOf({ parts, arrows, shared = [], notes = [], followsPolicies }: Graph): Item[] {
  const used = new Set([...parts, ...shared].flatMap(({ rows }) => rows.map(({ sign }) => sign)));
  for (const sign of parts.flatMap(({ signs = [] }) => signs)) used.add(sign);
  const signs = (['service', 'config', 'secret', 'volume', 'outside'] as const).flatMap((sign) => {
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
    ...([...arrows, ...stores].some(({ type }) => type === 'guess')
      ? [group([line(SOFT, true), note(followsPolicies ? WORDS.allowed : WORDS.guess)], 6)]
      : []),
    ...(arrows.some(({ to, type }) => to.type === 'junction' && type === 'call')
      ? [group([junctionSign, note(WORDS.junction)], 6)]
      : []),
    ...notes.map(note),
  ];
}
