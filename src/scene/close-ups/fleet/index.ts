/** The Fleet view shows many nodes at once: each is a tile in its zone. */
import type { App } from '../../kit/apps.ts';
import { addressOf, type Context, contextOf } from '../../kit/cards/context.ts';
import { BAD, BRAND, hueOf, INK } from '../../kit/colours.ts';
import { Evictions } from '../../kit/evictions.ts';
import { bottom, centre, type Point, point, type Rect, right } from '../../kit/geometry.ts';
import { cellAt, type Scene, type View, type Wire } from '../../kit/scene.ts';
import { type FleetNode, type Zone, zonesIn } from './census.ts';
import { chartBox } from './chart.ts';
import { type FleetLayout, fleetLayout, GAP, leastHeight, ZONE_HEADING } from './layout.ts';
import { legendBox } from './legend.ts';
import { lensBoxes, lensNode } from './lens.ts';
import { situationOf } from './situation.ts';
import type { Drawing } from './surroundings/control-plane.ts';
import { aroundNodes } from './surroundings/index.ts';
import { layoutOf } from './surroundings/layout.ts';
import { workersFrame } from './surroundings/workers.ts';
import { appAlone, podsAcross, scaleAlone, scaleOf, tileMaker } from './tile.ts';
import { zoneBoxes, zoneId } from './zone.ts';

export const fleetView: View = (state, focus, size) => {
  const general = contextOf(state, focus);
  const alone = appAlone(general);
  // Unless a sentence is about another app, the list and the controller show the one that the tiles do.
  const context = alone && focus.step === undefined ? { ...general, app: alone } : general;
  const zones = zonesIn(context);
  const most = Math.max(...zones.map(({ nodes }) => nodes.length));
  const layout = layoutOf(context, size, (width) => leastHeight(zones.length, most, width));
  let extras: Extras = {};
  const scene = aroundNodes(context, layout, (hub) => {
    const { workers: area, balancer } = layout;
    if (area === undefined) return { boxes: [], wires: [] };
    const server = (balancer && addressOf(state, 'load-balancer')) ?? 'apiserver';
    const root = point(centre(hub).x, bottom(balancer ?? hub));
    const around = { area, server, root };
    const { boxes, wires, ...rest } = fleet(context, zones, alone, fleetLayout(zones.length, most, area), around);
    extras = rest;
    return { boxes, wires };
  });
  return { ...scene, ...extras };
};

type Extras = Pick<Scene, 'lensOn' | 'situation'>;

/** The frame of the worker nodes, and the box and the point at which their trunk ends. */
interface Surroundings {
  readonly area: Rect;
  readonly server: string;
  readonly root: Point;
}

function fleet(
  context: Context,
  zones: readonly Zone[],
  app: App | undefined,
  layout: FleetLayout,
  around: Surroundings,
): Drawing & Extras {
  const { pitch, columns, tilesX, legend, chart } = layout;
  const all = zones.flatMap(({ nodes }) => nodes);
  const across = podsAcross(all.length, pitch, scaleOf(zones));
  const alone = across === 0 ? app : undefined;
  const style = { pitch, across, alone, scale: alone ? scaleAlone(zones, alone) : scaleOf(zones) };
  const evictions = new Evictions(context.state);
  const marksOf = tileMaker(context, evictions, style);
  const lens = context.focus.lens === null ? undefined : lensNode(context, zones, context.focus.lens);
  const ringOf = ringMaker(context, zones, lens);
  const grid = { x: tilesX, y: ZONE_HEADING, pitch, columns };
  const frames = zones.flatMap((zone, i) => {
    const nodes = zone.nodes.map(({ name }) => name);
    const isDown = zone.nodes.every(({ isReady }) => !isReady);
    const looks = zone.nodes.map((node) => marksOf(node, isDown, ringOf(node)));
    return zoneBoxes(context, evictions, zone, layout.zones[i] as Rect, { ...grid, nodes, looks });
  });
  const lensOf = (node: FleetNode): Drawing => ({
    boxes: lensBoxes(context, node, evictions.countdown([node]), layout.lens),
    wires: layout.isOneRow ? [lensWire(zones, layout, node)] : [],
  });
  const lensOn = (name: string | undefined): Drawing => lensOf(lensNode(context, zones, name) as FleetNode);
  const fixed = lens && lensOf(lens);
  const ready = all.filter(({ isReady }) => isReady).length;
  return {
    boxes: [
      workersFrame(around.area, { ready, all: all.length, y: 13, trunkX: around.root.x }),
      ...frames,
      ...(fixed?.boxes ?? []),
      legendBox(context, zones, style, evictions.countdown(all), legend),
      ...(chart === undefined ? [] : chartBox(context, chart)),
    ],
    wires: [...branches(zones, layout, around), ...(fixed?.wires ?? [])],
    ...(lens === undefined && { lensOn }),
    situation: situationOf(zones, evictions, app),
  };
}

