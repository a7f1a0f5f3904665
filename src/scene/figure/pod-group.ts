/** Pods as tiles, and what is said about them. */
import type { Pod } from '../../model/api/generated/types.ts';
import { podState } from '../../model/pod-status.ts';
import { keyOfObject } from '../apps.ts';
import { BAD, SOFT, SURFACE } from '../colours.ts';
import { bottom, centre, inset, point, type Rect, rect, right } from '../geometry.ts';
import { around, boundsOf, box, shifted } from '../ideas/kit/marks.ts';
import { addMore, fewOf, grid, shortPodName, type Tile, tile, tileOf } from '../ideas/kit/pods.ts';
import { selected } from '../ideas/kit/shapes.ts';
import type { Sheet } from '../ideas/kit/sheet.ts';
import type { TextMark } from '../scene.ts';
import { podLabel } from '../status.ts';
import { ABSENT, INSET, LINE, title, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { WORDS } from './text.ts';

const NAME_WIDTH = 98;

/** A deleted pod whose containers have exited is Succeeded or Failed for a moment. That is not what a figure is about. */
const isLeaving = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined;

export const podTile = (sheet: Sheet, pod: Pod): Tile => ({
  ...tileOf(sheet, pod),
  ...(isLeaving(pod) && { state: 'gone' }),
});

/** An outline around pods, with a name and perhaps a version. The lower it is, the less it says. */
export function groupCard(context: FigureContext, id: string, pods: readonly Pod[], name: string, tag = ''): Card {
  const { sheet, parts } = context;
  const { says, isBad } = verdictOf(context, pods);
  const isAbsent = pods.every(({ spec }) => spec.nodeName === undefined);
  const draw = (area: Rect, isSelected: boolean): void => {
    const inner = inset(area, INSET, 0);
    const [isLow, isHigh] = [area.height < 80, area.height >= 140];
    const start = point(inner.x, isLow ? centre(area).y : area.y + 21);
    const heading = title([], name)(start, inner.width * (isLow || tag ? 0.55 : 1));
    const after = right(boundsOf(heading)) + 12;
    const version = words(point(after, start.y), tag, {
      width: inner.width * (isLow ? 0.3 : 0.43),
      colour: SOFT,
      align: 'start',
    });
    const taken = Math.max(after, right(boundsOf(version)) + 12);
    const colour = isBad ? BAD : SOFT;
    const outline = isSelected
      ? [box(area, { radius: 26, fill: SURFACE }), selected(area)]
      : box(area, { radius: 20, fill: SURFACE, stroke: SOFT, strokeWidth: 2, ...(isAbsent && ABSENT) });
    const end = { width: right(inner) - taken - (isLow ? pods.length * 48 : 0), colour, align: 'end' } as const;
    const whole = (marks: TextMark[]): TextMark[] => marks.filter((mark) => mark.whole === undefined);
    const inHeading = whole(words(point(right(inner), start.y), says, end));
    // What is wrong is said in full, beside the pods if the heading has no room for it.
    const isCut = isBad && !isLow && !isHigh && inHeading[0]?.text !== says[0];
    const aside = { ...end, width: inner.width * 0.56, lines: / .* /.test(says[0] ?? '') ? 2 : 1 };
    const beside = isCut ? whole(words(point(right(inner), centre(area).y + 15), says, aside)) : [];
    const below = words(point(centre(area).x, bottom(area) - 21), says, { width: inner.width, colour });
    const verdict = isHigh ? below : beside.length > 0 ? beside : inHeading;
    sheet.add(id, [outline, heading, version, verdict], { area, label: `${name}: ${says[0]}` });
    const body = isLow
      ? rect(taken, area.y + 5, (verdict[0]?.x ?? right(inner)) - taken - 10, area.height - 10)
      : rect(
          inner.x,
          area.y + 40,
          verdict === beside ? boundsOf(beside).x - inner.x - 16 : inner.width,
          area.height - (isHigh ? 80 : 48),
        );
    // Where requests are the subject, the pods need no names.
    addPods(sheet, id, pods, body, !parts.includes('users'));
  };
  return { id, objects: pods, height: Number.POSITIVE_INFINITY, draw };
}

/** As large as they can be. Those that are not ready are the last to be left out. */
export function addPods(sheet: Sheet, id: string, pods: readonly Pod[], area: Rect, mayName = false): void {
  if (pods.length === 0 || area.width < 20 || area.height < 20) return;
  const isNamed = mayName && pods.length * NAME_WIDTH <= area.width && area.height >= 40 + LINE;
  const largest = Math.min(72, area.height - (isNamed ? LINE : 0));
  const cells = isNamed
    ? grid(area, pods.length, { largest, smallest: largest, below: LINE, gap: NAME_WIDTH - largest })
    : grid(area, pods.length, { largest, smallest: Math.min(30, largest), gap: 10 });
  const shown = fewOf(pods, cells.places.length, (pod) => podTile(sheet, pod).state !== 'ready');
  for (const [i, at] of cells.places.entries()) {
    const pod = shown[i] as Pod;
    const [key, { size }] = [keyOfObject(pod), cells];
    const style = { width: NAME_WIDTH - 4, colour: SOFT, isName: true };
    const name = isNamed && words(shifted(at, 0, size / 2 + 15), shortPodName(key), style);
    sheet.add(key, [tile(at, size, podTile(sheet, pod)), name], {
      area: isNamed ? rect(at.x - NAME_WIDTH / 2, at.y - size / 2, NAME_WIDTH, size + LINE + 2) : around(at, size),
      label: isNamed ? podLabel(sheet.state, pod) : undefined,
      glides: true,
    });
  }
  addMore(sheet, `${id}/more`, cells);
}

/** How the pods are, from long to short. Requests that fail come first. */
export function verdictOf({ sheet, failing }: FigureContext, pods: readonly Pod[]): { says: string[]; isBad: boolean } {
  const ends = pods.flatMap((pod) => failing[keyOfObject(pod)] ?? []);
  if (ends[0] !== undefined)
    return {
      says: [WORDS.failing[ends[0]](ends.length), WORDS.count(ends.length, WORDS.looks['crash-loop'])],
      isBad: true,
    };
  const counts = new Map([[WORDS.looks.running, 0]]);
  let wrong: string | undefined;
  for (const pod of pods) {
    const look = isLeaving(pod) ? 'terminating' : (sheet.apps.styleOf(pod).look ?? 'running');
    const what = look === 'crash-loop' || look === 'failed' ? podState(pod).text : WORDS.looks[look];
    if (look === 'crash-loop' || look === 'failed') wrong = what;
    counts.set(what, (counts.get(what) ?? 0) + 1);
  }
  const said = [...counts].flatMap(([what, count]) => (count > 0 ? WORDS.count(count, what) : []));
  const ready = WORDS.count(counts.get(WORDS.looks.running) ?? 0, WORDS.looks.running);
  if (wrong !== undefined)
    return { says: [said.join(', '), WORDS.count(counts.get(wrong) ?? 0, wrong), wrong], isBad: true };
  return { says: pods.length === 0 ? [WORDS.noPods] : [said.join(', '), ready], isBad: false };
}
