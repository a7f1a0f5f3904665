import { CLOUD } from '../../session/cloud.ts';
import { type Rect, rect } from '../geometry.ts';
import type { Structure } from '../structure.ts';
import { nodeCard } from './card.ts';
import { cloudRows } from './cloud.ts';
import { type Column, equal, share, span } from './columns.ts';
import { type Grid, gridFor } from './grid.ts';
import { LARGE, type Measures, SMALL } from './measures.ts';
import { elastic, fixed, leastHeight, type Placed, type Row, stack } from './stack.ts';
import type { Layout, MachineBox, Wanted } from './types.ts';
import { type Rows, rowRect, upperOf } from './upper.ts';
import { wiresOf } from './wires.ts';

type Cards = Layout['cards'];

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** In a narrower or lower view, sentences and cards have no room in the larger type. */
const LEAST_LARGE: Size = { width: 792, height: 720 };
/** In a lower view the smaller type is taken rather than scrolling. */
const ALWAYS_LARGE = 840;
/** A Service needs this much to say its name and address. */
const SERVICE_WIDTH = 200;

/**
 * Places everything for a view of this size at zoom 1: a pure function of the structure, never of how things are.
 * When room is short, cards say less; type stays as large as it is, and what does not fit is scrolled to.
 */
export function arrange(structure: Structure, view: Size, wanted: Wanted = {}): Layout {
  return arrangeWith(isRoomy(structure, view) ? LARGE : SMALL, structure, view, wanted);
}

/** The same with and without a sentence: type does not change while a story is told. */
function isRoomy(structure: Structure, view: Size): boolean {
  if (view.width < LEAST_LARGE.width || view.height < LEAST_LARGE.height) return false;
  return (
    view.height >= ALWAYS_LARGE || arrangeWith(LARGE, structure, view, { sentence: 'above' }).height <= view.height
  );
}

function arrangeWith(measures: Measures, structure: Structure, view: Size, wanted: Wanted): Layout {
  const upper = upperOf(structure, view.width, measures, wanted);
  const above = upper.rows;
  const nodes = [...(upper.hasMachines ? [] : structure.controlPlanes), ...structure.workers];
  const grid = gridFor(
    {
      count: nodes.length,
      hasFirst: nodes.length > structure.workers.length,
      width: view.width - 2 * measures.margin,
      height: view.height - leastHeight([...above, ...lowerRows(measures, wanted, true, structure.hasCloud)]),
    },
    measures,
  );
  const block = (size: number): number => grid.rows * (size + measures.nodeGap) - measures.nodeGap;
  const [gutter, ...under] = lowerRows(measures, wanted, grid.rows > 1, structure.hasCloud);
  const rows = stack(view.height, [
    ...above,
    gutter!,
    { id: 'nodes', least: block(grid.row.least), wanted: block(grid.row.wanted), most: block(grid.row.most) },
    ...under,
  ]);
  const end = rows.get('bottom')!;
  const machines = [...upper.machines(rows, grid), ...machinesIn(grid, rows.get('nodes')!, nodes, structure, measures)];
  const hasBand = grid.look === 'full' && structure.services.length === 1;
  const { own, services, systemServices } = (hasBand ? bandIn : servicesIn)(
    grid,
    rows.get('services')!,
    structure,
    measures,
  );
  const fleet = grid.look === 'tile' ? rowRect(rows.get('nodes')!, wide(view, measures)) : undefined;
  const placed = {
    width: view.width,
    height: Math.max(view.height, end.y + end.height),
    measures,
    ...upper.place(rows, grid),
    machines,
    fleet,
    tiles: fleet && tilesIn(fleet, nodes),
    services: underEntry(
      services,
      machines.find(({ name }) => name === structure.entry),
    ),
    // The small print makes way for a sentence.
    systemServices: hasBand && wanted.sentence === 'below' ? [] : systemServices,
    more: structure.services.length + structure.moreServices - services.length,
    gutter: rowRect(rows.get('gutter')!, wide(view, measures)),
    under: rowRect(rows.get('under')!, wide(view, measures)),
    hasBand,
  };
  const users = rowRect(rows.get('users')!, wide(view, measures));
  const cards = {
    ...placed.cards,
    users,
    ...(placed.more > 0 && { 'more-services': rowRect({ ...rows.get('last')!, height: 16 }, wide(view, measures)) }),
    ...(structure.hasCloud && { [CLOUD]: rowRect(rows.get(CLOUD)!, wide(view, measures)) }),
    'system-services': own,
    ...notesIn(grid, rows, structure, upper.hasMachines),
  };
  const layout = { ...placed, cards };
  return { ...layout, edges: wiresOf(layout) };
}

