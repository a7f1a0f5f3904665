/** Each node with its taint as a barrier, its label, the app's pods, and the scheduler's verdict at its door. */
import type { Node, Taint } from '../../../model/api/generated/types.ts';
import { BAD, GOOD, INK, INVERSE, OUTLINE, SOFT, WARN } from '../../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect } from '../../geometry.ts';
import { WARN_SURFACE } from '../kit/colours.ts';
import { box, curve, line, shifted } from '../kit/marks.ts';
import { addNode, BAR_HEIGHT } from '../kit/nodes.ts';
import { addMore, addPod, appTile, fewOf, grid, tile } from '../kit/pods.ts';
import { takesRoom } from '../kit/scheduling.ts';
import { cross, pill, tick } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { livesOf } from '../kit/subjects.ts';
import { BODY, text } from '../kit/type.ts';
import { HOSTNAME, type Placement, taintOf, type Verdict, verdictOn } from './rules.ts';
import { TEXT } from './text.ts';

const BARRIER = 62;
/** For so long a pod that a taint has evicted is still drawn. */
const EVICTED_MS = 60_000;

export function addPlace(sheet: Sheet, placement: Placement, node: Node, area: Rect, from: Point): void {
  const { name } = node.metadata;
  const verdict = verdictOn(placement, node);
  const taint = taintOf(node);
  addNode(sheet, name, area, verdict.is === 'chosen' ? { outline: GOOD } : {});
  addDoor(sheet, name, verdict, from, point(centre(area).x, area.y - 18));
  const colour = verdict.is === 'refused' ? BAD : GOOD;
  const style = { width: area.width - 14, lines: sheet.by(2, 3), size: sheet.by(BODY + 2, BODY), colour, isBold: true };
  const wordsHeight = sheet.by(60, 80);
  sheet.add(`verdict/${name}`, text(point(centre(area).x, area.y + 6 + wordsHeight / 2), verdict.words, style), {
    tooltip: verdict.reasons,
  });
  let [top, low] = [area.y + wordsHeight + 8, bottom(area) - BAR_HEIGHT - 6];
  if (taint) {
    // A pod that was placed before the taint was set has not passed it.
    const mayPass = placement.pod?.spec.tolerations?.some(({ key = taint.key }) => key === taint.key) === true;
    const isOpen = mayPass && (verdict.is === 'chosen' || verdict.is === 'allowed');
    addBarrier(sheet, name, taint, rect(area.x + 6, top, area.width - 12, BARRIER), isOpen);
    top += BARRIER + 6;
  }
  if (addLabel(sheet, placement, node, point(centre(area).x, low - 20), area.width - 8)) low -= 44;
  addPods(sheet, placement, name, taint, rect(area.x + 8, top, area.width - 16, low - top));
}

function addDoor(sheet: Sheet, name: string, { is }: Verdict, from: Point, to: Point): void {
  const paint = is === 'chosen' ? { stroke: GOOD, strokeWidth: 8 } : { stroke: OUTLINE };
  sheet.lines(`way/${name}`, line(curve(from, to, 'down'), { ...paint, radius: 0 }));
  if (is !== 'unknown') sheet.add(`door/${name}`, (is === 'refused' ? cross : tick)(shifted(to, 0, 2), 19));
}

function addBarrier(sheet: Sheet, name: string, { key, effect }: Taint, area: Rect, isOpen: boolean): void {
  const isRoomy = area.width > 270;
  const short = key.slice(key.lastIndexOf('/') + 1);
  const meaning = isOpen ? TEXT.tolerated : isRoomy ? TEXT.barrier(effect) : TEXT.barrierShort(effect);
  const term = isRoomy ? `Taint ${short}:${effect}` : effect === 'NoExecute' ? effect : `Taint ${short}`;
  sheet.add(
    `taint/${name}`,
    [
      box(area, {
        radius: 10,
        stroke: WARN,
        ...(isOpen ? { isDotted: true } : { fill: WARN_SURFACE, strokeWidth: 3.5 }),
      }),
      text(shifted(centre(area), 0, -12), meaning, { width: area.width - 10, size: BODY, colour: WARN, isBold: true }),
      text(shifted(centre(area), 0, 14), term, { width: area.width - 10, colour: INK, isName: true }),
    ],
    { label: `${TEXT.barrier(effect)}: Taint ${key}:${effect}`, tooltip: `${key}:${effect}` },
  );
}

/** The label that the rule reads. It is dark where it is the one that the selector asks for. */
function addLabel(sheet: Sheet, { rule }: Placement, { metadata }: Node, at: Point, width: number): boolean {
  if (rule.key === undefined || rule.key === HOSTNAME) return false;
  const [value, key] = [metadata.labels?.[rule.key], rule.key.slice(rule.key.lastIndexOf('/') + 1)];
  const isWanted = rule.is === 'selector' && value !== undefined && value === rule.value;
  const options = { width, tone: isWanted ? 'code' : 'plain', isMono: true, isName: true } as const;
  sheet.add(
    `label/${metadata.name}`,
    value === undefined
      ? text(at, TEXT.noLabel(key), { width, colour: SOFT, isName: true })
      : pill(at, `${key}=${value}`, { ...options, colour: isWanted ? INVERSE : INK }),
  );
  return true;
}

function addPods(sheet: Sheet, { app, pod: newest }: Placement, node: string, taint: Taint | undefined, area: Rect) {
  const pods = app.pods.filter((pod) => pod.spec.nodeName === node && takesRoom(pod));
  const isEvicting = taint?.effect === 'NoExecute';
  const lately = sheet.state.now - EVICTED_MS;
  const gone = livesOf(sheet, app).findLast((life) => life.node === node && (life.deletedAt ?? lately) > lately);
  const evicted = isEvicting && pods.every(({ metadata }) => metadata.deletionTimestamp) ? gone : undefined;
  const caption = evicted
    ? TEXT.evicted
    : taint?.effect === 'NoSchedule' && pods.some((pod) => pod !== newest) && TEXT.stays;
  const below = caption && area.height >= 76 ? 28 : 0;
  const cells = grid(area, evicted ? 1 : pods.length, { largest: 76, smallest: 40, gap: 8, below });
  if (caption && below > 0) {
    const style = { width: area.width + 12, colour: evicted ? BAD : SOFT, isBold: true };
    const y = Math.max(...cells.places.map((one) => one.y), cells.more?.at.y ?? 0) + cells.size / 2 + 16;
    sheet.add(`fate/${node}`, text(point(centre(area).x, y), caption, style));
  }
  if (evicted) {
    const at = cells.places[0] as Point;
    const drawing = [
      tile(at, cells.size, appTile(app, 'gone')),
      cross(shifted(at, cells.size / 2, 12 - cells.size / 2), 13),
    ];
    sheet.add(evicted.key, drawing, { label: TEXT.evicted });
    return;
  }
  for (const [i, pod] of fewOf(pods, cells.places.length, (one) => one === newest).entries())
    addPod(sheet, pod, cells.places[i] as Point, cells.size);
  addMore(sheet, `more/${node}`, cells);
}
