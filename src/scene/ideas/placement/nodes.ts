/** Each node with its taint as a barrier, its label, the app's pods, and the scheduler's verdict at its door. */

import type { Node, Pod, Taint } from '../../../model/api/generated/types.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { requestsOf } from '../../../model/resource-requests.ts';
import { BAD, GOOD, INK, INVERSE, OUTLINE, SOFT, SURFACE, WARN } from '../../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../geometry.ts';
import { doing, patch } from '../kit/acts.ts';
import { amountIn, amountText, parseAmount } from '../kit/amounts.ts';
import { WARN_SURFACE } from '../kit/colours.ts';
import { note } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { boundsOf, box, curve, line, shifted } from '../kit/marks.ts';
import { addNode, BAR_HEIGHT } from '../kit/nodes.ts';
import { addMore, addPod, appTile, fewOf, grid, tile } from '../kit/pods.ts';
import { takesRoom } from '../kit/scheduling.ts';
import { badge, cross, pill, tick } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { livesOf } from '../kit/subjects.ts';
import { BODY, captioned, text } from '../kit/type.ts';
import { HOSTNAME, type Placement, taintOf, type Verdict, verdictOn } from './rules.ts';
import { TEXT } from './text.ts';

const BARRIER = 62;
/** For so long a pod that was deleted or evicted is still drawn. */
const GONE_MS = 60_000;

export function addPlace(sheet: Sheet, placement: Placement, node: Node, area: Rect, from: Point): void {
  const { name } = node.metadata;
  const verdict = verdictOn(placement, node);
  const taint = taintOf(node);
  addNode(sheet, name, area, verdict.is === 'chosen' ? { outline: GOOD } : {});
  addDoor(sheet, name, verdict, from, point(centre(area).x, area.y - 18));
  const colour = verdict.is === 'refused' ? BAD : GOOD;
  const style = { width: area.width - 14, lines: sheet.by(2, 3), size: sheet.by(BODY + 2, BODY), colour, isBold: true };
  const wordsHeight = sheet.by(60, 80);
  const middle = point(centre(area).x, area.y + 6 + wordsHeight / 2);
  const words =
    verdict.why === undefined
      ? text(middle, verdict.words, style)
      : captioned(shifted(middle, 0, sheet.by(0, -10)), verdict.words, verdict.why, {
          ...style,
          lines: sheet.by(1, 2),
        });
  sheet.add(`verdict/${name}`, words, { tooltip: verdict.reasons });
  let [top, low] = [area.y + wordsHeight + 8, bottom(area) - BAR_HEIGHT - 6];
  if (taint) {
    // A pod that was placed before the taint was set has not passed it.
    const mayPass = placement.pod?.spec.tolerations?.some(({ key = taint.key }) => key === taint.key) === true;
    const isOpen = mayPass && (verdict.is === 'chosen' || verdict.is === 'allowed');
    addBarrier(sheet, name, taint, rect(area.x + 6, top, area.width - 12, BARRIER), isOpen);
    top += BARRIER + 6;
  }
  const hasRoom = addRoom(sheet, placement, node, rect(area.x + 16, top, area.width - 32, 30));
  if (hasRoom) top += 36;
  if (addLabel(sheet, placement, node, point(centre(area).x, low - 20), area.width - 8)) low -= hasRoom ? 54 : 44;
  addPods(sheet, placement, name, taint, rect(area.x + 8, top, area.width - 16, low - top));
}

const cpusOf = ({ status }: Node): number => parseAmount('cpu', status?.allocatable?.cpu);

