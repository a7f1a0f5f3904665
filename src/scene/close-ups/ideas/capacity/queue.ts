/** In a figure nobody drags a request. The pods that wait stand above the nodes instead, and glide into them. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { requestsOf } from '../../../../model/pods/resource-requests.ts';
import { byAge } from '../../../kit/apps.ts';
import { OUTLINE, SOFT, SYSTEM_COLOUR } from '../../../kit/colours.ts';
import { centre, inset, point, rect, right } from '../../../kit/geometry.ts';
import { amountIn } from '../../../kit/sheet/amounts.ts';
import { faded } from '../../../kit/sheet/colours.ts';
import { boundsOf, box } from '../../../kit/sheet/marks.ts';
import { isWaiting } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import type { Room } from './room.ts';
import { addBlock, LEFT, lengthIn } from './rows.ts';
import { TEXT } from './text.ts';

const LEAST_WIDTH = 24;

export function addQueue(sheet: Sheet, room: Room): void {
  const length = lengthIn(sheet, room);
  const tray = rect(LEFT - 6, 38, sheet.width - 12, sheet.by(84, 108));
  const lane = inset(tray, 6, 9);
  const rank = ({ spec }: Pod): number => spec.priority ?? 0;
  const pods = sheet.apps.all
    .flatMap((app) => (app.isSystem ? [] : app.pods.filter(isWaiting)))
    .sort((one, other) => rank(other) - rank(one) || byAge(one, other));
  sheet.backdrop('queue', [
    text(point(LEFT, 18), TEXT.queue, { width: 270, align: 'start', isBold: true }),
    room.allNodes > room.nodes.length &&
      text(point(right(lane), 18), TEXT.shown(room.nodes.length, room.allNodes), {
        width: 180,
        align: 'end',
        colour: SOFT,
      }),
    box(tray, { radius: 18, stroke: OUTLINE, strokeWidth: 2, isDashed: true }),
    pods.length === 0 && text(centre(tray), TEXT.emptyQueue, { width: lane.width, colour: SOFT }),
  ]);
  const hasSystem = room.nodes.some(({ tenants }) =>
    tenants.some(({ app, reserved }) => app?.isSystem && reserved > 0),
  );
  const isShared = room.allNodes > room.nodes.length;
  if (hasSystem && !sheet.focus.staging?.hides?.(TEXT.systemPods) && !(isShared && sheet.isNarrow)) {
    const words = text(point(right(lane) - (isShared ? 200 : 0), 18), TEXT.systemPods, {
      width: 170,
      align: 'end',
      colour: SOFT,
    });
    const swatch = rect(boundsOf(words).x - 24, 5, 13, 26);
    sheet.add('legend', [box(swatch, { radius: 6, fill: faded(SYSTEM_COLOUR, 60), stroke: OUTLINE }), words]);
  }
  const end = right(lane) - 50;
  let { x } = lane;
  for (const [i, pod] of pods.entries()) {
    const reserved = amountIn(requestsOf(pod), room.resource);
    const width = Math.min(end - lane.x, Math.max(LEAST_WIDTH, length(reserved)));
    if (x + width > (i === pods.length - 1 ? right(lane) : end)) {
      sheet.add('queue/more', text(point(x + 26, centre(lane).y), `+${pods.length - i}`, { width: 50, isBold: true }));
      return;
    }
    addBlock(sheet, room, { pod, app: sheet.apps.ofPod(pod), reserved, used: 0 }, { ...lane, x, width });
    x += width;
  }
}
