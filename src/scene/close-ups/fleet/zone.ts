/** A zone: its name and status, what the node controller does about it, and its tiles. */

import type { Context } from '../../kit/cards/context.ts';
import { BAD, FAINT, INK, SURFACE, WIRE } from '../../kit/colours.ts';
import { acting, CARD, DOWN, ground } from '../../kit/drawing/boxes.ts';
import {
  centred,
  either,
  group,
  type Item,
  icon,
  optional,
  pod,
  row,
  SMALL,
  text,
  title,
} from '../../kit/drawing/row.ts';
import { EVICTION_HUE, type Evictions } from '../../kit/evictions.ts';
import { type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Tiles } from '../../kit/scene.ts';
import { statusItem } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import type { FleetNode, Zone } from './census.ts';
import { ZONE_HEADING } from './layout.ts';
import { WORDS } from './text.ts';

export const zoneId = ({ name }: Zone): string => `zone/${name}`;

const countOf = ({ nodes }: Zone, is: (node: FleetNode) => boolean): number => nodes.filter(is).length;

export function zoneBoxes(
  context: Context,
  evictions: Evictions,
  zone: Zone,
  area: Rect,
  tiles: Omit<Tiles, 'label'>,
): Box[] {
  const id = zoneId(zone);
  const name = zone.name || WORDS.zone.none;
  const all = zone.nodes.length;
  const off = countOf(zone, ({ isOn }) => !isOn);
  const ready = countOf(zone, ({ isReady }) => isReady);
  const status =
    off > 0
      ? ({
          word: off === all ? TEXT.node.noPower : WORDS.zone.off(off),
          belief: WORDS.zone.apiSays(ready),
          colour: BAD,
          icon: 'power',
        } as const)
      : ready < all
        ? ({ word: WORDS.zone.notReady(all - ready), colour: BAD, icon: 'warning' } as const)
        : ({ word: WORDS.zone.allReady, colour: FAINT, icon: 'check' } as const);
  const plug = zone.name !== '' && context.hasControls ? plugOf(zone, area) : undefined;
  const headEnd = (plug?.x ?? right(area) - 6) - area.x - 6;
  const pods = podsOf(context, zone);
  const eviction = evictionOf(evictions, zone, all - ready);
  const isConcerned = context.roles.concerns(id);
  const paint =
    zone.outages.length > 0
      ? { ...DOWN, fill: SURFACE }
      : ready === 0
        ? acting(CARD, BAD)
        : isConcerned
          ? acting(CARD, INK)
          : CARD;
  const hue = { size: SMALL, colour: EVICTION_HUE, isBold: true };
  const [longest, ...shorter] = eviction.map((words) => text(words, hue));
  const marks = [
    ground(area, 12, paint),
    ...row(
      12,
      headEnd,
      18,
      [title(name, 14), optional(2, text(WORDS.zone.nodes(all), { size: SMALL }))],
      [statusItem({ ...status, isReady: ready === all }, SMALL)],
    ),
    ...row(12, area.width - 12, 38, pods.items, [longest && briefly(longest, ...shorter)], 8),
  ];
  const label = [WORDS.zone.label(name, all), status.word, status.belief, pods.words, eviction[0]]
    .filter(Boolean)
    .join(', ');
  const box: Box = {
    id,
    layer: 'card',
    ...area,
    marks,
    label,
    tooltip: label,
    isActive: isConcerned,
    handle: rect(0, 0, headEnd, ZONE_HEADING - 2),
    tiles: { ...tiles, label: WORDS.zone.tiles(name) },
  };
  return plug ? [box, plug] : [box];
}

/** The zone's state and the countdown give way before the count of pods does, and the rate after it. */
function briefly(longest: Item, ...[whole, rate, count]: readonly Item[]): Item {
  const last = either(2, rate as Item, count as Item);
  return { ...longest, rank: 5, fallback: { ...(whole as Item), rank: 5, fallback: last } };
}

/** More apps than this are only added up. */
const MOST_APPS = 4;

function podsOf({ apps }: Context, { nodes }: Zone): { readonly words: string; readonly items: readonly Item[] } {
  const byApp = new Map<string, number>();
  let ready = 0;
  let all = 0;
  let leaving = 0;
  for (const { shares, total } of nodes) {
    all += total;
    for (const { app, counts } of shares) {
      byApp.set(app, (byApp.get(app) ?? 0) + counts.ready);
      ready += counts.ready;
      leaving += counts.leaving;
    }
  }
  const staying = ready === all ? TEXT.pods(all) : WORDS.zone.podsReady(ready, all);
  const words =
    leaving === 0 ? staying : all === 0 ? TEXT.terminating(leaving) : `${staying}, ${TEXT.terminating(leaving)}`;
  const each = apps.all
    .filter(({ key }) => byApp.has(key))
    .map(({ key, colour }) => group([pod({ colour }, 10), text(TEXT.count(byApp.get(key) ?? 0), { size: SMALL })]));
  const hasApps = each.length > 1 && each.length <= MOST_APPS && ready > 0;
  return {
    words,
    items: [
      optional(3, text(words, { size: SMALL }), text(staying, { size: SMALL })),
      ...(hasApps ? [optional(4, group(each, 8))] : []),
    ],
  };
}

/** How far the node controller has come with the zone's nodes that are not ready, from the longest wording to the shortest. */
function evictionOf(evictions: Evictions, zone: Zone, notReady: number): readonly string[] {
  const known = notReady > 0 ? evictions.rateIn(zone) : undefined;
  const tainted = countOf(zone, ({ isTainted }) => isTainted);
  if (known === undefined || (tainted === 0 && known.qps > 0)) return [];
  const countdown = evictions.countdown(zone.nodes);
  const count = WORDS.eviction.done(tainted);
  const rate =
    known.qps === 0
      ? WORDS.eviction.stopped
      : tainted < notReady && WORDS.eviction.rate(tainted, Math.round(1 / known.qps));
  const whole = [rate || count, countdown && WORDS.eviction.next(countdown)].filter(Boolean).join(', ');
  return [known.state === 'Normal' ? whole : `${known.state}: ${whole}`, whole, rate || count, count];
}

/** It cuts the zone's power, or gives it back. */
function plugOf({ name, outages }: Zone, zone: Rect): Box {
  const isOn = outages.length === 0;
  const words = text(isOn ? WORDS.plug.cut : WORDS.plug.restore, { size: SMALL, colour: INK });
  const hasWords = zone.width >= words.width + 230;
  const width = hasWords ? words.width + 34 : 26;
  const area = rect(right(zone) - width - 6, zone.y + 5, width, 24);
  const label = isOn ? WORDS.plug.cutOf(name) : WORDS.plug.restoreOf(name);
  return {
    id: `plug/zone/${name}`,
    layer: 'control',
    ...area,
    label,
    tooltip: label,
    marks: [
      ground(area, 7, CARD),
      ...centred(2, width - 2, 12, [icon('plug', isOn ? WIRE : BAD, 15), hasWords && words], 4),
    ],
    action: isOn
      ? { do: 'cut-zone', zone: name }
      : { do: 'heal', id: outages.length === 1 ? outages[0]?.id : undefined },
  };
}
