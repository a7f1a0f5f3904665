/** What the tiles mean. It lists what can be seen in them now. */
import { entryOf } from '../../model/requests.ts';
import { APP_COLOURS, BAD, INK, pale, SOFT, WARN } from '../colours.ts';
import { CARD, ground } from '../drawing/boxes.ts';
import { optional, row, SMALL, text, title } from '../drawing/row.ts';
import type { Rect } from '../geometry.ts';
import type { Context } from '../machines/context.ts';
import type { Box, Mark } from '../scene.ts';
import type { FleetNode, Zone } from './census.ts';
import { WORDS } from './text.ts';
import { type Look, OFF_PODS, oldOutline, tileMarks, UNREADY_PODS } from './tile.ts';

const SAMPLE = 18;

type Line = readonly [isSeen: boolean, Look, words: string];

/** `scale`: the number of pods that fills a tile; undefined where each pod is drawn. */
export function legendBox(
  { state, users, app, apps, showsSystem }: Context,
  zones: readonly Zone[],
  scale: number | undefined,
  area: Rect,
): Box {
  const some = (is: (node: FleetNode) => boolean): boolean => zones.some(({ nodes }) => nodes.some(is));
  const has = (what: 'starting' | 'unready' | 'failing'): boolean =>
    scale !== undefined && some(({ isOn, shares }) => isOn && shares.some(({ counts }) => counts[what] > 0));
  const colour = app?.colour ?? (APP_COLOURS[0] as string);
  const entry = state.machine((users?.isAsking && entryOf(state, users)) || '');
  const { legend: words } = WORDS;
  const rolling = [app, ...apps.all].find((one) => one?.revisions.length && (showsSystem || !one.isSystem));
  const versions = (rolling?.revisions.slice(0, 3) ?? []).map(({ tag, isOld, pods, leaving }): Line => {
    const own = rolling?.colour ?? colour;
    const count = pods.length - leaving;
    const look: Look =
      scale === undefined
        ? { pods: [{ colour: own, isOld }] }
        : { layers: [isOld ? [pale(own), 1, oldOutline(own)] : [own, 1]] };
    return [true, look, words.version(count, tag, isOld)];
  });
  const all: readonly Line[] = [
    scale === undefined
      ? [true, { pods: [{ colour }] }, words.pods]
      : [true, { layers: [[colour, 0.7]] }, words.filled(scale)],
    [entry !== undefined, { isEntry: true }, words.entry(entry?.name ?? '', entry?.powered === true)],
    [some(({ isOn }) => !isOn), { isOff: true, layers: scale === undefined ? [] : [[OFF_PODS, 0.6]] }, words.off],
    [some(({ isTainted }) => isTainted), { isOff: true, isTainted: true }, words.tainted],
    ...versions,
    [has('failing'), { layers: [[BAD, 0.4]] }, words.failing],
    [some(({ isOn, isReady, isBroken }) => isOn && (!isReady || isBroken)), { outline: BAD }, words.notReady],
    [has('starting'), { layers: [[colour, 0.7]], isStarting: true }, words.starting],
    [has('unready'), { layers: [[UNREADY_PODS, 0.4]] }, words.unready],
    [some(({ isCordoned }) => isCordoned), { outline: WARN }, words.cordoned],
    [true, { ring: INK }, words.lens],
  ];
  const lines = all.filter(([isSeen]) => isSeen).slice(0, Math.floor((area.height - 32) / SAMPLE));
  const pitch = Math.min(23, Math.floor((area.height - 34) / lines.length));
  const marks = lines.flatMap(([, look, meaning], i): Mark[] => {
    const y = 31 + i * pitch;
    return [
      ...tileMarks(look, SAMPLE, { x: 10, y }),
      ...row(34, area.width - 6, y + SAMPLE / 2, [text(meaning, { size: SMALL, colour: SOFT })]),
    ];
  });
  return {
    ...{ id: 'fleet/legend', layer: 'card', ...area },
    marks: [ground(area, 12, CARD), ...row(12, area.width - 10, 17, [optional(1, title(words.title, 13))]), ...marks],
  };
}
