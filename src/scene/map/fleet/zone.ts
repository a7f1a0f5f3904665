/** A zone's plate and plug, and what the node controller does about it. */

import { BAD, BRAND, SOFT, WARN } from '../../kit/colours.ts';
import type { Evictions } from '../../kit/evictions.ts';
import { centre, inset, point, rect, right } from '../../kit/geometry.ts';
import type { Action } from '../../kit/scene.ts';
import { box } from '../../kit/sheet/marks.ts';
import { PLUG_WIDTH, plugShape } from '../../kit/sheet/nodes.ts';
import type { Note } from '../contents/notes.ts';
import { plateShape } from '../drawing/nodes.ts';
import { type MapDrawing, noteText } from '../drawing/shared.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { GAP } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import type { CountedNode, Zone } from '../tiles/census.ts';
import { WORDS } from './text.ts';

export const zoneId = ({ name }: Zone): string => `zone/${name}`;

export const zoneName = ({ name }: Zone): string => name || WORDS.zone.none;

const countOf = ({ nodes }: Zone, is: (node: CountedNode) => boolean): number => nodes.filter(is).length;

export function addZone(map: MapDrawing, evictions: Evictions, zone: Zone, { id, area, plate }: PlacedColumn): void {
  const { sheet, contents, layout, drawn } = map;
  const all = zone.nodes.length;
  const isDead = zone.nodes.every(({ isOn }) => !isOn);
  const status = statusOf(zone);
  const eviction = evictionOf(evictions, zone);
  const label = [WORDS.zone.label(zoneName(zone), all), status.spoken, podsOf(zone), eviction?.spoken]
    .filter(Boolean)
    .join(', ');
  const hasPlug = addPlug(map, zone, plate);
  const width = plate.width - 2 * GAP - (hasPlug ? PLUG_WIDTH + 4 : GAP);
  const says = isDead ? TEXT.node.isOff : TEXT.node.count(all);
  const isNamed = contents.roles.concerns(id);
  // The whole column is the zone, so that a lesson's outline goes around its tiles.
  sheet.backdrop(id, isNamed && box(inset(area, 1), { radius: 17, stroke: BRAND, strokeWidth: 3 }), {
    area,
    handle: rect(0, plate.y - area.y, plate.width - (hasPlug ? PLUG_WIDTH : 0), plate.height),
    label,
    isActive: isNamed,
  });
  const title = plateShape(plate, ['', zoneName(zone)], { isDead, width, says });
  sheet.add(`plate/${id}`, title, { area: plate, isPinned: true, tooltip: label });
  if (isDead) drawn.red.add(id);
  const note = eviction ?? status;
  if (layout.notes.height === 0 || note.colour === SOFT) return;
  const at = point(centre(area).x, centre(layout.notes).y);
  sheet.add(`notes/${id}`, noteText(at, note, area.width - GAP, 'middle'), { tooltip: note.spoken });
}

type SpokenNote = Note & { readonly spoken: string };

function statusOf(zone: Zone): SpokenNote {
  const all = zone.nodes.length;
  const off = countOf(zone, ({ isOn }) => !isOn);
  const ready = countOf(zone, ({ isReady }) => isReady);
  const belief = WORDS.zone.apiSays(ready);
  if (off === all) return { words: belief, colour: BAD, spoken: `${SHARED.node.noPower}, ${belief}` };
  if (off > 0) return { words: WORDS.zone.off(off), colour: BAD, spoken: `${WORDS.zone.off(off)}, ${belief}` };
  const words = ready < all ? WORDS.zone.notReady(all - ready) : WORDS.zone.allReady;
  return { words, colour: ready < all ? BAD : SOFT, spoken: words };
}

function podsOf({ nodes }: Zone): string {
  let ready = 0;
  let all = 0;
  let leaving = 0;
  for (const { shares, total } of nodes) {
    all += total;
    for (const { counts } of shares) {
      ready += counts.ready;
      leaving += counts.leaving;
    }
  }
  const staying = ready === all ? SHARED.pods(all) : WORDS.zone.podsReady(ready, all);
  if (leaving === 0) return staying;
  return all === 0 ? SHARED.terminating(leaving) : `${staying}, ${SHARED.terminating(leaving)}`;
}

/** How far the node controller has come with the zone's nodes that are not ready. */
function evictionOf(evictions: Evictions, zone: Zone): SpokenNote | undefined {
  const notReady = countOf(zone, ({ isReady }) => !isReady);
  const known = notReady > 0 ? evictions.rateIn(zone) : undefined;
  const tainted = countOf(zone, ({ isTainted }) => isTainted);
  if (known === undefined || (tainted === 0 && known.qps > 0)) return undefined;
  const short = WORDS.eviction.done(tainted);
  let words = short;
  if (known.qps === 0) words = WORDS.eviction.stopped;
  else if (tainted < notReady) words = WORDS.eviction.rate(tainted, Math.round(1 / known.qps));
  const countdown = evictions.countdown(zone.nodes);
  const whole = countdown === undefined ? words : `${words}, ${WORDS.eviction.next(countdown)}`;
  return { words, short, colour: WARN, spoken: known.state === 'Normal' ? whole : `${known.state}: ${whole}` };
}

/** It cuts the zone's power, or gives it back. Says whether there is one. */
function addPlug({ sheet }: MapDrawing, { name, outages }: Zone, plate: PlacedColumn['plate']): boolean {
  const id = `plug/zone/${name}`;
  const isOn = outages.length === 0;
  if (name === '' || (isOn && !sheet.offers(id))) return false;
  const area = rect(right(plate) - 46, plate.y, 46, plate.height);
  const label = isOn ? WORDS.plug.cutOf(name) : WORDS.plug.restoreOf(name);
  const only = outages.length === 1 ? outages[0]?.id : undefined;
  const action: Action = isOn ? { do: 'cut-zone', zone: name } : { do: 'heal', id: only };
  const control = sheet.offers(id) && { label, tooltip: label, action };
  sheet.add(id, plugShape(centre(area), isOn), { area, layer: 'control', isPinned: true, ...control });
  return true;
}
