/** The scheduler shows the pods that have no node yet, or else its last decision. */

import { isSystemKey } from '../../../../model/objects/keys.ts';
import { podsBy } from '../../../../model/pods/pod-groups.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { oldestFirst } from '../../../kit/apps.ts';
import type { Context } from '../../../kit/cards/context.ts';
import { paragraph, partBoxes } from '../../../kit/cards/part.ts';
import { podCells } from '../../../kit/cards/pods.ts';
import { BAD, FAINT, INK } from '../../../kit/colours.ts';
import { code, type Items, icon, optional, row, SMALL, text } from '../../../kit/drawing/row.ts';
import { inset, type Rect, right } from '../../../kit/geometry.ts';
import type { Box, Mark } from '../../../kit/scene.ts';
import { foremost, replicasOf } from '../../../kit/status.ts';
import { TEXT } from '../../../kit/text.ts';

export function schedulerBoxes(context: Context, area: Rect): Box[] {
  const { state } = context;
  const waiting = oldestFirst(podsBy(state, 'node').get('') ?? []);
  const says = waiting.length === 0 ? TEXT.scheduler.empty : TEXT.scheduler.queue(waiting.length);
  const note = foremost(replicasOf(state, 'scheduler'))?.running
    ? [optional(3, text(says), ...(waiting.length > 0 ? [text(TEXT.pods(waiting.length))] : []))]
    : stoppedNote(waiting.length);
  return partBoxes(context, area, {
    component: 'scheduler',
    name: TEXT.scheduler.title,
    icon: 'scheduler',
    term: 'scheduler',
    says,
    note,
    content: (room) => lastDecision(context, room),
    boxes: (room) => podCells(context, waiting, inset(room, -4, 0), waiting.length, 'scheduler').boxes,
  });
}

/** A stopped scheduler has no queue. Pods that wait for it take the place where its card says that it is down. */
const stoppedNote = (waiting: number): Items =>
  waiting === 0
    ? []
    : [optional(3, text(TEXT.scheduler.awaited(waiting), { colour: BAD }), text(TEXT.down, { colour: BAD }))];

function lastDecision({ state }: Context, room: Rect): Mark[] {
  const { pod, node, nodes = [] } = viewOf(foremost(replicasOf(state, 'scheduler')), 'scheduler')?.lastDecision ?? {};
  if (pod === undefined || node === undefined || isSystemKey(`Pod/${pod}`) || room.width < 190)
    return paragraph(TEXT.scheduler.does, room);
  const fit = nodes.filter(({ filter }) => filter.ok).length;
  const went = [
    code(pod.slice(pod.indexOf('/') + 1), { size: SMALL, colour: FAINT }),
    icon('arrow', FAINT, 12),
    text(node, { size: SMALL, colour: INK, isName: true }),
  ];
  return [
    ...row(room.x, right(room), room.y + 10, went),
    ...(room.height < 38
      ? []
      : row(room.x, right(room), room.y + 29, [
          optional(1, text(TEXT.scheduler.fit(fit, nodes.length), { size: SMALL })),
        ])),
  ];
}
