import { CLOUD } from '../../session/cloud.ts';
import { bottom, type Rect, rect } from '../geometry.ts';
import type { Structure } from '../structure.ts';
import { arrange, type Size } from './arrange.ts';
import { nodeCard } from './card.ts';
import { cloudRows } from './cloud.ts';
import { type Column, equal } from './columns.ts';
import { LARGE, type Measures, SMALL } from './measures.ts';
import { elastic, fixed, type Row, stack } from './stack.ts';
import { AGENTS, type Layout, type MachineBox } from './types.ts';
import { clientRect, rowRect } from './upper.ts';
import { wiresOf } from './wires.ts';

/** Columns are no narrower, and a view has no more of them. */
const LEAST_COLUMN = 150;
const MOST_COLUMNS = 4;
const MOST_ROWS = 2;
/** From this size on the larger type has room. */
const ROOMY: Size = { width: 700, height: 600 };
/** From this height on a card has room for a line of agents. */
const WITH_ONE_AGENT = 90;

/**
 * For a small view while something is told: only the parts that the beat is about, in their usual order from top to
 * bottom. What has no part in it is left out, not made smaller.
 */
export function excerpt(structure: Structure, view: Size, parts: ReadonlySet<string>, hasSentence: boolean): Layout {
  const hasWorkers = structure.workers.some((name) => parts.has(`node/${name}`));
  if (structure.etcd.length > 1 && parts.has('quorum'))
    return hasWorkers
      ? arrange(structure, view, { sentence: hasSentence ? 'above' : undefined })
      : planesOnly(structure, view, hasSentence);
  const isHigh = view.height + (hasSentence ? 0 : LARGE.gutters.open.least) >= ROOMY.height;
  const measures = view.width >= ROOMY.width && isHigh ? LARGE : SMALL;
  const whole = { x: measures.margin, width: view.width - 2 * measures.margin };
  const cast = castOf(structure, parts, whole, measures);
  const rows = stack(view.height, rowsOf(cast, parts, hasSentence, measures));
  const across = (row: string): Rect => rowRect(rows.get(row)!, whole);
  const place = (row: string, { columns }: Group, i: number): Rect =>
    rowRect(rows.get(`${row} ${Math.floor(i / columns.length)}`)!, columns[i % columns.length]!);
  const { planes, nodes, services, more } = cast;
  const cards: Record<string, Rect> = Object.fromEntries(planes.ids.map((id, i) => [id, place('planes', planes, i)]));
  if (parts.has('kubectl')) cards.kubectl = clientRect(rows, measures);
  if (parts.has('users')) cards.users = across('users');
  if (cast.hasCloud) cards[CLOUD] = across(CLOUD);
  if (more > 0) cards['more-nodes'] = across('under');
  const servers = structure.apiservers.map((host) => `apiserver@${host}`);
  const server = [...parts].find((part) => servers.includes(part)) ?? servers[0]!;
  const layout = {
    width: view.width,
    height: Math.max(view.height, bottom(across('bottom'))),
    measures,
    cards,
    members: structure.etcd.slice(0, 1).map((host) => ({ id: `etcd@${host}`, rect: cards.etcd ?? rect(0, 0, 0, 0) })),
    apiservers: [{ id: server, rect: across('bar') }],
    controllers: [],
    loadBalancer: undefined,
    machines: nodes.ids.map((name, i) => machineOf(name, place('nodes', nodes, i), structure, parts, measures)),
    fleet: undefined,
    services: services.ids.map((id, i) => ({ id, rect: place('services', services, i) })),
    systemServices: [],
    gutter: across('gutter'),
    under: across('under'),
    more,
  };
  // The one bar stands for all API servers, and for what is in front of them.
  const others = [...servers, structure.loadBalancer ?? server].filter((id) => id !== server);
  const edges = wiresOf(layout).flatMap((edge) => [
    edge,
    ...(edge.to === server ? others : []).map((to) => ({ ...edge, id: `${edge.from}-${to}`, to, isHidden: true })),
  ]);
  return { ...layout, edges };
}

/** Things of one sort, and the columns that they stand in, row after row. */
interface Group {
  readonly ids: readonly string[];
  readonly columns: readonly Column[];
}

type Cast = Readonly<Record<'planes' | 'nodes' | 'services', Group>> & {
  readonly more: number;
  readonly hasCloud: boolean;
};

