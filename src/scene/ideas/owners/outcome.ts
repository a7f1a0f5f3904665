/** Beside each workload: what has come back for the pod that was deleted, or why a pod is missing. */
import { shortHost } from '../../../model/short-host.ts';
import { INK, OUTLINE, SOFT } from '../../colours.ts';
import { centre, point, type Rect, rect } from '../../geometry.ts';
import { CONTROLLER, NODE_BAR, ON_NODE_BAR, TRAY, washed } from '../kit/colours.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, arrow, box, glyph, line, shifted } from '../kit/marks.ts';
import { appTile, shortPodName, tile } from '../kit/pods.ts';
import { cylinder } from '../kit/shapes.ts';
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
  const remark = remarkOf(row) ?? (row.hasSpread ? TEXT.joined : row.isUnmoved ? TEXT.unmoved : undefined);
  if (remark !== undefined) {
    sheet.add(
      id,
      text(middle, remark, {
        width: area.width - 16,
        size: BODY,
        lines: 5,
        isBold: true,
        colour: remark === TEXT.unmoved ? SOFT : CONTROLLER,
        isName: true,
      }),
    );
    return;
  }
  const reach = sheet.by(66, 48);
  const [from, to] = [shifted(middle, -reach, -34), shifted(middle, reach, -34)];
  const size = sheet.by(54, 46);
  const hasDisk = places.some(({ claim }) => claim);
  const drop = gone && hasDisk ? 14 : 0;
  const link = [shifted(from, size / 2 + 8, drop), shifted(to, -size / 2 - 8, drop)];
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
  const isReplaced = successor !== undefined;
  const isSamePod = places.some(({ pod }) => pod?.metadata.name === gone.key.split('/').at(-1));
  sheet.add(isSamePod ? `gone/${gone.uid}` : gone.key, tile(from, size, appTile(app, 'gone')), {
    glides: true,
    label: gone.key,
  });
  // What the old pod and the new one have in common is drawn once: the disk between them, or the node around them.
  const disk = shifted(middle, 0, -52);
  if (hasDisk)
    sheet.lines(`disk/${kind}`, [
      line([shifted(disk, -reach), disk], { stroke: OUTLINE, strokeWidth: 4 }),
      isReplaced && line([disk, shifted(disk, reach)], { stroke: INK, strokeWidth: 4 }),
      cylinder(around(disk, sheet.by(44, 34), 36), { fill: washed(app.colour), stroke: INK }),
    ]);
  const node = kind === 'DaemonSet' && isReplaced ? gone.node : undefined;
  if (node !== undefined) {
    const ground = rect(area.x + sheet.by(8, 2), middle.y - 69, area.width - sheet.by(18, 6), 134);
    const bar = { ...ground, y: middle.y + 29, height: 36 };
    const words = sheet.by(`${TEXT.verdicts[kind]}: ${shortHost(node)}`, TEXT.verdicts[kind]);
    sheet.backdrop(`node/${id}`, [
      box(ground, { radius: 12, fill: TRAY }),
      box(bar, { radius: 12, fill: NODE_BAR }),
      text(centre(bar), words, { width: bar.width - 8, size: BODY, colour: ON_NODE_BAR, isBold: true, isName: true }),
    ]);
  }
  const verdict = !isReplaced
    ? TEXT.notReplaced
    : kind === 'StatefulSet' && !hasDisk
      ? TEXT.sameName
      : TEXT.verdicts[kind];
  sheet.add(id, [
    tile(to, size, appTile(app, isReplaced ? 'ready' : 'pending')),
    text(shifted(from, 0, size / 2 + 16), shortPodName(gone.key), { ...name, colour: SOFT }),
    successor && text(shifted(to, 0, size / 2 + 16), shortPodName(successor.key), { ...name, colour: INK }),
    node === undefined &&
      text(point(middle.x, middle.y + sheet.by(46, 48)), verdict, {
        ...{ width: area.width - 8, size: sheet.by(23, 19), lines: sheet.by(1, 2), isBold: true },
        colour: isReplaced ? CONTROLLER : SOFT,
      }),
  ]);
}
