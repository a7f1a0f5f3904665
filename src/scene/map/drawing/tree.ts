/** Below a workload's record: its ReplicaSets or Jobs and its pods, each with its state at the right. */

import { ACTING_SURFACE, BRAND, FAINT, INK, inkOf, OUTLINE, SOFT } from '../../kit/colours.ts';
import { bottom, centre, inset, point, type Rect, right } from '../../kit/geometry.ts';
import { RADIUS, SPACE, TYPE } from '../../kit/scales.ts';
import type { Colour } from '../../kit/scene.ts';
import { around, boundsOf, box, type Drawing, line } from '../../kit/sheet/marks.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { shortNodeName } from '../contents/node-names.ts';
import type { Owner } from '../contents/owners.ts';
import type { ShownPod } from '../contents/pod-looks.ts';
import { formsOfReason } from '../contents/reasons.ts';
import { podCounts, podStatusOf } from '../contents/records.ts';
import { type Branch, hasOwnLine, isCalm } from '../contents/tree.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { GAP, type Placed, TABLE_LINE, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';
import { inNodeOrder, ownerOptions, podOptions } from './pod-records.ts';
import { addRecords, noteRecord, SIGN, signOf, toneOf } from './records.ts';
import { hueIn } from './shapes.ts';
import { leftOf, type MapDrawing, noteText, rightOf } from './shared.ts';

const INDENT = px(20);
const STEM = px(5);
const SWATCH = px(12);
const AFTER_SWATCH = px(20);
const APART = px(SPACE[3]);

/** The ground of a line that Kubernetes is writing, or in another colour of one that is wrong. */
export const highlight = (area: Rect, fill: Colour = ACTING_SURFACE): Drawing =>
  box(inset(area, -px(SPACE[2]), 0), { radius: px(RADIUS.m), fill });

/** A Service and a workload stand out a little from what they own, where they have the room. */
export const sizeOfTitle = (kind: string, name: string, room: number): number =>
  widthOf(`${kind} ${name} `, true, px(TYPE.m)) <= room ? px(TYPE.m) : SMALL;

const indented = (area: Rect, by = INDENT): Rect => ({ ...area, x: area.x + by, width: area.width - by });

/** From below the first letter of one line to the start of another. */
function twig(from: Rect, to: Rect): Drawing {
  const { y } = centre(to);
  const x = from.x + STEM;
  const points = [point(x, centre(from).y + px(12)), point(x, y), point(to.x - px(6), y)];
  return line(points, { stroke: OUTLINE, strokeWidth: px(1.5), radius: px(5) });
}

const swatch = (area: Rect, colour: Colour, isFilled: boolean): Drawing =>
  box(around(point(area.x + SWATCH / 2, centre(area).y), SWATCH), {
    radius: px(3.5),
    strokeWidth: px(1),
    ...(isFilled ? { fill: colour, stroke: inkOf(colour) } : { stroke: inkOf(colour) }),
  });

export function addTree(map: MapDrawing, row: PlacedRow, title: Rect, branches: readonly Placed<Branch>[]): void {
  const twigs: Drawing[] = [];
  for (const branch of branches) {
    const own = indented(branch.area);
    const hasLine = hasOwnLine(branch);
    if (hasLine) addBranchLine(map, row, branch, own, branches.length > 1);
    if (hasLine && branch.area.x === title.x) twigs.push(twig(title, own));
    const first = branch.owner ? indented(own) : own;
    const pods = inNodeOrder(map, branch.listed);
    const hostOf = hostNames(map, pods, first.width);
    for (const [i, pod] of pods.entries()) {
      const area = { ...first, y: (hasLine ? bottom(own) : own.y) + i * TABLE_LINE };
      twigs.push(twig(branch.owner ? own : title, area));
      addPodLine(map, row, pod, area, hostOf(pod));
    }
  }
  map.sheet.add(`owner/${row.id}`, twigs, { layer: 'card', glides: true });
}

/** An owner, or the word "Pods", with the count of the pods that have no line. */
function addBranchLine(map: MapDrawing, row: PlacedRow, branch: Branch, area: Rect, hasSiblings: boolean): void {
  const { sheet, contents } = map;
  const { owner, counted } = branch;
  const least = owner ? widthOf(owner.names[2], true) + (owner.tag ? AFTER_SWATCH : 0) : widthOf(TEXT.row.pods);
  const room = indented(area, Math.min(least, area.width / 2) + GAP);
  const id = hasSiblings && owner ? `${row.id}/${owner.id}` : row.id;
  const options = {
    stepsBack: row.stepsBack,
    align: 'end',
    isPlain: true,
    optionsOf: podOptions(map, row, counted),
  } as const;
  const taken = counted.length > 0 ? addRecords(map, podCounts(id, counted), room, options) + GAP : 0;
  const own = { ...area, width: area.width - taken };
  if (owner === undefined) {
    sheet.add(
      `pods-of/${row.id}`,
      text(leftOf(own), TEXT.row.pods, { width: own.width, align: 'start', colour: SOFT }),
    );
    return;
  }
  const name = ownerName(row, owner, own);
  const wish = hasSiblings && counted.length === 0 ? wishOf(map, owner) : undefined;
  const isWritten = contents.roles.writes && owner.keys.some((key) => contents.roles.isSubject(key));
  const rest = right(own) - right(boundsOf(name)) - APART;
  const status = wish && noteText(rightOf(own), { words: wish, colour: isWritten ? BRAND : SOFT }, rest, 'end');
  const whole = status ? own : { ...own, width: boundsOf(name).width };
  noteRecord(map, owner.keys, whole);
  sheet.add(owner.id, [isWritten && highlight(whole), name, status || undefined], {
    area: inset(whole, -px(SPACE[1]), 0),
    glides: true,
    ...ownerOptions(map, row, owner),
  });
}

