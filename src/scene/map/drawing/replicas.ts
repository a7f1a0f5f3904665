/** The processes of a component that runs on several machines, in the order of those machines. */

import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { BAD, BAD_SURFACE, GOOD, INK, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { centre, columns, type Rect, rect, right } from '../../kit/geometry.ts';
import { RADIUS } from '../../kit/scales.ts';
import { GOOD_SURFACE } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, disc, glyph, shifted } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { roleOf } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { TARGET, widthOf } from '../measures.ts';
import { isUncomposed } from '../parts.ts';
import { SHARED } from '../text.ts';
import type { MapDrawing } from './shared.ts';
import { addSwitch } from './switches.ts';

const SIGN = px(19);
const CROWN = px(14);

const LOOKS = {
  running: { paint: { fill: SURFACE, stroke: OUTLINE }, ink: SOFT },
  leader: { paint: { fill: GOOD_SURFACE, stroke: GOOD }, ink: GOOD },
  down: { paint: { fill: BAD_SURFACE, stroke: BAD, isDashed: true }, ink: BAD },
} as const;

const leads = (replica: ComponentView): boolean => replica.running && isLeader(replica) === true;

export function addReplicas(map: MapDrawing, name: string, replicas: readonly ComponentView[], strip: Rect): void {
  const { sheet, drawn } = map;
  const { places, word } = placesOf(map, replicas, strip);
  for (const [i, replica] of replicas.entries()) {
    const { address, host, running } = replica;
    const area = places[i] as Rect;
    const switched = addSwitch(sheet, { id: address, name: SHARED.on(name, host), address }, area);
    const plate = switched === area && !hasPlate(map, host) ? addMemberPlug(map, host, area) : switched;
    if (!running) drawn.red.add(address);
    const label = `${SHARED.on(name, host)}, ${roleOf(replica)}`;
    sheet.add(address, leads(replica) && word ? wordSign(word, plate) : signOf(replica, plate, i + 1), {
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

/** A replica has the number of its machine's plate. The leader is filled, and one that is down is red and dashed. */
function signOf(replica: ComponentView, place: Rect, number: number): Drawing {
  const at = centre(place);
  if (place.width < SIGN - 4) return [];
  const hasCrown = leads(replica) && place.width >= SIGN + CROWN;
  const { paint, ink } = LOOKS[!replica.running ? 'down' : leads(replica) ? 'leader' : 'running'];
  const digit = hasCrown ? shifted(at, CROWN / 2 + 1) : at;
  return [
    box(around(at, SIGN + (hasCrown ? CROWN : 0), SIGN), { radius: px(RADIUS.s), strokeWidth: px(1), ...paint }),
    hasCrown && glyph(shifted(at, -CROWN / 2), GLYPHS.crown, CROWN - 2, ink, 2.4),
    text(digit, String(number), { width: SIGN, size: FINE, colour: ink, isBold: ink !== SOFT }),
  ];
}

const wordWidth = (word: string): number => widthOf(word, true, FINE) + px(4);

const wordSign = (word: string, place: Rect): Drawing =>
  text(centre(place), word, { width: wordWidth(word), size: FINE, colour: LOOKS.leader.ink, isBold: true });

/**
 * The leader has room for its `word` or else for its crown, unless that would move a switch or a plug when the leader
 * changes. Lessons explain the crown, and keep it.
 */
function placesOf(map: MapDrawing, replicas: readonly ComponentView[], strip: Rect): { places: Rect[]; word?: string } {
  const { sheet } = map;
  const hasControls = replicas.some(
    ({ address, host }) =>
      sheet.isAskedFor(`switch/${address}`) || (!hasPlate(map, host) && sheet.offers(`plug/${host}`)),
  );
  const { leader } = SHARED.replica;
  const hasWord = isUncomposed(sheet.focus) && replicas.length * (SIGN + 4) - SIGN + wordWidth(leader) <= strip.width;
  const ofLeader = hasWord ? wordWidth(leader) : SIGN + CROWN;
  const widths = replicas.map((replica) => (leads(replica) ? ofLeader : SIGN) + 4);
  const needed = widths.reduce((sum, width) => sum + width, 0);
  if (hasControls || needed > strip.width) return { places: columns(strip, replicas.length, 0) };
  const spare = Math.min(TARGET - SIGN - 4, (strip.width - needed) / replicas.length);
  let { x } = strip;
  const places = widths.map((least) => {
    const width = least + spare;
    x += width;
    return rect(x - width, strip.y, width, strip.height);
  });
  return { places, word: hasWord ? leader : undefined };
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
