/** Beside each workload: what has come back for the pod that was deleted, or why a pod is missing. */
import type { PodLife } from '../../../model/pictures/past.ts';
import { shortHost } from '../../../model/short-host.ts';
import { INK, OUTLINE, SOFT } from '../../colours.ts';
import { centre, point, type Rect } from '../../geometry.ts';
import { CONTROLLER } from '../kit/colours.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { arrow, glyph, shifted } from '../kit/marks.ts';
import { appTile, shortPodName, tile } from '../kit/pods.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, text } from '../kit/type.ts';
import type { Row } from './rows.ts';
import { TEXT } from './text.ts';

/** Why one of its places has no pod. */
export function remarkOf({ waiting, places, gone }: Row): string | undefined {
  const exclusion = places.find((one) => one.exclusion)?.exclusion;
  return waiting ? TEXT.waits(...waiting) : exclusion && !gone ? TEXT.excluded[exclusion] : undefined;
}

export function addOutcome(sheet: Sheet, row: Row, area: Rect): void {
  const { kind, app, gone, successor, places } = row;
  if (app === undefined) return;
  const [middle, id] = [centre(area), `outcome/${kind}`];
  const remark = remarkOf(row) ?? (row.hasSpread ? TEXT.joined : undefined);
  if (remark !== undefined) {
    sheet.add(
      id,
      text(middle, remark, {
        width: area.width - 16,
        size: BODY,
        lines: 5,
        isBold: true,
        colour: CONTROLLER,
        isName: true,
      }),
    );
    return;
  }
  const reach = sheet.by(66, 48);
  const [from, to] = [shifted(middle, -reach, -34), shifted(middle, reach, -34)];
  const size = sheet.by(54, 46);
  const link = [shifted(from, size / 2 + 8), shifted(to, -size / 2 - 8)];
  sheet.lines(`arrow/${kind}`, arrow(link, gone ? CONTROLLER : OUTLINE));
  if (gone === undefined) {
    sheet.add(id, [
      glyph(from, GLYPHS.trash, 40, SOFT),
      tile(to, size, { ...appTile(app, 'pending'), glyph: GLYPHS.question }),
      text(point(middle.x, middle.y + 28), TEXT.question, { width: area.width - 12, colour: SOFT, lines: 2 }),
    ]);
    return;
  }
  const name = { width: 2 * reach - 4, isMono: true, isName: true };
  const nameOf = ({ key, node }: PodLife): string => (kind === 'DaemonSet' ? shortHost(node ?? '') : shortPodName(key));
  const isReplaced = successor !== undefined;
  const isSamePod = places.some(({ pod }) => pod?.metadata.name === gone.key.split('/').at(-1));
  sheet.add(isSamePod ? `gone/${gone.uid}` : gone.key, tile(from, size, appTile(app, 'gone')), {
    glides: true,
    label: gone.key,
  });
  const hasDisk = places.some(({ claim }) => claim);
  const verdict = !isReplaced
    ? TEXT.notReplaced
    : kind === 'StatefulSet' && !hasDisk
      ? TEXT.sameName
      : TEXT.verdicts[kind];
  sheet.add(id, [
    tile(to, size, appTile(app, isReplaced ? 'ready' : 'pending')),
    text(shifted(from, 0, size / 2 + 16), nameOf(gone), { ...name, colour: SOFT }),
    successor && text(shifted(to, 0, size / 2 + 16), nameOf(successor), { ...name, colour: INK }),
    text(point(middle.x, middle.y + sheet.by(46, 48)), verdict, {
      ...{ width: area.width - 8, size: sheet.by(23, 19), lines: sheet.by(1, 2), isBold: true },
      colour: isReplaced ? CONTROLLER : SOFT,
    }),
  ]);
}
