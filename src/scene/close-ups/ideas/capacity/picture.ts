/** The scheduler counts what pods reserve, not what they use. */

import type { Box } from '../../../kit/scene.ts';
import { amountText } from '../../../kit/sheet/amounts.ts';
import { nodeName } from '../../../kit/sheet/nodes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { roomAround } from '../../../kit/staging.ts';
import { addDeleting } from './deleting.ts';
import { EXAMPLES } from './examples.ts';
import { addNewPod } from './new-pod.ts';
import { addQueue } from './queue.ts';
import { isShortOf, overuserOn, type Room, roomOf } from './room.ts';
import { addRow } from './rows.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 2, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const room = roomOf(sheet);
  if (room === undefined) return;
  const isTight = room.nodes.length > (roomAround(sheet.focus).isCompact && room.isRanked && !room.showsUse ? 3 : 2);
  const [top, gap] = sheet.by(isTight ? [132, 8] : [140, 20], [166, 14]) as [number, number];
  const each = Math.min(room.showsUse ? 230 : sheet.by(166, 190), (sheet.height - 4 - top + gap) / room.nodes.length);
  for (const [i, node] of room.nodes.entries()) addRow(sheet, room, node, top + i * each, each - gap);
  if (roomAround(sheet.focus).isCompact) {
    addQueue(sheet, room);
    // A browser lets a pod glide only while it keeps its place in the order of elements.
    const turnOf = ({ id, isFixed }: Box): string => (isFixed ? '' : id);
    sheet.boxes.sort((one, other) => Number(turnOf(one) > turnOf(other)) - Number(turnOf(one) < turnOf(other)));
  } else addNewPod(sheet, room);
  addDeleting(sheet, room);
  sheet.say(leadOf(sheet, room), restOf(room));
}

function leadOf(sheet: Sheet, room: Room): string {
  const { pod, decision, resource, asked, isDragged, nodes } = room;
  const amount = amountText(resource, asked);
  if (isDragged) return TEXT.lead.dragged(amount);
  if (pod === undefined) return TEXT.lead.noPod(room.app.object.metadata.name);
  if (roomAround(sheet.focus).isCompact && pod.spec.nodeName && nodes.every(({ own }) => !own)) return '';
  if (pod.spec.nodeName) return TEXT.lead.placed(amount, nodeName(sheet, pod.spec.nodeName));
  if (decision?.message === undefined) return TEXT.lead.waiting;
  return nodes.every(({ name }) => isShortOf(room, name, resource)) ? TEXT.lead.tooLarge(amount) : TEXT.lead.refused;
}

function restOf({ decision, nodes, asked }: Room): string {
  if (decision?.preemption) return TEXT.rest.preemption;
  const [over] = nodes.flatMap((node) => overuserOn(node) ?? []);
  if (asked === 0 || over?.reserved === 0) return TEXT.rest.unreserved;
  return over ? TEXT.rest.over : TEXT.rest.usual;
}
