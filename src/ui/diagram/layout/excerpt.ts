import { type Rect, rect } from '../geometry.ts';
import type { Structure } from '../structure.ts';
import { arrange, type Size } from './arrange.ts';
import { nodeCard } from './card.ts';
import { equal } from './columns.ts';
import { LARGE, type Measures, SMALL } from './measures.ts';
import { elastic, fixed, type Placed, type Row, stack } from './stack.ts';
import type { Layout } from './types.ts';
import { clientRect, rowRect } from './upper.ts';
import { wiresOf } from './wires.ts';

/** Columns are no narrower, and a view has no more of them. */
const LEAST_COLUMN = 150;
const MOST_COLUMNS = 4;
const MOST_ROWS = 2;
/** From this size on the larger type has room. */
const ROOMY: Size = { width: 860, height: 640 };
/** From this height on a card has room for the marks of its agents. */
const WITH_AGENTS = 112;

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
  const measures = view.width >= ROOMY.width && view.height >= ROOMY.height ? LARGE : SMALL;
  const { margin, gap, top, client, rise, bar, service, nodeGap, gutters } = measures;
  const width = view.width - 2 * margin;
  const planes = ['etcd', 'scheduler', 'controller-manager', 'cloud'].filter((id) => parts.has(id));
  const concerned = [...structure.controlPlanes, ...structure.workers].filter((name) => parts.has(`node/${name}`));
  const columns = equal(
    margin,
    width,
    Math.max(
      2,
      Math.min(
        MOST_COLUMNS,
        Math.max(3, planes.length, concerned.length),
        Math.floor((width + gap) / (LEAST_COLUMN + gap)),
      ),
    ),
    gap,
  );
  const nodes = concerned.slice(0, columns.length * MOST_ROWS);
  const services = [...structure.systemServices, ...structure.services]
    .filter((key) => parts.has(key))
    .slice(0, columns.length);
  const planeRows = Math.ceil(planes.length / columns.length);
  const nodeRows = Math.ceil(nodes.length / columns.length);
  const hasClient = parts.has('kubectl');
  const rows = stack(view.height, [
    elastic('top', { least: top, wanted: 28, most: 72 }),
    ...(hasClient ? [fixed('client', client), fixed('under client', rise)] : []),
    ...Array.from({ length: planeRows }, (_, i) => [
      fixed(`planes ${i}`, measures.part.wanted),
      elastic(`under planes ${i}`, { least: rise, wanted: 14, most: 22 }),
    ]).flat(),
    fixed('bar', bar),
    elastic('gutter', hasSentence ? gutters.open : { least: 24, wanted: 64, most: 96 }),
    ...Array.from({ length: nodeRows }, (_, i): Row[] => [
      { id: `nodes ${i}`, least: 64, wanted: nodeRows === 1 ? 132 : 84, most: 140 },
      fixed(`under nodes ${i}`, nodeGap),
    ]).flat(),
    elastic('under', gutters.closed),
    ...(services.length > 0 ? [fixed('services', service)] : []),
    ...(parts.has('users') ? [elastic('last', gutters.closed), fixed('users', measures.users)] : []),
    elastic('bottom', { least: top, wanted: 28, most: 72 }),
  ]);
  const place = (row: string, i: number): Rect =>
    rowRect(rows.get(`${row} ${Math.floor(i / columns.length)}`)!, columns[i % columns.length]!);
  const whole = { x: margin, width };
  const end = rows.get('bottom')!;
  const isWorker = new Set(structure.workers);
  const cards: Record<string, Rect> = Object.fromEntries(planes.map((id, i) => [id, place('planes', i)]));
  if (hasClient) cards.kubectl = clientRect(rows, measures);
  if (parts.has('users')) cards.users = rowRect(rows.get('users')!, whole);
  const layout = {
    width: view.width,
    height: Math.max(view.height, end.y + end.height),
    measures,
    cards,
    members: structure.etcd.slice(0, 1).map((host) => ({ id: `etcd@${host}`, rect: cards.etcd ?? rect(0, 0, 0, 0) })),
    apiservers: structure.apiservers
      .slice(0, 1)
      .map((host) => ({ id: `apiserver@${host}`, rect: rowRect(rows.get('bar')!, whole) })),
    controllers: [],
    loadBalancer: undefined,
    machines: nodes.map((name, i) => {
      const card = place('nodes', i);
      const look = card.height >= WITH_AGENTS ? 'full' : 'small';
      return nodeCard(name, isWorker.has(name) ? 'worker' : 'control-plane', card, look, measures);
    }),
    fleet: undefined,
    services: services.map((id, i) => ({
      id,
      rect: serviceRect(rows.get('services')!, i, services.length, measures, width),
    })),
    systemServices: [],
    gutter: rowRect(rows.get('gutter')!, whole),
    under: rowRect(rows.get('under')!, whole),
    more: concerned.length - nodes.length,
  };
  return { ...layout, edges: wiresOf(layout) };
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

function serviceRect(placed: Placed, i: number, count: number, { margin, gap }: Measures, width: number): Rect {
  return rowRect(placed, equal(margin, width, count, gap)[i]!);
}