/** Below the control plane: only the gutter in which something is told is open. */
function lowerRows(measures: Measures, { sentence }: Wanted, isGrid: boolean, hasCloud: boolean): readonly Row[] {
  const { service, users } = measures;
  const { open, closed, bottom } = isGrid ? measures.gridGutters : measures.gutters;
  // A sentence below the nodes shares its room with the names of the cluster's own Services.
  const told = hasCloud ? { ...open, wanted: Math.min(open.most, open.wanted + measures.tab) } : open;
  return [
    elastic('gutter', sentence === 'above' ? told : closed),
    elastic('under', sentence === 'below' ? told : { ...closed, least: isGrid ? closed.least : measures.tab + 6 }),
    fixed('services', service),
    ...(hasCloud ? cloudRows(measures) : [elastic('last', closed)]),
    fixed('users', users),
    elastic('bottom', bottom),
  ];
}

const wide = ({ width }: Size, { margin }: Measures): Column => ({ x: margin, width: width - 2 * margin });

function machinesIn(
  grid: Grid,
  { y, height }: Placed,
  names: readonly string[],
  { workers }: Structure,
  measures: Measures,
): MachineBox[] {
  const each = (height - (grid.rows - 1) * measures.nodeGap) / grid.rows;
  const isWorker = new Set(workers);
  return grid.cells.map((cell, i) => {
    const name = names[i]!;
    const card = rect(cell.x, y + cell.row * (each + measures.nodeGap), cell.width, each);
    return nodeCard(name, isWorker.has(name) ? 'worker' : 'control-plane', card, grid.look, measures);
  });
}

/** Nearly square, and as large as they can be. */
function tilesIn({ x, y, width, height }: Rect, names: readonly string[]): Layout['tiles'] {
  const columns = equal(x, width, Math.ceil(Math.sqrt((names.length * width) / height)), 3);
  const each = height / Math.ceil(names.length / columns.length);
  return names.map((name, i) => ({
    id: `node/${name}`,
    rect: rowRect({ y: y + Math.floor(i / columns.length) * each, height: each - 3 }, columns[i % columns.length]!),
  }));
}

/** What is said where nothing is yet: that there is no Service, and what stands beside an empty first column. */
function notesIn(
  { first, rest, rows: count, look }: Grid,
  rows: Rows,
  { services }: Structure,
  isSeveral: boolean,
): Cards {
  const room = span(rest, 0, rest.length);
  const hasHead = isSeveral && count === 1 && look === 'full';
  return {
    ...(services.length === 0 && { 'no-service': rowRect(rows.get('services')!, room) }),
    ...(hasHead && { workers: rowRect(rows.get('nodes')!, first) }),
  };
}

type Services = Pick<Layout, 'services' | 'systemServices'> & { readonly own: Rect };

/** The first Service changes places with the one that requests pass on their way to that node. */
function underEntry(services: Layout['services'], entry: MachineBox | undefined): Layout['services'] {
  const passed = Math.max(
    0,
    services.findLastIndex(({ rect: { x } }) => x <= (entry?.rect.x ?? 0)),
  );
  return services.map(({ id }, i) => ({ id, rect: services[i === 0 ? passed : i === passed ? 0 : i]!.rect }));
}

/** One Service through all columns; the cluster's own are a line of small print above its name. */
function bandIn(
  { first, rest }: Grid,
  placed: Placed,
  { services, systemServices }: Structure,
  { name }: Measures,
): Services {
  const own = rect(first.x, placed.y - 25, first.width, 24);
  const columns = equal(own.x + name, Math.min(own.width - name, systemServices.length * 76), systemServices.length, 4);
  return {
    services: [{ id: services[0]!, rect: rowRect(placed, span([first, ...rest], 0, rest.length + 1)) }],
    systemServices: systemServices.map((id, i) => ({ id, rect: rowRect(own, columns[i]!) })),
    own,
  };
}

/** The cluster's own Services share the first column; each of the user's has as many of the others as there are. */
function servicesIn(
  { first, rest }: Grid,
  placed: Placed,
  { services, systemServices }: Structure,
  { type, name }: Measures,
): Services {
  const room = span(rest, 0, rest.length).width;
  const count = Math.min(services.length, rest.length, Math.max(1, Math.floor(room / SERVICE_WIDTH)));
  const places = count === 0 ? [] : share(rest, count);
  const own = rowRect(placed, first);
  const inner = { x: own.x + name, width: own.width - 2 * name };
  const lines = type === 'large' ? systemServices.length : 1;
  const beside = equal(inner.x, inner.width, systemServices.length / lines, 6);
  const height = (own.height - 12) / lines;
  return {
    services: places.map((column, i) => ({ id: services[i]!, rect: rowRect(placed, column) })),
    systemServices: systemServices.map((id, i) => {
      const { x, width } = beside[i % beside.length]!;
      return { id, rect: rect(x, own.y + 6 + Math.floor(i / beside.length) * height, width, height) };
    }),
    own,
  };
}
