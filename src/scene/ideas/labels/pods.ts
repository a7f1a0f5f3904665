/** The pods that match, inside a dotted line, and beside or below them those that do not. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { matches, type Requirement } from '../../../model/api/selectors.ts';
import { podState } from '../../../model/pod-status.ts';
import { endpointsOf } from '../../../model/requests.ts';
import { keyOfObject } from '../../apps.ts';
import { BAD, INK, SOFT, WARN } from '../../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect } from '../../geometry.ts';
import { SERVICE } from '../kit/colours.ts';
import { note } from '../kit/controls.ts';
import { curve, shifted } from '../kit/marks.ts';
import { addPod, appTile, fewOf, tileOf } from '../kit/pods.ts';
import { pipe, selected, thinLine } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { appOf } from '../kit/subjects.ts';
import { text } from '../kit/type.ts';
import { addPodChip } from './chips.ts';
import { isOrphan, type Selection } from './selection.ts';
import { signOf } from './sign.ts';
import { TEXT } from './text.ts';

export interface Shown {
  readonly matching: readonly Pod[];
  readonly others: readonly Pod[];
}

/** Of those that do not match, the near misses are the most telling. */
export function podsToShow(sheet: Sheet, { matching, others, requirements }: Selection): Shown {
  const most = sheet.by(5, 4);
  const isNear = (pod: Pod): boolean =>
    isOrphan(pod) || requirements.some((one) => matches([one], pod.metadata.labels));
  const near = others.filter(isNear);
  const shown = fewOf(matching, most - Math.min(2, others.length), (pod) => podState(pod).look !== 'running');
  const room = Math.min(most - shown.length, Math.max(2, near.length));
  return { matching: shown, others: fewOf(others, room, near.some(isOrphan) ? isOrphan : isNear) };
}

interface Group {
  readonly area: Rect;
  /** A pod's column on a wide sheet, and its row on a narrow one. */
  readonly cells: readonly Rect[];
}

function groupsOf(sheet: Sheet, { matching, others }: Shown): readonly [Group, Group] {
  const [inside, count] = [Math.max(1, matching.length), Math.max(1, matching.length) + others.length];
  const pitch = sheet.by(Math.min(250, 916 / count), Math.min(110, 366 / count));
  const groupAt = (start: number, cells: number): Group => ({
    area: sheet.by(rect(start, 208, cells * pitch, 326), rect(8, start, 464, cells * pitch + 46)),
    cells: Array.from({ length: cells }, (_, i) =>
      sheet.by(rect(start + i * pitch, 208, pitch, 326), rect(8, start + 42 + i * pitch, 464, pitch)),
    ),
  });
  const first = sheet.by(16 + (916 - count * pitch) / 3, 190);
  return [groupAt(first, inside), groupAt(first + inside * pitch + sheet.by(14, 50), others.length)];
}

export function addPods(sheet: Sheet, selection: Selection, shown: Shown, asked: readonly Requirement[]): void {
  const { object, matching, others, spare } = selection;
  const [inside, outside] = groupsOf(sheet, shown);
  const isService = object.kind === 'Service';
  const colour = isService ? SERVICE : INK;
  sheet.backdrop('selected', selected(inside.area, colour), { area: rect(0, 0, sheet.width, sheet.height) });
  const heading = (id: string, { area }: Group, words: string, more: number, ink: string): void => {
    const all = more > 0 ? `${words} (+${more})` : words;
    const at = sheet.by(point(centre(area).x, bottom(area) - 32), point(area.x + 66, area.y + 24));
    sheet.add(
      id,
      text(at, all, {
        width: area.width - sheet.by(16, 76),
        lines: sheet.by(2, 1),
        colour: ink,
        isBold: true,
        align: sheet.by('middle', 'start'),
      }),
    );
  };
  const isWhole = shown.matching.length > 1 || sheet.isNarrow;
  const allServe = !isService || matching.every((pod) => podState(pod).look === 'running');
  const words =
    matching.length > 0
      ? isWhole && allServe
        ? selection.isPreview
          ? TEXT.wouldGet
          : TEXT.in(object.kind)
        : TEXT.matches
      : others.length > 0
        ? TEXT.none
        : TEXT.noPods;
  heading(
    'in',
    inside,
    words,
    matching.length - shown.matching.length,
    matching.length === 0 && others.length > 0 ? BAD : colour,
  );
  if (others.length > 0) heading('out', outside, TEXT.out, others.length - shown.others.length, SOFT);
  const chips = [...asked, ...(spare === undefined ? [] : [spare])].slice(0, sheet.by(3, 2));
  const add = (pod: Pod, cell: Rect): [string, Point] => [
    keyOfObject(pod),
    addLabelled(sheet, selection, pod, cell, chips),
  ];
  const places = new Map(shown.matching.map((pod, i) => add(pod, inside.cells[i] as Rect)));
  for (const [i, pod] of shown.others.entries()) add(pod, outside.cells[i] as Rect);
  if (isService) addPipes(sheet, selection, places);
  else addHint(sheet, inside, chips.length, shown.matching.length);
  const last = outside.cells[shown.others.length - 1];
  if (isService && spare !== undefined && !selection.isPreview && last !== undefined && !sheet.isNarrow)
    note(sheet, 'relabel', point(centre(last).x, 222), TEXT.tryRelabel, { side: 'above', width: 300 });
}

