/** Pods as tiles, and what is said about them. */

import type { Pod } from '../../model/api/generated/types.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { BAD, BAD_SURFACE, INK, mix, OUTLINE, SOFT, SURFACE, SYSTEM_COLOUR, TRACK } from '../kit/colours.ts';
import { bottom, centre, inset, type Point, point, type Rect, rect, right } from '../kit/geometry.ts';
import type { Colour, Mark } from '../kit/scene.ts';
import { around, boundsOf, box, marksOf, shifted } from '../kit/sheet/marks.ts';
import { addMore, fewOf, grid, shortPodName, type Tile, tile, tileOf } from '../kit/sheet/pods.ts';
import { isPreempted } from '../kit/sheet/scheduling.ts';
import { podLabel } from '../kit/status.ts';
import {
  ABSENT,
  type Details,
  detailLines,
  INSET,
  LINE,
  listed,
  roomFor,
  title,
  uncut,
  widthFor,
  widthOfDetails,
  words,
} from './card.ts';
import type { Card, FigureContext, Gauge } from './context.ts';
import { gaugeBar } from './gauges.ts';
import { addRefused, type Refusal } from './refusals.ts';
import { WORDS } from './text.ts';

const NAME_WIDTH = 98;
const LEAST_ASIDE = 120;

/** The pods of a StatefulSet have short names, which matter. */
const areNumbered = (pods: readonly Pod[]): boolean =>
  pods.length > 0 && pods.every(({ metadata }) => /^.{1,3}-\d$/.test(metadata.name));

/** A deleted pod whose containers have exited is Succeeded or Failed for a moment. That is not what a figure is about. */
const isLeaving = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined;

const isUnschedulable = ({ status }: Pod): boolean =>
  status?.conditions?.some(({ reason }) => reason === 'Unschedulable') === true;

export const podTile = (context: FigureContext, pod: Pod): Tile => ({
  ...tileOf(context.sheet, pod),
  colour: context.sheet.apps.ofPod(pod)?.colour ?? SYSTEM_COLOUR,
  ...(isLeaving(pod) && { state: isPreempted(pod) ? 'failing' : 'gone' }),
});

/** A pod that waits or is gone keeps a trace of its app's colour. */
const tintedTile = (at: Point, size: number, own: Tile): Mark[] =>
  marksOf(tile(at, size, own)).map((mark) =>
    mark.type === 'rect' && mark.width === size && (mark.fill === SURFACE || mark.fill === TRACK)
      ? { ...mark, fill: mix(own.colour, own.state === 'pending' ? 40 : 12, mark.fill) }
      : mark,
  );

interface GroupOptions {
  /** Its pods wait for a node, and it is as it should be when it is empty. */
  readonly isQueue?: boolean;
  /** From long to short. */
  readonly tag?: readonly string[];
  /** Of its app. */
  readonly colour?: Colour;
  readonly details?: Details;
  /** It is a zone without power. */
  readonly isDown?: boolean;
  /** Why it has no pods. */
  readonly refusal?: Refusal;
}

/**
 * An outline around pods, with a name and perhaps a version. The pods, their state and their share of the requests each
 * have a place of their own, so that none of them moves when another changes.
 */
