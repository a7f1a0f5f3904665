/** What a node holds: its pods, its images, and what the pods have reserved of it. */

import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { bytes, cpuMillis } from '../../../model/api/quantity.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import { requestedOn } from '../../../model/pods/resource-requests.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { viewOf } from '../../../model/views/components.ts';
import { byAge } from '../../kit/apps.ts';
import { podCells, podRow, SHAPE_GAP } from '../../kit/cards/pods.ts';
import { BAD, INK, OUTLINE, SOFT, WARN, WIRE } from '../../kit/colours.ts';
import { CARD } from '../../kit/drawing/boxes.ts';
import { code, icon, optional, SMALL, text, title } from '../../kit/drawing/row.ts';
import { columns, type Rect } from '../../kit/geometry.ts';
import { cpuText, memoryText, TEXT } from '../../kit/node-text.ts';
import type { Box } from '../../kit/scene.ts';
import type { NodeContext } from './context.ts';
import { bar, type Card, CardWriter, foldOf, HEADING_HEIGHT, note, type Slot } from './sheet.ts';

/** The pods of the node: those of apps first, then the system's, each oldest first. */
export function podsOf({ state, node }: NodeContext): Pod[] {
  const isSystem = (pod: Pod): number => Number(isSystemKey(keyIn(pod)));
  return objectsOf<Pod>(state, state.podsOnNode(node)).sort((a, b) => isSystem(a) - isSystem(b) || byAge(a, b));
}

/** The ways to list pods, from the one that says most. */
const ROWS = [
  { width: 290, pitch: 52, gap: 6 },
  { width: 215, pitch: 48, gap: 4 },
  { width: 215, pitch: 27, gap: 3 },
  { width: 140, pitch: 27, gap: 3 },
  { width: 104, pitch: 22, gap: 2 },
];
const SHAPE = 22;
const CHROME = HEADING_HEIGHT + 14;

/** Every pod has a box: a row with its name while there is room, and otherwise its shape. */
export function podsCard(context: NodeContext, pods: readonly Pod[], slot: Slot, height: number): Card {
  const { node, open, isPowered } = context;
  const sheet = new CardWriter(slot, 8);
  const heading = open === undefined ? TEXT.pods.title : TEXT.pods.others(pods.length);
  sheet.line([title(heading, 13), open === undefined && note(`${pods.length}`)], [], HEADING_HEIGHT, 4);
  if (pods.length === 0 && open === undefined) sheet.line([note(TEXT.pods.none)], [], undefined, 4);
  const across = (width: number): number => Math.max(1, Math.floor(sheet.width / width));
  const lines = (width: number): number => Math.ceil(pods.length / across(width));
  const rows = ROWS.find(({ width, pitch }) => lines(width) * pitch <= height - CHROME);
  const start = sheet.next();
  if (rows === undefined) {
    const room = { ...start, height: lines(SHAPE + 3) * (SHAPE + SHAPE_GAP) };
    sheet.boxes.push(...podCells(context, pods, room, node));
    sheet.take(room.height);
  } else {
    const cells = columns({ ...start, height: rows.pitch - rows.gap }, across(rows.width), 4);
    const boxOf = (pod: Pod, i: number): Box => {
      const cell = cells[i % cells.length] as Rect;
      return podRow(context, pod, { ...cell, y: cell.y + Math.floor(i / cells.length) * rows.pitch });
    };
    sheet.boxes.push(...pods.map(boxOf));
    sheet.take(lines(rows.width) * rows.pitch);
  }
  const paint = { stroke: OUTLINE, isDashed: !isPowered };
  return sheet.finish({ id: `pod-list/${node}`, layer: 'card' }, paint, open === undefined ? height : 0);
}

/** The images and the requests stand side by side, and are equally high. */
export const SUMMARY_HEIGHT = 122;
const IMAGES_SHOWN = 3;

/** As people write it: `nginx:1.27` for `docker.io/library/nginx:1.27`. */
const familiar = (image: string): string => image.replace(/^docker\.io\/(library\/)?/, '');

