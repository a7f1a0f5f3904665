/** What a pod is called on its node. What tells it from its neighbours is bold, and the rest is quiet. */

import { SOFT } from '../../kit/colours.ts';
import { type Point, point } from '../../kit/geometry.ts';
import type { Drawing } from '../../kit/sheet/marks.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import { type TextOptions, text } from '../../kit/sheet/type.ts';
import { roomAround } from '../../kit/staging.ts';
import { titleOf } from '../contents/notes.ts';
import { namesOf, type ShownPod } from '../contents/pod-looks.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { FEW_ROWS } from '../layout/table.ts';
import { widthOf } from '../measures.ts';
import type { MapDrawing } from './shared.ts';

export interface PodName {
  readonly before?: string;
  readonly own: string;
  readonly after?: string;
  /** What it leaves out, for a line below it. */
  readonly rest?: string;
  /** It is a whole name to be copied, so no part of it stands out. */
  readonly isPlain?: boolean;
}

const SPACE = 5;
/** In less room, too little would be left of a name that is cut. */
const LEAST_FOR_CUT = 90;
const MOST_COMPARED = 12;

const widthAround = (words: string | undefined): number => (words ? widthOf(words) + SPACE : 0);
const widthOfName = ({ before, own, after, isPlain }: PodName): number =>
  widthAround(before) + widthOf(own, !isPlain) + widthAround(after);

/** The fullest form that fits. */
export function nameOf(
  map: MapDrawing,
  row: PlacedRow,
  pod: ShownPod,
  width: number,
  withKind: boolean,
): PodName | undefined {
  const forms = formsOf(map, row, pod, withKind).slice(leastShortening(map, row, withKind));
  // All pods of a row get the same form, whichever letters they have drawn.
  const ends = row.shown.slice(0, MOST_COMPARED).map(({ key }) => shortPodName(key).slice(1));
  const end = shortPodName(pod.key).slice(1);
  const beyond = (isBold: boolean): number =>
    Math.max(0, ...ends.map((one) => widthOf(one, isBold) - widthOf(end, isBold)));
  const slack = ({ before, own, after }: PodName): number =>
    after ? beyond(false) : before && own === end ? beyond(true) : 0;
  return (
    forms.find((one) => widthOfName(one) + slack(one) <= width) ??
    (width > LEAST_FOR_CUT || row.isStrung ? forms.at(-1) : undefined)
  );
}

const hasWholeNames = ({ sheet, contents }: MapDrawing, row: PlacedRow): boolean =>
  contents.parts.has('full-names') && !row.isThin && sheet.choice('names') !== 'plain';

/** How many forms the whole names of a row skip, so that all are as short as the most cramped one has to be. */
function leastShortening(map: MapDrawing, row: PlacedRow, withKind: boolean): number {
  if (!hasWholeNames(map, row)) return 0;
  const items = (map.cells.get(row.id) ?? []).flatMap((cell) => cell.items).slice(0, MOST_COMPARED);
  const skipped = items.map(({ pods: [pod], caption, isCount }) =>
    caption && !isCount ? formsOf(map, row, pod, withKind).findIndex((one) => widthOfName(one) <= caption.width) : 0,
  );
  return Math.max(0, ...skipped);
}

/** With the version after it, if that fits. The version matters more than the end of the pod's name. */
export function withVersion(name: PodName, version: string | undefined, width: number): PodName {
  if (version === undefined) return name;
  const endings = name.after ? [`${name.after} · ${version}`, version] : [version];
  return endings.map((after) => ({ ...name, after })).find((one) => widthOfName(one) <= width) ?? name;
}

function formsOf({ sheet, contents }: MapDrawing, row: PlacedRow, pod: ShownPod, withKind: boolean): PodName[] {
  const [, workload] = titleOf(row);
  const short = shortPodName(pod.key);
  const own = short.replace(/^…/, '');
  if (row.isThin && row.type !== 'bare-pods') {
    const isAmongFew = roomAround(sheet.focus).isSteady && contents.plannedRows <= FEW_ROWS && own !== short;
    return isAmongFew ? [{ own: workload, after: own }, { own: workload }] : [{ own: workload }];
  }
  if (contents.parts.has('full-names') || sheet.choice('names') === 'plain')
    return namesOf(sheet, contents.parts, pod).map((name) => ({
      before: withKind ? 'Pod' : undefined,
      own: name,
      isPlain: true,
    }));
  const alone = [{ before: 'Pod', own }, { own }];
  // Among several rows, the workload's name says more than the word "Pod".
  const isAmongOthers = contents.plannedRows > 1 && own !== short && row.type === 'owner';
  const isInList = roomAround(sheet.focus).isSteady && contents.plannedRows > FEW_ROWS;
  if (isInList && !isAmongOthers) return [{ own }];
  if (isInList && !row.isSelected && !row.isNamed) return [{ own: workload }];
  return isAmongOthers
    ? [
        { own: workload, after: own },
        { own: workload, rest: own },
        { own, isPlain: true },
      ]
    : alone;
}

export function nameShape(at: Point, name: PodName, { width, align, colour }: TextOptions): Drawing {
  const { before, own, after, isPlain } = name;
  const whole = Math.min(width, widthOfName(name));
  const x = align === 'middle' ? at.x - whole / 2 : at.x;
  const style = { width, align: 'start', isName: true } as const;
  return [
    before !== undefined && text(point(x, at.y), before, { ...style, colour: SOFT }),
    text(point(x + widthAround(before), at.y), own, {
      ...style,
      colour,
      isBold: !isPlain,
      width: width - widthAround(before),
    }),
    after !== undefined && text(point(x + whole - widthOf(after), at.y), after, { ...style, colour: SOFT }),
  ];
}
