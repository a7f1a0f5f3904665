import { BRAND, INK, SOFT } from '../../../kit/colours.ts';
import { centre, point, type Rect, right } from '../../../kit/geometry.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, arrow, box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { appTile, shortPodName, tile } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TITLE, text } from '../../../kit/sheet/type.ts';
import { type Row, tileId } from './rows.ts';
import { TEXT } from './text.ts';

/** Why one of its places has no pod. */
export function remarkOf({ waiting, places, gone }: Row): string | undefined {
  const exclusion = places.find((one) => one.exclusion)?.exclusion;
  return waiting ? TEXT.waits(...waiting) : exclusion && !gone ? TEXT.excluded[exclusion] : undefined;
}

/** The successor's claim is no older than the successor, so the pod before it had another. */
function hasNewDisk({ state }: Sheet, { places, successor }: Row): boolean {
  const { pod, claim = '' } = places.find((one) => one.pod?.metadata.uid === successor?.uid) ?? {};
  const [podAt = '', claimAt = ''] = [pod, state.object(claim)].map((one) => one?.metadata.creationTimestamp);
  return Date.parse(podAt) - Date.parse(claimAt) <= 1_000;
}

export function addOutcome(sheet: Sheet, row: Row, area: Rect): void {
  const { kind, app, gone, successor, places } = row;
  const style = { size: TITLE, isBold: true, colour: BRAND, lines: 2 };
  const remark = remarkOf(row) ?? (row.hasSpread ? TEXT.joined : undefined);
  if (remark !== undefined) {
    sheet.add(
      'outcome',
      text(shifted(centre(area), 0, 20), remark, { ...style, width: area.width - 16, isName: true }),
    );
    return;
  }
  sheet.backdrop('ground', box(area, { radius: 18, fill: TRAY }));
  if (gone === undefined) {
    const middle = shifted(centre(area), 0, sheet.by(0, 24));
    sheet.add('outcome', [
      glyph(shifted(middle, -70), GLYPHS.trash, 42, SOFT),
      arrow([shifted(middle, -34), shifted(middle, 30)], SOFT),
      tile(shifted(middle, 70), 52, { ...appTile(app, 'pending'), glyph: GLYPHS.question }),
    ]);
    return;
  }
  const size = 52;
  const from = shifted(area, sheet.by(90, 60), sheet.by(36, 52));
  const to = shifted(from, sheet.by(150, 104));
  const name = { width: sheet.by(144, 100), isMono: true, isName: true };
  sheet.add(tileId(kind, gone.key, gone.uid), tile(from, size, appTile(app, 'gone')), {
    glides: true,
    label: gone.key,
    area: around(from, size),
  });
  const hasDisk = places.some(({ claim }) => claim);
  const verdict = !successor
    ? TEXT.notReplaced
    : kind === 'StatefulSet' && !hasDisk
      ? TEXT.sameName
      : hasNewDisk(sheet, row)
        ? TEXT.newDisk
        : TEXT.verdicts[kind];
  const left = to.x + sheet.by(90, 56);
  sheet.add('outcome', [
    text(shifted(from, 0, size / 2 + 17), shortPodName(gone.key), { ...name, colour: SOFT }),
    successor && [
      arrow([shifted(from, size / 2 + 8), shifted(to, -size / 2 - 8)], BRAND),
      tile(to, size, appTile(app)),
      text(shifted(to, 0, size / 2 + 17), shortPodName(successor.key), { ...name, colour: INK }),
    ],
    text(point(left, centre(area).y), verdict, {
      ...style,
      width: right(area) - left - 10,
      lines: 3,
      align: 'start',
      colour: successor ? BRAND : SOFT,
    }),
  ]);
}
