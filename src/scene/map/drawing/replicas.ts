/** The processes of a component that runs on several machines, in the order of those machines. */

import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { BAD, BAD_SURFACE, GOOD, INK, SURFACE } from '../../kit/colours.ts';
import { centre, columns, type Rect, rect, right } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, disc, glyph } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { roleOf } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { TARGET, widthOf } from '../measures.ts';
import { SHARED } from '../text.ts';
import type { MapDrawing } from './shared.ts';
import { addSwitch } from './switches.ts';

const SIGN = 24;

const leads = (replica: ComponentView): boolean => replica.running && isLeader(replica) === true;

export function addReplicas(map: MapDrawing, name: string, replicas: readonly ComponentView[], strip: Rect): void {
  const { sheet, drawn } = map;
  const places = placesOf(map, replicas, strip);
  for (const [i, replica] of replicas.entries()) {
    const { address, host, running } = replica;
    const area = places[i] as Rect;
    const switched = addSwitch(sheet, { id: address, name: SHARED.on(name, host), address }, area);
    const plate = switched === area && !hasPlate(map, host) ? addMemberPlug(map, host, area) : switched;
    if (!running) drawn.red.add(address);
    const label = `${SHARED.on(name, host)}, ${roleOf(replica)}`;
    sheet.add(address, signOf(replica, plate), {
      area: plate,
      layer: 'control',
      label,
      tooltip: label,
      selects: { type: 'component', address },
    });
  }
}

const hasPlate = ({ layout }: MapDrawing, host: string): boolean =>
  layout.plane?.plates.some(({ name }) => name === host) || layout.columns.some(({ node }) => node === host);

const leaderWidth = (): number => widthOf(SHARED.replica.leader) + 8;

/** The leader has room for its word, unless that would move a switch or a plug when the leader changes. */
function placesOf(map: MapDrawing, replicas: readonly ComponentView[], strip: Rect): Rect[] {
  const { sheet } = map;
  const hasControls = replicas.some(
    ({ address, host }) =>
      sheet.isAskedFor(`switch/${address}`) || (!hasPlate(map, host) && sheet.offers(`plug/${host}`)),
  );
  const widths = replicas.map((replica) => (leads(replica) ? leaderWidth() : SIGN));
  const spare = (strip.width - widths.reduce((sum, width) => sum + width, 0)) / replicas.length;
  if (hasControls || spare < 0) return columns(strip, replicas.length, 2);
  let { x } = strip;
  return widths.map((width) => {
    const place = rect(x, strip.y, width + spare, strip.height);
    x = right(place);
    return place;
  });
}

/** A tick for one that runs, and a cross for one that does not. A crown stands in for the word "leader". */
function signOf(replica: ComponentView, place: Rect): Drawing {
  const at = centre(place);
  if (place.width < 18) return [];
  if (!replica.running) return [disc(at, 12, { fill: BAD_SURFACE }), glyph(at, GLYPHS.x, 18, BAD, 3)];
  if (leads(replica) && place.width >= leaderWidth())
    return [
      box(around(at, leaderWidth(), SIGN), { radius: 8, fill: SURFACE }),
      text(at, SHARED.replica.leader, { width: place.width, colour: GOOD }),
    ];
  const [sign, colour] = leads(replica) ? [GLYPHS.crown, INK] : [GLYPHS.check, GOOD];
  return [disc(at, 12, { fill: SURFACE }), glyph(at, sign, 18, colour, 2.2)];
}

/** Returns what is left of the member's place. */
function addMemberPlug({ sheet, drawn }: MapDrawing, machine: string, place: Rect): Rect {
  if (!sheet.offers(`plug/${machine}`) || place.width < 50) return place;
  const isDead = isOff(sheet.state, machine);
  const area = rect(right(place) - TARGET, centre(place).y - TARGET / 2, TARGET, TARGET);
  const label = isDead ? SHARED.node.plugIn(machine) : SHARED.node.pullPlug(machine);
  if (isDead) drawn.red.add(`plug/${machine}`);
  sheet.add(
    `plug/${machine}`,
    [
      disc(centre(area), 13, { fill: isDead ? BAD : INK }),
      glyph(centre(area), isDead ? GLYPHS.unplug : GLYPHS.plug, 17, SURFACE),
    ],
    {
      area,
      layer: 'control',
      label,
      tooltip: label,
      action: { do: 'power', machine, isOn: isDead },
    },
  );
  return { ...place, width: place.width - area.width };
}
