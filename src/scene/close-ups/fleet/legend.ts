/** What the tiles mean. It lists what can be seen in them now. */
import { entryOf } from '../../../model/traffic/requests.ts';
import type { Context } from '../../kit/cards/context.ts';
import { APP_COLOURS, BAD, INK, pale, SOFT, WARN } from '../../kit/colours.ts';
import { CARD, ground } from '../../kit/drawing/boxes.ts';
import { either, optional, row, SMALL, text, title } from '../../kit/drawing/row.ts';
import type { Rect } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import type { FleetNode, Zone } from './census.ts';
import { WHOLE_CARDS } from './layout.ts';
import { WORDS } from './text.ts';
import { deep, type Look, OFF_PODS, oldOutline, type TileStyle, tileMarks, UNREADY_PODS } from './tile.ts';

const SAMPLE = 18;

/** Where the words do not fit, the shorter ones stand. */
type Line = readonly [isSeen: boolean, Look, words: string, shorter?: string];

const isEmptied = ({ isTainted, total, shares }: FleetNode): boolean => isTainted && total === 0 && shares.length > 0;

export function legendBox(
  { state, users, app, apps, showsSystem }: Context,
  zones: readonly Zone[],
  { scale: full, across, alone }: TileStyle,
  countdown: string | undefined,
  area: Rect,
): Box {
  const scale = across === 0 ? full : undefined;
  const some = (is: (node: FleetNode) => boolean): boolean => zones.some(({ nodes }) => nodes.some(is));
  const has = (what: 'starting' | 'unready' | 'failing'): boolean =>
    scale !== undefined &&
    some(
      ({ isOn, shares }) =>
        isOn && shares.some((share) => share.counts[what] > 0 && (alone === undefined || share.app === alone.key)),
    );
  const colour = (alone ?? app)?.colour ?? (APP_COLOURS[0] as string);
  const entry = state.machine((users?.isAsking && entryOf(state, users)) || '');
  const { legend: words } = WORDS;
  const rolling = (alone ? [alone] : [app, ...apps.all]).find(
    (one) => one?.revisions.length && (showsSystem || !one.isSystem),
  );
  const versions = (rolling?.revisions.slice(0, 3) ?? []).map(({ tag, isOld, pods, leaving }): Line => {
    const own = rolling?.colour ?? colour;
    const count = pods.length - leaving;
    const look: Look =
      scale === undefined
        ? { pods: [{ colour: own, isOld }] }
        : { layers: [isOld ? [pale(own), 1, oldOutline(own)] : [deep(own), 1]] };
    return [true, look, words.version(count, tag, isOld), `${TEXT.count(count)} × ${tag}`];
  });
  const name = alone?.object.metadata.name ?? '';
  const shown = apps.all.filter(({ isSystem }) => showsSystem || !isSystem).slice(0, 3);
  const stacked = shown.map((one) => [deep(one.colour), 0.75 / shown.length] as const);
  // Without room for the title, the first line says it.
  const hasTitle = area.height >= WHOLE_CARDS;
  const all: readonly Line[] = [
    scale === undefined
      ? [true, { pods: [{ colour }] }, hasTitle ? words.pods : words.title]
      : alone === undefined
        ? [true, { layers: stacked }, hasTitle ? words.filled(scale) : words.title, words.upTo(scale)]
        : [true, { layers: [[deep(colour), 0.7]] }, words.filledWith(name, scale), words.only(name)],
    [entry !== undefined, { isEntry: true }, words.entry(entry?.name ?? '', entry?.powered === true)],
    [some(({ isOn }) => !isOn), { isOff: true, layers: scale === undefined ? [] : [[OFF_PODS, 0.6]] }, words.off],
    [
      some((node) => node.isTainted && (scale === undefined || !isEmptied(node))),
      { isOff: true, isTainted: true, layers: scale === undefined ? [] : [[OFF_PODS, 0.6]] },
      countdown === undefined ? words.tainted : words.taintedUntil(countdown),
      countdown === undefined ? words.taintedShort : WORDS.eviction.next(countdown),
    ],
    [scale !== undefined && some(isEmptied), { isOff: true, isTainted: true }, words.evicted],
    ...versions,
    [has('failing'), { layers: [[BAD, 0.4]] }, words.failing],
    [some(({ isOn, isReady, isBroken }) => isOn && (!isReady || isBroken)), { outline: BAD }, words.notReady],
    [has('starting'), { layers: [[deep(colour), 0.7]], isStarting: true }, words.starting],
    [has('unready'), { layers: [[UNREADY_PODS, 0.4]] }, words.unready],
    [some(({ isCordoned }) => isCordoned), { outline: WARN }, words.cordoned],
    [true, { ring: INK }, words.lens, words.lensShort],
  ];
  const top = hasTitle ? 31 : 2;
  const lines = all.filter(([isSeen]) => isSeen).slice(0, Math.floor((area.height - top - 1) / SAMPLE));
  const pitch = Math.min(23, Math.floor((area.height - top - 2) / lines.length));
  const marks = lines.flatMap(([, look, long, short = long], i): Mark[] => {
    const style = { size: SMALL, colour: SOFT };
    const y = top + (hasTitle ? 0 : Math.floor((pitch - SAMPLE) / 2)) + i * pitch;
    return [
      ...tileMarks(look, SAMPLE, { x: 10, y }),
      ...row(34, area.width - 6, y + SAMPLE / 2, [either(1, text(long, style), text(short, style))]),
    ];
  });
  return {
    id: 'fleet/legend',
    layer: 'card',
    ...area,
    marks: [
      ground(area, 12, CARD),
      ...row(12, area.width - 10, 17, [hasTitle && optional(1, title(words.title, 13))]),
      ...marks,
    ],
  };
}