function wishOf({ sheet: { state } }: MapDrawing, { keys: [key = ''] }: Owner): string | undefined {
  const object = state.object(key);
  const replicas = object && summaryOf(state, object)?.replicas;
  if (replicas === undefined) return undefined;
  return replicas === 0 ? TEXT.row.scaledToZero : TEXT.row.wantsShort(replicas);
}

/** Beside another one, a ReplicaSet has its version, and the colour of that version's pods. */
function ownerName(row: PlacedRow, { names, tag, colour, pods }: Owner, area: Rect): Drawing {
  const room = tag === undefined ? area : indented(area, AFTER_SWATCH);
  const name = names.find((one) => widthOf(one, true) + 2 <= room.width) ?? names[2];
  const quiet = row.stepsBack ? FAINT : SOFT;
  const style = { width: room.width, size: SMALL, align: 'start', isName: true } as const;
  if (tag === undefined) return text(leftOf(room), name, { ...style, colour: quiet });
  const version = name.endsWith(tag) ? tag : name;
  const kind = name.slice(0, -version.length).trim();
  return [
    swatch(area, hueIn(row, colour), pods.length > 0),
    named(leftOf(room), kind, version, { ...style, colour: pods.length > 0 ? INK : SOFT, kindColour: quiet }),
  ];
}

const nameOf = ({ key }: ShownPod): string => shortPodName(key).replace('…', '');

/** What a pod says at the right, from the longest to the shortest. One that is ready has only its tick. */
function wordingsOf(pod: ShownPod): string[] {
  if (pod.eviction) return [pod.eviction.words, pod.eviction.short];
  return isCalm(pod) && pod.tile.state !== 'done' ? [''] : formsOfReason(podStatusOf(pod).word);
}

/** All lines name their nodes alike: whole, or else short. A line whose state needs the room leaves its node out. */
function hostNames({ sheet }: MapDrawing, pods: readonly ShownPod[], width: number): (pod: ShownPod) => string {
  const fits = (pod: ShownPod, host: string, words = ''): boolean =>
    AFTER_SWATCH + widthOf(`${nameOf(pod)} ${TEXT.pod.on(host)}`) + GAP + widthOf(words, true) + SIGN <= width;
  const areWhole =
    sheet.choice('names') === undefined && pods.every((pod) => fits(pod, pod.node ?? '', wordingsOf(pod)[0]));
  return (pod) => {
    const host = pod.node && (areWhole ? pod.node : shortNodeName(sheet.state, pod.node));
    return host && fits(pod, host, wordingsOf(pod).at(pod.eviction ? -1 : 0)) ? TEXT.pod.on(host) : '';
  };
}

function addPodLine(map: MapDrawing, row: PlacedRow, pod: ShownPod, area: Rect, onHost: string): void {
  const { sheet } = map;
  const { key, tile } = pod;
  const { word, ...status } = podStatusOf(pod);
  const record = { id: `record/${key}`, words: word, keys: [key], ...status };
  const { ink, accent, isWritten, isQuiet } = toneOf(map, record, row.stepsBack);
  const room = indented(area, AFTER_SWATCH);
  const wordings = wordingsOf(pod);
  const least = Math.min(widthOf(wordings.at(-1) ?? '', true), 0.7 * room.width);
  const style = { align: 'start', isName: true } as const;
  const name = text(leftOf(room), nameOf(pod), {
    ...style,
    width: room.width - SIGN - GAP - least,
    colour: isQuiet ? SOFT : INK,
  });
  const hostX = room.x + boundsOf(name).width + widthOf(' ');
  const end = right(room) - SIGN;
  // A countdown needs its noun more than the name of a node whose trouble the map shows anyway.
  const forNoun = pod.eviction ? end - hostX - GAP - widthOf(wordings[0] ?? '', true) : Infinity;
  const host = forNoun >= 0 && forNoun < widthOf(onHost) ? '' : onHost;
  const left = end - hostX - widthOf(host) - GAP;
  const isBold = status.state !== 'leaving';
  const words = wordings.find((one) => widthOf(one, isBold) <= left) ?? wordings.at(-1) ?? '';
  const { y } = centre(area);
  const drawing = [
    isWritten && highlight(area),
    swatch(area, hueIn(row, tile.colour), status.state === 'good'),
    name,
    text(point(hostX, y), host, { ...style, width: widthOf(host), colour: isQuiet ? FAINT : SOFT }),
    text(point(end, y), words, { width: left, align: 'end', isBold, isName: true, colour: ink }),
    signOf(record, point(right(area) - px(7), y), accent),
  ];
  noteRecord(map, [key], area);
  sheet.add(record.id, drawing, { area, glides: true, ...podOptions(map, row, [pod])(record) });
}