function castOf(structure: Structure, parts: ReadonlySet<string>, { x, width }: Column, { gap }: Measures): Cast {
  const planes = ['etcd', 'scheduler', 'controller-manager', 'cloud'].filter((id) => parts.has(id));
  const machines = [...structure.controlPlanes, ...structure.workers];
  // Those that it is most about come first.
  const concerned = [...parts].flatMap((part) => machines.find((name) => part === `node/${name}`) ?? []);
  const most = Math.min(MOST_COLUMNS, Math.floor((width + gap) / (LEAST_COLUMN + gap)));
  const count = Math.max(2, Math.min(most, Math.max(3, planes.length, concerned.length)));
  const shown = concerned.slice(0, count * MOST_ROWS);
  const services = [...structure.systemServices, ...structure.services].filter((key) => parts.has(key)).slice(0, count);
  const group = (ids: readonly string[], columns: number): Group => ({ ids, columns: equal(x, width, columns, gap) });
  return {
    planes: group(planes, count),
    // Three narrow ones say more than two and one.
    nodes: group(
      machines.filter((name) => shown.includes(name)),
      shown.length === 3 ? Math.max(3, count) : count,
    ),
    services: group(services, Math.max(1, services.length)),
    more: concerned.length - shown.length,
    hasCloud: structure.hasCloud && [CLOUD, 'cloud', 'users'].some((id) => parts.has(id)),
  };
}

function rowsOf(
  { planes, nodes, services, hasCloud }: Cast,
  parts: ReadonlySet<string>,
  hasSentence: boolean,
  measures: Measures,
): Row[] {
  const { top, client, rise, part, bar, service, users, nodeGap, gutters } = measures;
  const each = ({ ids, columns }: Group, rows: (i: number) => Row[]): Row[] =>
    Array.from({ length: Math.ceil(ids.length / columns.length) }, (_, i) => rows(i)).flat();
  const wanted = nodes.ids.length > nodes.columns.length ? 92 : 132;
  return [
    elastic('top', { least: top, wanted: 28, most: 72 }),
    ...(parts.has('kubectl') ? [fixed('client', client), fixed('under client', rise)] : []),
    ...each(planes, (i) => [
      fixed(`planes ${i}`, part.wanted),
      elastic(`under planes ${i}`, { least: rise, wanted: 14, most: 22 }),
    ]),
    fixed('bar', bar),
    elastic('gutter', hasSentence ? gutters.open : { least: 24, wanted: 64, most: 96 }),
    ...each(nodes, (i) => [{ id: `nodes ${i}`, least: 64, wanted, most: 190 }, fixed(`under nodes ${i}`, nodeGap)]),
    elastic('under', gutters.closed),
    ...each(services, (i) => [fixed(`services ${i}`, service)]),
    ...(hasCloud ? cloudRows(measures) : parts.has('users') ? [elastic('last', gutters.closed)] : []),
    ...(parts.has('users') ? [fixed('users', users)] : []),
    elastic('bottom', { least: top, wanted: 28, most: 72 }),
  ];
}

/** A card has the marks of only those agents that have a part. */
function machineOf(
  name: string,
  card: Rect,
  { workers }: Structure,
  parts: ReadonlySet<string>,
  measures: Measures,
): MachineBox {
  const agents = AGENTS.filter((agent) => parts.has(`${agent}@${name}`));
  const look = (agents.length > 0 || card.width >= LEAST_COLUMN) && card.height >= WITH_ONE_AGENT ? 'full' : 'small';
  return nodeCard(name, workers.includes(name) ? 'worker' : 'control-plane', card, look, measures, agents);
}

/** About what workers, Services and users take below the control planes. */
const LOWER_HEIGHT = 300;

/** The machines that etcd's members are a band through, and nothing below them. */
function planesOnly(structure: Structure, { width, height }: Size, hasSentence: boolean): Layout {
  const all = arrange(
    { ...structure, workers: [] },
    { width, height: height + LOWER_HEIGHT },
    { sentence: hasSentence ? 'above' : undefined },
  );
  const { kubectl, quorum } = all.cards;
  return {
    ...all,
    height: Math.max(height, all.gutter.y),
    cards: { kubectl, quorum },
    services: [],
    systemServices: [],
  };
}
