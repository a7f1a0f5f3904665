/** In a rolling update the new pod starts beside the old one, so for a moment both are shown. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import type { PodLife } from '../../../../model/pictures/past.ts';
import { SOFT } from '../../../kit/colours.ts';
import { centre, point, type Rect } from '../../../kit/geometry.ts';
import { arrow, shifted } from '../../../kit/sheet/marks.ts';
import { appTile, tile, tileOf } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { secretsIn } from '../../../kit/staging.ts';
import { TEXT } from './text.ts';

type Handover = readonly [old: PodLife, fresh: PodLife];

export function handoverIn(sheet: Sheet, lives: readonly PodLife[]): Handover | undefined {
  const { before = 0 } = secretsIn(sheet.focus);
  const fresh = lives.find(({ createdAt = 0 }) => createdAt > before && isJustNow(sheet, createdAt, 2));
  if (fresh?.createdAt === undefined) return undefined;
  const born = fresh.createdAt;
  if (lives.some(({ deletedAt = Infinity }) => deletedAt <= born && isJustNow(sheet, deletedAt, 3))) return undefined;
  const old = lives.find(
    ({ owner, createdAt = 0, deletedAt = Infinity }) => owner !== fresh.owner && createdAt < born && born < deletedAt,
  );
  return old && [old, fresh];
}

export function addHandover(sheet: Sheet, handover: Handover, area: Rect): void {
  const { x, y } = shifted(centre(area), 0, -20);
  const pods = handover.map(({ key }, i) => {
    const pod = sheet.state.object<Pod>(key);
    const at = point(x + (i === 0 ? -110 : 110), y + 14);
    return [
      tile(at, 88, pod ? tileOf(sheet, pod) : appTile(sheet.apps.of(handover[1].key), 'gone')),
      text(shifted(at, 0, 68), i === 0 ? TEXT.oldPod : TEXT.newPod, { width: 200, size: BODY }),
    ];
  });
  sheet.add('handover', [
    text(point(x, y - 72), TEXT.handover, { width: area.width - 24, lines: 2, size: BODY, isBold: true }),
    arrow([point(x - 36, y + 14), point(x + 36, y + 14)], SOFT, 4),
    pods,
  ]);
  sheet.isSlowed = true;
  sheet.say(TEXT.handover);
}