function addLabelled(sheet: Sheet, selection: Selection, pod: Pod, cell: Rect, chips: readonly Requirement[]): Point {
  const key = keyOfObject(pod);
  const at = sheet.by(point(centre(cell).x, 272), point(98, centre(cell).y));
  // A relabelled pod keeps the look of the app that it came from.
  const { colour, glyph } = appTile(isOrphan(pod) ? appOf(sheet, `${key}-`) : sheet.apps.ofPod(pod));
  addPod(sheet, pod, at, sheet.by(88, 64), { tile: { colour, glyph } });
  const { state } = tileOf(sheet, pod);
  const isUnserved = selection.object.kind === 'Service' && selection.matching.includes(pod) && state !== 'ready';
  const isNew = state === 'starting' || state === 'pending';
  const replaces = [...selection.matching, ...selection.others].some(
    (one) => isOrphan(one) && one.metadata.generateName === pod.metadata.generateName,
  );
  const app = sheet.apps.ofPod(pod)?.object.metadata.name ?? '';
  const usual = app.length <= sheet.by(12, 8) && cell.width > 150 ? app : TEXT.pod;
  const remark = isUnserved
    ? TEXT.notReady
    : isOrphan(pod)
      ? TEXT.orphan
      : isNew
        ? replaces
          ? TEXT.replacement
          : TEXT.isNew
        : usual;
  const style = {
    width: sheet.by(cell.width - 16, 126),
    lines: sheet.by(1, 2),
    colour: isUnserved ? WARN : SOFT,
    isBold: remark !== usual,
  };
  sheet.add(`remark/${key}`, text(sheet.by(shifted(at, 0, 62), point(404, at.y)), remark, style), { glides: true });
  for (const [i, one] of chips.entries()) {
    const place = sheet.by(point(at.x, 373 + i * 41), point(236, at.y + (i - (chips.length - 1) / 2) * 40));
    addPodChip(sheet, pod, one, one !== selection.spare, place, sheet.by(cell.width - 12, 196));
  }
  return at;
}

/** The EndpointSlices say which of the matching pods get requests. */
function addPipes(sheet: Sheet, { key }: Selection, places: ReadonlyMap<string, Point>): void {
  const sign = signOf(sheet);
  const wayTo = (at: Point): Point[] =>
    sheet.isNarrow
      ? [point(40, bottom(sign) - 10), point(40, at.y), at]
      : [
          point(centre(sign).x, bottom(sign) - 20),
          ...curve(point(centre(sign).x, bottom(sign)), shifted(at, 0, -44), 'down'),
          at,
        ];
  const colourOf = (pod: string): string => appTile(sheet.apps.of(pod)).colour;
  for (const { pod = '', isReady } of endpointsOf(sheet.state, key)) {
    const at = places.get(pod);
    if (at !== undefined) sheet.lines(`pipe/${pod}`, isReady ? pipe(wayTo(at), colourOf(pod)) : thinLine(wayTo(at)));
  }
  for (const request of sheet.ask('requests', { most: 16 }) ?? []) {
    const at = request.service === key ? places.get(request.pod ?? '') : undefined;
    if (at !== undefined) sheet.bead(request, wayTo(at), colourOf(request.pod ?? ''));
  }
}

function addHint(sheet: Sheet, { area, cells: [first] }: Group, chips: number, pods: number): void {
  const x = sheet.by(Math.max(area.x + 40, centre(signOf(sheet)).x), 40);
  sheet.lines('link', thinLine([point(x, bottom(signOf(sheet))), point(x, area.y)]));
  if (first === undefined || pods === 0 || chips === 0) return;
  const fitsBelow = !sheet.isNarrow && chips === 1;
  const at = fitsBelow ? point(centre(first).x, 394) : point(sheet.by(x + 230, 260), area.y - 4);
  note(sheet, 'relabel', at, TEXT.tryRelabel, { side: fitsBelow ? 'below' : 'above', width: 400 });
}
