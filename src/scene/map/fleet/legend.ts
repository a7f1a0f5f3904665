/** What the tiles mean. It lists what can be seen in them now, as far as it has room. */

import type { App } from '../../kit/apps.ts';
import { APP_COLOURS, BAD, pale, SOFT, WARN } from '../../kit/colours.ts';
import { bottom, point, type Rect } from '../../kit/geometry.ts';
import { text } from '../../kit/sheet/type.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import { flow, LINE, type Placed, widthOf } from '../measures.ts';
import { SHARED } from '../text.ts';
import type { CountedNode, Zone } from '../tiles/census.ts';
import { deep, type Look, OFF_PODS, oldOutline, tileMarks, UNREADY_PODS } from '../tiles/tile.ts';
import type { FleetStyle } from './style.ts';
import { WORDS } from './text.ts';

const INDENT = LINE + 6;
const PITCH = LINE + 6;
/** The width of all lines together. */
const LENGTH = 1_500;

interface Entry {
  readonly look: Look;
  readonly words: string;
  /** For when not all entries fit. */
  readonly short?: string;
}

export const legendHeight = (width: number): number => PITCH * Math.min(3, Math.ceil(LENGTH / width));

export function addLegend(
  map: MapDrawing,
  zones: readonly Zone[],
  style: FleetStyle,
  countdown: string | undefined,
  area: Rect,
): void {
  const entries = entriesOf(map, zones, style, countdown);
  const place = (all: readonly Entry[]): Placed<Entry>[] =>
    flow(all, area, ({ words }) => ({ width: INDENT + widthOf(words) + 18, height: LINE })).filter(
      (entry) => bottom(entry.area) <= bottom(area),
    );
  const whole = place(entries);
  const fits = whole.length === entries.length && entries.every(({ words }) => INDENT + widthOf(words) <= area.width);
  const placed = fits ? whole : place(entries.map((one) => ({ ...one, words: one.short ?? one.words })));
  const drawing = placed.map(({ look, words, area: own }) => [
    tileMarks(look, LINE, own),
    text(point(own.x + INDENT, own.y + LINE / 2), words, {
      width: own.width - INDENT,
      align: 'start',
      colour: SOFT,
      isName: true,
    }),
  ]);
  map.sheet.add('fleet/legend', drawing, { area, tooltip: entries.map(({ words }) => words).join('\n') });
}

const isEmptied = ({ isTainted, total, shares }: CountedNode): boolean => isTainted && total === 0 && shares.length > 0;

/** The most important first. */
function entriesOf(
  { sheet: { state } }: MapDrawing,
  zones: readonly Zone[],
  style: FleetStyle,
  countdown: string | undefined,
): Entry[] {
  const { legend: words } = WORDS;
  const { alone, apps } = style;
  const isFilled = style.across === 0;
  const some = (is: (node: CountedNode) => boolean): boolean => zones.some(({ nodes }) => nodes.some(is));
  const has = (what: 'starting' | 'unready' | 'failing'): boolean =>
    isFilled &&
    some(
      ({ isOn, shares }) =>
        isOn && shares.some((share) => share.counts[what] > 0 && (alone === undefined || share.app === alone.key)),
    );
  const colour = apps[0]?.colour ?? (APP_COLOURS[0] as string);
  const entry = state.machine(style.entry ?? '');
  const off: Look = { isOff: true, layers: isFilled ? [[OFF_PODS, 0.6]] : [] };
  const all: (Entry | false)[] = [
    titleOf(apps, style),
    ...versionsOf(apps, isFilled),
    some(({ isOn }) => !isOn) && { look: off, words: words.off },
    some((node) => node.isTainted && !(isFilled && isEmptied(node))) && {
      look: { ...off, isTainted: true },
      words: countdown === undefined ? words.tainted : words.taintedUntil(countdown),
      short: countdown === undefined ? words.taintedShort : WORDS.eviction.next(countdown),
    },
    isFilled && some(isEmptied) && { look: { isOff: true, isTainted: true }, words: words.evicted },
    entry?.role === 'worker' && { look: { isEntry: true }, words: words.entry(entry.name, entry.powered) },
    has('failing') && { look: { layers: [[BAD, 0.4]] }, words: words.failing },
    some(({ isOn, isReady, isBroken }) => isOn && (!isReady || isBroken)) && {
      look: { outline: BAD },
      words: words.notReady,
    },
    has('starting') && { look: { layers: [[deep(colour), 0.7]], isStarting: true }, words: words.starting },
    has('unready') && { look: { layers: [[UNREADY_PODS, 0.4]] }, words: words.unready },
    some(({ isCordoned }) => isCordoned) && { look: { outline: WARN }, words: words.cordoned },
  ];
  return all.filter((one) => one !== false);
}

function titleOf(apps: readonly App[], { scale, across, alone }: FleetStyle): Entry {
  const { title, filled, filledWith, only } = WORDS.legend;
  const first = apps.slice(0, 3);
  if (across > 0) return { look: { pods: first.slice(0, 1).map(({ colour }) => ({ colour })) }, words: title };
  const look = { layers: first.map(({ colour }) => [deep(colour), 0.75 / first.length] as const) };
  if (alone === undefined) return { look, words: `${title}, ${filled(scale)}`, short: title };
  const { name } = alone.object.metadata;
  return { look, words: `${title}, ${filledWith(name, scale)}`, short: only(name) };
}

function versionsOf(apps: readonly App[], isFilled: boolean): Entry[] {
  const rolling = apps.find(({ revisions }) => revisions.length > 0);
  if (rolling === undefined) return [];
  const { colour, revisions } = rolling;
  return revisions.slice(0, 3).map(({ tag, isImageTag, isOld, pods, leaving }) => {
    const count = pods.length - leaving;
    const short = `${SHARED.count(count)} × ${tag}`;
    const filled: Look = { layers: [isOld ? [pale(colour), 1, oldOutline(colour)] : [deep(colour), 1]] };
    return {
      look: isFilled ? filled : { pods: [{ colour, isOld }] },
      words: isImageTag ? WORDS.legend.version(count, tag, isOld) : short,
      short,
    };
  });
}