/** A step that is about more nodes than this rings none: the picture would be all rings. */
const MOST_RINGS = 12;

function ringMaker(
  { roles, focus }: Context,
  zones: readonly Zone[],
  lens: FleetNode | undefined,
): (node: FleetNode) => string | undefined {
  const isTold = focus.step !== undefined || focus.points !== undefined;
  const concerned = isTold
    ? zones.flatMap(({ nodes }) => nodes.filter(({ name }) => roles.concerns(`node/${name}`)))
    : [];
  const hue = hueOf(focus.numbered?.[0] ?? 'machine');
  return (node) => (node === lens ? INK : concerned.length <= MOST_RINGS && concerned.includes(node) ? hue : undefined);
}

/** Each zone has a wire to the API server. Zones in several rows share one. */
function branches(zones: readonly Zone[], layout: FleetLayout, { area, server, root }: Surroundings): Wire[] {
  const wire = (from: string, own: readonly Zone[], points: readonly Point[]): Wire => {
    const isCut = own.every(({ nodes }) => nodes.every(({ isOn }) => !isOn));
    return {
      id: `${from} ${server}`,
      from,
      to: server,
      points,
      carries: 'control',
      width: 2,
      ...(isCut ? { colour: BAD, isDashed: true } : { colour: BRAND, start: 'plug' }),
      machines: own.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
    };
  };
  if (!layout.isOneRow) return [wire('workers', zones, [point(root.x, area.y), root])];
  const wires = zones.map((zone, i) => {
    const frame = layout.zones[i] as Rect;
    const x = Math.abs(centre(frame).x - root.x) < 6 ? root.x : Math.round(centre(frame).x);
    const bend = x === root.x ? [] : [point(x, frame.y - 9), point(root.x, frame.y - 9)];
    return wire(zoneId(zone), [zone], [point(x, frame.y), ...bend, root]);
  });
  // Whole wires lie on top, so that the trunk that they share stays whole.
  return wires.sort((one, other) => Number(other.colour === BAD) - Number(one.colour === BAD));
}

/** From the lens to its tile, through the gaps between the others. */
function lensWire(zones: readonly Zone[], layout: FleetLayout, node: FleetNode): Wire {
  const { pitch, columns, tilesX, lens } = layout;
  const index = zones.findIndex(({ nodes }) => nodes.includes(node));
  const zone = zones[index] as Zone;
  const frame = layout.zones[index] as Rect;
  const cell = cellAt({ x: frame.x + tilesX, y: frame.y + ZONE_HEADING, pitch, columns }, zone.nodes.indexOf(node));
  const start = point(cell.x + pitch - 0.5, cell.y + pitch / 2);
  const x = Math.max(lens.x + 16, Math.min(start.x, right(lens) - 16));
  const bend = x === start.x ? [] : [point(start.x, lens.y - GAP / 2), point(x, lens.y - GAP / 2)];
  return {
    id: 'lens',
    from: zoneId(zone),
    to: `node/${node.name}`,
    points: [start, ...bend, point(x, lens.y)],
    colour: INK,
    width: 1,
  };
}
