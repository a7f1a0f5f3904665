import type { Node, Taint } from '../../../../model/api/generated/types.ts';
import { shortHost } from '../../../../model/machines/short-host.ts';
import { isSystemKey, keyIn } from '../../../../model/objects/keys.ts';
import { podsBy } from '../../../../model/pods/pod-groups.ts';
import { BAD, BRAND, GOOD, INK, INVERSE, mix, OUTLINE, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { amountText, parseAmount } from '../../../kit/sheet/amounts.ts';
import { bar } from '../../../kit/sheet/charts.ts';
import { ON_NODE_BAR, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, curve, line, shifted } from '../../../kit/sheet/marks.ts';
import { addNode, BAR_HEIGHT } from '../../../kit/sheet/nodes.ts';
import { addMore, addPod, appTile, fewOf, grid, tile } from '../../../kit/sheet/pods.ts';
import { takesRoom } from '../../../kit/sheet/scheduling.ts';
import { badge, cross, pill, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { livesOf } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { contestOf, HOSTNAME, type Placement, taintOf, type Verdict, verdictOn } from './rules.ts';
import { TEXT } from './text.ts';

const BARRIER = 62;
/** For so long a pod that was evicted is still drawn. */
const GONE_MS = 60_000;

export function addPlace(sheet: Sheet, placement: Placement, node: Node, area: Rect, from: Point): void {
  const { name } = node.metadata;
  const verdict = verdictOn(placement, node);
  const taint = taintOf(node);
  addNode(sheet, name, area, {
    spare: showsSize(placement, node, area) ? SIZE_WIDTH : 0,
    ...(verdict.is === 'chosen' && { outline: GOOD }),
  });
  addDoor(sheet, name, verdict, from, point(centre(area).x, area.y - 18));
  const colour = verdict.is === 'refused' ? BAD : GOOD;
  const size = sheet.by(BODY + 2, BODY);
  const wordsHeight = sheet.by(72, 88);
  const hasPoints = verdict.points !== undefined;
  const middle = point(centre(area).x, area.y + 6 + (wordsHeight - (hasPoints ? 30 : 0)) / 2);
  const lines = sheet.by(2, 3) - (hasPoints ? 1 : 0);
  sheet.add(
    `verdict/${name}`,
    text(middle, verdict.words, { width: area.width - 14, lines, size, colour, isBold: true }),
    { tooltip: verdict.reasons },
  );
  if (hasPoints)
    addPoints(sheet, placement, name, verdict, rect(area.x + 10, area.y + wordsHeight - 24, area.width - 20, 28));
  let top = area.y + wordsHeight + 8;
  let low = bottom(area) - BAR_HEIGHT - 6;
  if (taint) {
    // A pod that was placed before the taint was set has not passed it.
    const mayPass = placement.pod?.spec.tolerations?.some(({ key = taint.key }) => key === taint.key) === true;
    const isOpen = mayPass && (verdict.is === 'chosen' || verdict.is === 'allowed');
    addBarrier(sheet, name, taint, rect(area.x + 6, top, area.width - 12, BARRIER), isOpen);
    top += BARRIER + 6;
  }
  if (addLabel(sheet, placement, node, point(centre(area).x, low - 20), area.width - 8)) low -= 44;
  addSize(sheet, placement, node, area);
  addPods(sheet, placement, name, taint, rect(area.x + 8, top, area.width - 16, low - top));
}

const cpusOf = ({ status }: Node): number => parseAmount('cpu', status?.allocatable?.cpu);

/** Where the nodes differ in size, their bars say so. */
const showsSize = ({ nodes }: Placement, node: Node, area: Rect): boolean =>
  !nodes.some(taintOf) &&
  new Set(nodes.map(cpusOf)).size > 1 &&
  area.width >= 300 &&
  shortHost(node.metadata.name).length <= 8;

const SIZE_WIDTH = 100;

function addSize(sheet: Sheet, placement: Placement, node: Node, area: Rect): void {
  if (!showsSize(placement, node, area)) return;
  const at = point(right(area) - 12, bottom(area) - BAR_HEIGHT / 2);
  sheet.add(
    `size/${node.metadata.name}`,
    text(at, amountText('cpu', cpusOf(node)), { width: SIZE_WIDTH, align: 'end', colour: ON_NODE_BAR, isName: true }),
  );
}

/** The longest bar wins. */
function addPoints(sheet: Sheet, placement: Placement, name: string, verdict: Verdict, area: Rect): void {
  const { points = 0, reasons, is } = verdict;
  const contest = contestOf(placement);
  // A plugin gives up to 100 points, times its weight.
  const most = 100 * Math.ceil(Math.max(1, ...(contest?.points.values() ?? [])) / 100);
  const words = sheet.isNarrow
    ? String(points)
    : contest?.merit === 'room'
      ? TEXT.roomScore(points, most)
      : TEXT.score(points);
  const drawing = [
    bar(area, points / most, mix(BRAND, is === 'chosen' ? 50 : 25, SURFACE)),
    text(point(area.x + 10, centre(area).y), words, { width: area.width - 14, align: 'start', isBold: true }),
  ];
  sheet.add(`points/${name}`, drawing, { label: reasons, tooltip: reasons });
}

function addDoor(sheet: Sheet, name: string, { is }: Verdict, from: Point, to: Point): void {
  const paint = is === 'chosen' ? { stroke: GOOD, strokeWidth: 8 } : { stroke: OUTLINE };
  sheet.lines(`way/${name}`, line(curve(from, to, 'down'), { ...paint, radius: 0 }));
  if (is !== 'unknown') sheet.add(`door/${name}`, (is === 'refused' ? cross : tick)(shifted(to, 0, 2), 19));
}

function addBarrier(sheet: Sheet, name: string, { key, effect }: Taint, area: Rect, isOpen: boolean): void {
  const isRoomy = area.width > 270;
  const short = key.slice(key.lastIndexOf('/') + 1);
  const meaning = isRoomy ? TEXT.barrier(effect) : TEXT.barrierShort(effect);
  const term = isOpen ? TEXT.tolerated : effect === 'NoExecute' ? effect : `Taint ${short}`;
  sheet.add(
    `taint/${name}`,
    [
      box(area, { radius: 10, stroke: WARN, fill: WARN_SURFACE, strokeWidth: 3.5 }),
      isOpen && isRoomy && badge(point(area.x + 30, centre(area).y), GLYPHS.keyRound, GOOD, 20),
      text(shifted(centre(area), 0, -12), meaning, { width: area.width - 10, size: BODY, colour: WARN, isBold: true }),
      text(shifted(centre(area), 0, 14), term, { width: area.width - 10, colour: isOpen ? GOOD : INK, isName: true }),
    ],
    { label: `${TEXT.barrier(effect)}: Taint ${key}:${effect}`, tooltip: `${key}:${effect}` },
  );
}

/** The label that the rule reads. It is dark where it is the one that the selector asks for. */
function addLabel(sheet: Sheet, { rule }: Placement, node: Node, at: Point, width: number): boolean {
  if (rule.key === undefined || rule.key === HOSTNAME) return false;
  const { name, labels } = node.metadata;
  const value = labels?.[rule.key];
  const key = rule.key.slice(rule.key.lastIndexOf('/') + 1);
  if (value === undefined) {
    sheet.add(`label/${name}`, text(at, TEXT.noLabel(key), { width, colour: SOFT, isName: true }));
    return true;
  }
  const wanted = rule.is === 'selector' ? rule.value : undefined;
  const options = { width, tone: value === wanted ? 'code' : 'plain', isMono: true, isName: true } as const;
  const chip = pill(at, `${key}=${value}`, { ...options, colour: value === wanted ? INVERSE : INK });
  sheet.add(`label/${name}`, chip);
  return true;
}

function addPods(
  sheet: Sheet,
  { app, pod: newest, stage }: Placement,
  node: string,
  taint: Taint | undefined,
  area: Rect,
) {
  const pods = app.pods.filter(
    (pod) => pod.spec.nodeName === node && takesRoom(pod) && (pod !== newest || stage === 'done'),
  );
  const isEvicting = taint?.effect === 'NoExecute';
  const lately = sheet.state.now - GONE_MS;
  const gone = livesOf(sheet, app).findLast((life) => life.node === node && (life.deletedAt ?? lately) > lately);
  // A pod that was only replaced goes before its successor gets a node.
  const isRecent = isEvicting || newest === undefined || stage === 'new' || stage === 'filter';
  const isLeaving = pods.every(({ metadata }) => metadata.deletionTimestamp);
  const former = isLeaving && isRecent && (isEvicting || isJustNow(sheet, gone?.deletedAt, 3)) ? gone : undefined;
  const caption = former
    ? isEvicting
      ? TEXT.evicted
      : TEXT.deleted
    : taint?.effect === 'NoSchedule' && pods.some((pod) => pod !== newest) && TEXT.stays;
  const below = caption && area.height >= 76 ? 28 : 0;
  // The pods of other apps show why a node has less room.
  const others = (podsBy(sheet.state, 'node').get(node) ?? []).filter(
    (pod) => takesRoom(pod) && !isSystemKey(keyIn(pod)) && sheet.apps.ofPod(pod) !== app,
  );
  const all = [...pods, ...(caption ? [] : others)];
  const cells = grid(area, former ? 1 : all.length, { largest: 76, smallest: 40, gap: 8, below });
  if (caption && below > 0) {
    const style = { width: area.width + 12, colour: former && isEvicting ? BAD : SOFT, isBold: true };
    const y = Math.max(...cells.places.map((one) => one.y), cells.more?.at.y ?? 0) + cells.size / 2 + 16;
    sheet.add(`fate/${node}`, text(point(centre(area).x, y), caption, style));
  }
  if (former) {
    const at = cells.places[0] as Point;
    const drawing = [
      tile(at, cells.size, appTile(app, 'gone')),
      isEvicting && cross(shifted(at, cells.size / 2, 12 - cells.size / 2), 13),
    ];
    sheet.add(`former/${node}`, drawing, { label: caption || undefined });
    return;
  }
  for (const [i, pod] of fewOf(all, cells.places.length, (one) => one === newest).entries()) {
    const at = cells.places[i] as Point;
    addPod(sheet, pod, at, cells.size);
    // The points above were given before this pod came.
    if (pod === newest && app.pods.length > 1 && cells.size > 60 && !caption && !sheet.isNarrow)
      sheet.add('newest', pill(shifted(at, 0, cells.size / 2 + 2), TEXT.newest, { width: 90, tone: 'good' }), {
        layer: 'control',
      });
  }
  addMore(sheet, `more/${node}`, cells);
}