export function groupCard(
  context: FigureContext,
  id: string,
  pods: readonly Pod[],
  name: string,
  { tag = [], colour = OUTLINE, details = [], isDown = false, isQueue = false, refusal }: GroupOptions = {},
): Card {
  const { sheet, parts } = context;
  const { says, isBad } = refusal ? { ...refusal, isBad: true } : verdictOf(context, pods);
  const isAbsent = pods.every(({ spec }) => spec.nodeName === undefined) && !id.startsWith('zone/');
  // Where requests are the subject, the pods need no names.
  const mayName = !isQueue && !parts.includes('users') && sheet.state.users.length === 0;
  const count = refusal?.count ?? pods.length;
  const draw = (area: Rect, given?: Gauge): void => {
    const isBranch = given !== undefined;
    const inner = inset(area, INSET, 0);
    const isLow = area.height < 80;
    const shown = area.height >= 90 + LINE * details.length ? details : [];
    const head = 41 + LINE * shown.length;
    const share = isLow ? undefined : given;
    const foot = isBranch && area.height >= 116 ? 28 : 0;
    const isHigh = area.height - head - foot >= (area.width < 300 ? 84 : 129);
    const start = point(inner.x, isLow ? centre(area).y : area.y + 21);
    const room = isLow ? inner.width * 0.55 : inner.width - (isBranch && foot === 0 ? 64 : 0);
    const heading = title([], name)(start, room);
    const after = right(boundsOf(heading)) + (isQueue ? 26 : 16);
    const version = uncut(
      words(point(isLow ? after : inner.x + room, start.y), tag, {
        width: inner.x + room - after,
        colour: isDown ? BAD : SOFT,
        isBold: isDown,
        align: isLow ? 'start' : 'end',
      }),
    );
    const taken = Math.max(after, right(boundsOf(version)) + 12);
    const body = isLow
      ? rect(taken, area.y + 5, right(inner) - taken, area.height - 10)
      : rect(inner.x, area.y + head, inner.width, area.height - head - 8 - foot);
    const style = { colour: isBad ? BAD : SOFT, lines: isLow || body.height < 38 ? 1 : 2 };
    const wanted = Math.max(1, count) * (mayName && !refusal && body.height >= 40 + LINE ? NAME_WIDTH + 10 : 58);
    // A crowd of pods leaves room for the words that count it.
    const aside = isLow
      ? Math.max(body.width - pods.length * (isQueue ? 58 : 48), isQueue ? Math.min(body.width, LEAST_ASIDE) : 0)
      : Math.max(LEAST_ASIDE, isBad ? 0.42 * inner.width : 0, inner.width - wanted);
    // That all are ready can be seen, if the words leave the pods their room.
    const isPlain = !isBad && pods.length > 0 && pods.every((pod) => podTile(context, pod).state === 'ready');
    const isCrowded = !isLow && isPlain && Math.max(3, pods.length) * 40 - 6 > body.width - LEAST_ASIDE;
    const below = body.height >= 96 && (isBad || (count < 5 && !mayName) || body.height >= 130) ? 50 : 30;
    const verdict = isHigh
      ? listed(point(centre(area).x, bottom(body) + 1 - below / 2), says, {
          ...style,
          lines: below > 30 ? 2 : 1,
          width: inner.width,
        })
      : isCrowded
        ? []
        : uncut(listed(point(right(inner), centre(body).y), says, { ...style, width: aside, align: 'end' }));
    const paint = isDown
      ? { fill: BAD_SURFACE, stroke: BAD }
      : isQueue && count === 0
        ? { ...ABSENT, stroke: OUTLINE }
        : isAbsent && { ...ABSENT, stroke: refusal ? BAD : colour === OUTLINE ? SOFT : mix(colour, 62, INK) };
    const outline = box(area, { radius: 18, fill: SURFACE, stroke: colour, strokeWidth: 2, ...paint });
    sheet.add(id, [outline, heading, version, detailLines(shifted(start, 0, LINE), shown, inner.width), verdict], {
      area,
      label: [`${name}: ${says[0]}`, ...shown.map(([long]) => long)].join(', '),
    });
    const free = isHigh
      ? { ...body, height: body.height - below }
      : { ...body, width: Math.min(body.width - (verdict.length > 0 ? aside + 4 : 0), wanted - 10) };
    addPods(context, id, pods, free, mayName);
    const side = Math.min(48, free.width, free.height);
    if (count === 0 && isAbsent && !isQueue && side >= 30)
      sheet.add(`vacant/${id}`, box(around(centre(free), side), { ...ABSENT, stroke: OUTLINE }));
    if (refusal) addRefused(context, id, refusal.count, free);
    if (share === undefined) return;
    const y = foot > 0 ? bottom(area) - 19 : start.y;
    const extra = share.notes[0]?.startsWith('~') ? 14 : 0;
    const width = foot > 0 && inner.width >= 270 ? 184 + extra : 64 + extra;
    const drawing = [
      foot > 0 &&
        gaugeBar(
          point(inner.x, y),
          inner.width - width - 6,
          share,
          isDown ? BAD : pods[0] && podTile(context, pods[0]).colour,
        ),
      uncut(words(point(right(inner), y), share.notes, { width, isBold: true, align: 'end' })),
    ];
    if (marksOf(drawing).length > 0)
      sheet.add(`share/${id}`, drawing, { area: roomFor(drawing), label: share.notes[0] });
  };
  const width = Math.max(
    widthFor([isDown ? `${name} – ${tag[0]}` : name]),
    widthOfDetails(details),
    refusal ? 180 : 18 + 40 * (count > 8 ? 5 : count > 3 ? 4 : 3),
  );
  const heightAt = (room: number): number => {
    const isFlat = room >= 300;
    const rows = Math.min(3, Math.ceil((40 * count) / (room - 18 - (isFlat ? LEAST_ASIDE : 0))));
    const said = !isBad || widthFor(says.slice(0, 1), false) <= room ? 30 : 50;
    if (isFlat && mayName && pods.length === 3 && !parts.includes('zones')) return 170 + LINE * details.length;
    return (
      49 +
      LINE * details.length +
      Math.max(mayName && ((isFlat && count < 3) || areNumbered(pods)) ? 70 : 50, 40 * rows) +
      (isFlat ? 0 : said)
    );
  };
  return { id, objects: pods, width, height: Number.POSITIVE_INFINITY, heightAt, draw };
}