export function imagesCard({ state, focus, node, details, isPowered }: NodeContext, slot: Slot): Card {
  const sheet = new CardWriter(slot);
  const words = TEXT.images;
  sheet.line([icon('containerd', SOFT, 14), title(words.title, 13), optional(1, note(words.note))], [], HEADING_HEIGHT);
  if (!isPowered) sheet.paragraph(TEXT.unknownWithoutPower);
  const pulls = viewOf(state.component(`kubelet@${node}`), 'kubelet')?.pulls ?? [];
  const coming = pulls
    .filter(({ image }, i) => pulls.findIndex((other) => other.image === image) === i)
    .map(({ image, pulling, doneBytes, totalBytes }) => {
      const fraction = totalBytes > 0 ? doneBytes / totalBytes : 0;
      const says = pulling ? words.pulling(Math.round(100 * fraction)) : words.queued;
      return { name: image, says, end: [pulling && optional(1, bar(48, fraction, WARN)), note(says, INK)] };
    });
  const stored = (details?.images ?? []).map(({ name, sizeBytes }) => {
    const says = memoryText(sizeBytes);
    return { name, says, end: [note(says)] };
  });
  const all = [...coming, ...stored];
  const fold = foldOf(focus, 'images', IMAGES_SHOWN);
  const shown = all.slice(0, fold.shown);
  for (const { name, end } of shown) sheet.line([code(familiar(name), { size: SMALL, isName: false })], end);
  sheet.foldControl(fold, all.length);
  const label = `${words.title}: ${shown.map(({ name, says }) => `${familiar(name)}, ${says}`).join('; ')}`;
  const selects = { type: 'component', address: `containerd@${node}` } as const;
  return sheet.finish({ id: `images/${node}`, layer: 'card', label, selects }, CARD, SUMMARY_HEIGHT);
}

/** The bar is what the pods request of what the node has for them, and the tick is the sum of their limits. */
export function resourcesCard({ state, node }: NodeContext, slot: Slot): Card {
  const sheet = new CardWriter(slot);
  const words = TEXT.resources;
  const machine = state.machine(node);
  const allocatable = state.object<Node>(`Node//${node}`)?.status?.allocatable;
  const requests = requestedOn(node, state);
  const limits = requestedOn(node, state, 'limits');
  const count = allocatable?.pods !== undefined && words.pods(requests.pods, allocatable.pods);
  const kubelet = viewOf(state.component(`kubelet@${node}`), 'kubelet');
  const pressure = kubelet?.memoryPressure ? words.pressure : kubelet?.diskPressure && words.diskPressure;
  const aside = pressure ? note(pressure, BAD) : count && optional(1, note(words.withSystem(count)), note(count));
  sheet.line([title(words.title, 13)], [aside], HEADING_HEIGHT);
  const resources = [
    { name: words.cpu, field: 'cpuMillis', has: cpuMillis(allocatable?.cpu), format: cpuText },
    { name: words.memory, field: 'memoryBytes', has: bytes(allocatable?.memory), format: memoryText },
  ] as const;
  const spoken = resources.map(({ name, field, has, format }) => {
    const whole = has || (machine?.[field] ?? 1);
    const requested = requests[field];
    const limited = limits[field];
    const says = words.requested(format(requested), format(whole));
    const limit = words.limits(format(limited));
    sheet.line([text(name, { size: SMALL, colour: INK, isBold: true }), note(says, SOFT)]);
    const length = sheet.width - LIMITS_WIDTH;
    const tick = limited > 0 ? limited / whole : undefined;
    sheet.line([bar(length, requested / whole, WIRE, tick)], [note(limit, limited > whole ? WARN : SOFT)]);
    return `${name}: ${says}, ${limit}`;
  });
  const label = [words.title, ...spoken].join('. ');
  return sheet.finish({ id: `resources/${node}`, layer: 'card', label }, CARD, SUMMARY_HEIGHT);
}

const LIMITS_WIDTH = 88;