/** Where the nodes differ in size, each shows its CPUs as a bar, with the reserved part dark. */
function addRoom(sheet: Sheet, { nodes }: Placement, node: Node, area: Rect): boolean {
  if (nodes.some(taintOf) || new Set(nodes.map(cpusOf)).size < 2) return false;
  const { name } = node.metadata;
  const pods = objectsOf<Pod>(sheet.state, sheet.state.podsOnNode(name)).filter(takesRoom);
  const reserved = Math.min(
    cpusOf(node),
    pods.reduce((sum, pod) => sum + amountIn(requestsOf(pod), 'cpu'), 0),
  );
  const bar = (cpus: number): Rect =>
    rect(area.x, area.y + 22, (area.width * cpus) / Math.max(...nodes.map(cpusOf)), 10);
  const free = amountText('cpu', cpusOf(node) - reserved);
  sheet.add(
    `size/${name}`,
    [
      text(shifted(area, 0, 8), sheet.isNarrow ? free : TEXT.free(free), {
        width: area.width,
        align: 'start',
        isName: true,
      }),
      box(bar(cpusOf(node)), { radius: 3, fill: SURFACE, stroke: SOFT, strokeWidth: 1.5 }),
      box(bar(reserved), { radius: 3, fill: SOFT, isSmooth: true }),
    ],
    { label: TEXT.free(free) },
  );
  return true;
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

/** The label that the rule reads. It is dark where it is the one that the selector asks for, and a click changes it. */
function addLabel(sheet: Sheet, { rule, nodes, app }: Placement, node: Node, at: Point, width: number): boolean {
  if (rule.key === undefined || rule.key === HOSTNAME) return false;
  const { name, labels } = node.metadata;
  const [value, key] = [labels?.[rule.key], rule.key.slice(rule.key.lastIndexOf('/') + 1)];
  if (value === undefined) {
    sheet.add(`label/${name}`, text(at, TEXT.noLabel(key), { width, colour: SOFT, isName: true }));
    return true;
  }
  const wanted = rule.is === 'selector' ? rule.value : undefined;
  const options = { width, tone: value === wanted ? 'code' : 'plain', isMono: true, isName: true } as const;
  const chip = pill(at, `${key}=${value}`, { ...options, colour: value === wanted ? INVERSE : INK });
  const area = boundsOf(chip);
  const differs = wanted !== undefined && value !== wanted;
  const drawing = [chip, differs && badge(point(right(area) - 4, area.y - 2), GLYPHS.notEqual, BAD, 11)];
  const next = [wanted, ...nodes.map(({ metadata }) => metadata.labels?.[rule.key])].find(
    (one) => one && one !== value,
  );
  if (wanted === undefined || next === undefined || rule.key.includes('.io/') || !sheet.canAct) {
    sheet.add(`label/${name}`, drawing);
    return true;
  }
  const command = `kubectl label node ${name} --overwrite ${rule.key}=${next}`;
  const act = patch(`Node//${name}`, { metadata: { labels: { [rule.key]: next } } }, 'merge', command);
  const label = TEXT.relabel(name, `${key}=${next}`);
  sheet.add(`label/${name}`, drawing, { label, tooltip: label, action: doing(act, 'relabel') });
  const isEmpty = !app.pods.some(({ spec }) => spec.nodeName === name);
  if (node === nodes[1] && differs && isEmpty && !nodes.some(taintOf) && !sheet.isNarrow && next.length < 8)
    note(sheet, 'relabel', point(at.x, area.y - 2), TEXT.tryRelabel(next), { side: 'above', width, lines: 2 });
  return true;
}

function addPods(
  sheet: Sheet,
  { app, pod: newest, rule }: Placement,
  node: string,
  taint: Taint | undefined,
  area: Rect,
) {
  const pods = app.pods.filter((pod) => pod.spec.nodeName === node && takesRoom(pod));
  const isEvicting = taint?.effect === 'NoExecute';
  const lately = sheet.state.now - GONE_MS;
  const gone = livesOf(sheet, app).findLast((life) => life.node === node && (life.deletedAt ?? lately) > lately);
  const former = pods.every(({ metadata }) => metadata.deletionTimestamp) ? gone : undefined;
  const isOutruled =
    rule.is === 'selector' &&
    rule.value !== undefined &&
    sheet.state.object(`Node//${node}`)?.metadata.labels?.[rule.key] !== rule.value;
  const caption = former
    ? isEvicting
      ? TEXT.evicted
      : isOutruled && area.width > 280
        ? TEXT.neverMoves
        : TEXT.deleted
    : taint?.effect === 'NoSchedule' && pods.some((pod) => pod !== newest) && TEXT.stays;
  const below = caption && area.height >= 76 ? 28 : 0;
  const cells = grid(area, former ? 1 : pods.length, { largest: 76, smallest: 40, gap: 8, below });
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
  for (const [i, pod] of fewOf(pods, cells.places.length, (one) => one === newest).entries())
    addPod(sheet, pod, cells.places[i] as Point, cells.size);
  addMore(sheet, `more/${node}`, cells);
}