/** As large as they can be. Those that are not ready are the last to be left out. */
function addPods(
  context: FigureContext,
  id: string,
  pods: readonly Pod[],
  area: Rect,
  mayName = false,
  side = 72,
): void {
  const { sheet } = context;
  if (pods.length === 0 || area.width < 20 || area.height < 20) return;
  const each = areNumbered(pods) ? 76 : NAME_WIDTH;
  const isNamed = mayName && pods.length * each <= area.width && area.height >= 40 + LINE;
  const largest = Math.min(side, area.height - (isNamed ? LINE : 0));
  // Where there is room, rings around neighbours stay well apart.
  const gap = pods.length * (largest * 0.85 + 15) - 15 <= area.width && largest >= 40 ? 15 : 10;
  const cells = isNamed
    ? grid(area, pods.length, { largest, smallest: largest, below: LINE, gap: each - largest })
    : grid(area, pods.length, { largest, smallest: Math.min(30, largest), gap });
  const shown = fewOf(pods, cells.places.length, (pod) => podTile(context, pod).state !== 'ready');
  for (const [i, at] of cells.places.entries()) {
    const pod = shown[i] as Pod;
    const key = keyIn(pod);
    const { size } = cells;
    const style = { width: each - 4, colour: SOFT, isName: true };
    const name = isNamed && words(shifted(at, 0, size / 2 + 15), shortPodName(key), style);
    sheet.add(key, [tintedTile(at, size, podTile(context, pod)), name], {
      area: isNamed ? rect(at.x - each / 2, at.y - size / 2, each, size + LINE + 2) : around(at, size),
      label: isNamed ? podLabel(sheet.state, pod) : undefined,
      glides: true,
      ...((isPreempted(pod) || (isUnschedulable(pod) && !context.parts.includes('users'))) && { isActive: true }),
    });
  }
  addMore(sheet, `${id}/more`, cells);
}

/** How the pods are, from long to short. Requests that fail come first. */
function verdictOf({ sheet, failing }: FigureContext, pods: readonly Pod[]): { says: string[]; isBad: boolean } {
  const ends = pods.flatMap((pod) => failing[keyIn(pod)] ?? []);
  // A pod without power does not answer either, although no request may have timed out on it yet.
  const { length } = pods.filter(
    (pod) =>
      failing[keyIn(pod)] || (ends[0] === 'lost' && sheet.state.machine(pod.spec.nodeName ?? '')?.powered === false),
  );
  if (ends[0] !== undefined)
    return {
      says: [WORDS.failing[ends[0]](length), WORDS.count(length, WORDS.looks['crash-loop'])],
      isBad: true,
    };
  const counts = new Map([[WORDS.looks.running, 0]]);
  let wrong: string | undefined;
  for (const pod of pods.filter((one) => !isPreempted(one))) {
    const isOff = sheet.state.machine(pod.spec.nodeName ?? '')?.powered === false;
    const look = isLeaving(pod) ? (isOff ? 'unknown' : 'terminating') : (sheet.apps.styleOf(pod).look ?? 'running');
    const what = look === 'crash-loop' || look === 'failed' ? podState(pod).text : WORDS.looks[look];
    if (look === 'crash-loop' || look === 'failed') wrong = what;
    counts.set(what, (counts.get(what) ?? 0) + 1);
  }
  const said = [...counts].flatMap(([what, count]) => (count > 0 ? WORDS.count(count, what) : []));
  const victims = pods.filter(isPreempted).length;
  if (victims > 0) said.unshift(WORDS.evicted(victims));
  if (wrong !== undefined)
    return {
      says: [said.join(', '), WORDS.count(counts.get(wrong) ?? 0, wrong), wrong, WORDS.looks['crash-loop']],
      isBad: true,
    };
  return {
    says: pods.length === 0 ? [WORDS.noPods] : [said.length, 2, 1].map((most) => said.slice(0, most).join(', ')),
    isBad: false,
  };
}
