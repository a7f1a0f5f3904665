/** Outside the pod: the claim, and the volume that it reserves. */
import { keyOfObject } from '../../apps.ts';
import { BAD, INK, SOFT, SURFACE, WARN } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect } from '../../geometry.ts';
import { doing, patch } from '../kit/acts.ts';
import { TRAY, WARN_SURFACE } from '../kit/colours.ts';
import { toggle } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, glyph, line } from '../kit/marks.ts';
import { nodeBar, workersOf } from '../kit/nodes.ts';
import { card } from '../kit/opened-pod.ts';
import { cross, cylinder } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, text } from '../kit/type.ts';
import { files } from './files.ts';
import { type Claimed, claimKey, isFresh, isTiedDown, type Places } from './places.ts';
import { TEXT } from './text.ts';

export const claimArea = (sheet: Sheet): Rect => sheet.by(rect(600, 418, 354, 68), rect(4, 400, 216, 108));

/** An earlier claim of this name has been deleted, and nothing has been written since. */
const isSecond = (claimed: Claimed): boolean =>
  isFresh(claimed) || (claimed.kept !== undefined && !claimed.files?.length);

export function addClaimed(sheet: Sheet, places: Places, claimed: Claimed): void {
  const { volume, kept } = claimed;
  // Where there is only one node, it does not matter that the volume is tied to it.
  const node = workersOf(sheet).length > 1 || isTiedDown(places) ? claimed.node : undefined;
  const area = sheet.by(rect(684, 76, 270, node ? 272 : 312), rect(244, 394, 232, 216));
  const bar = rect(area.x, bottom(area) + 6, area.width, 40);
  const claim = claimArea(sheet);
  const { x } = centre(area);
  const width = area.width - 14;
  addClaim(sheet, claimed, claim);
  const way = sheet.by([point(x, claim.y), point(x, bottom(area))], [point(220, 454), point(area.x, 454)]);
  sheet.lines('binding', line(way, volume ? { stroke: INK, strokeWidth: 5 } : { stroke: SOFT, isDashed: true }));
  const hasOutlived = isFresh(places.own);
  const isNew = volume !== undefined && isSecond(claimed);
  const isDoomed = claimed.claim?.metadata.deletionTimestamp && volume?.spec.persistentVolumeReclaimPolicy === 'Delete';
  const fate = !volume ? TEXT.noVolume : isDoomed ? TEXT.doomed : isFresh(claimed) ? TEXT.oldDeleted : TEXT.outlives;
  const middle = point(x, area.y + sheet.by(node ? 168 : 184, 140));
  sheet.add(
    volume ? keyOfObject(volume) : 'volume',
    [
      cylinder(
        area,
        volume ? { fill: TRAY, stroke: INK, strokeWidth: 3 } : { fill: SURFACE, stroke: SOFT, isDashed: true },
      ),
      text(point(x, area.y + 22), isNew ? TEXT.newDisk : TEXT.disk, {
        width: width - 50,
        size: BODY,
        isBold: true,
        colour: isNew ? WARN : INK,
      }),
      text(point(x, area.y + sheet.by(72, 62)), 'PersistentVolume', { width, colour: SOFT }),
      text(point(x, area.y + sheet.by(100, 87)), fate, { width, isBold: true, colour: isDoomed ? WARN : INK }),
      files(middle, claimed, {
        size: sheet.by(84, 56),
        width,
        hasOutlived,
        loss: sheet.by(TEXT.lostWith.claim, TEXT.lost),
      }),
    ],
    { area, label: `${TEXT.disk}, PersistentVolume`, selects: volume && { type: 'object', key: keyOfObject(volume) } },
  );
  if (node)
    sheet.add('node', [
      nodeBar(sheet, node.metadata.name, bar, 30),
      isTiedDown(places) && cross(point(bar.x + bar.width - 20, bar.y + 20), 15),
    ]);
  if (kept) {
    const old = sheet.by(rect(554, 168, 120, 180), rect(4, 514, 216, 96));
    const at = centre(old);
    sheet.add(
      keyOfObject(kept.volume),
      [
        cylinder(old, { fill: TRAY, stroke: INK }),
        (kept.files?.length ?? 0) > 0 &&
          glyph(sheet.by(point(at.x, at.y - 12), point(34, at.y + 14)), GLYPHS.fileText, sheet.by(48, 36), INK),
        text(sheet.by(point(at.x, at.y + 44), point(134, at.y + 12)), TEXT.kept, {
          width: sheet.by(110, 160),
          lines: sheet.by(2, 1),
          isBold: true,
        }),
      ],
      { area: old, label: TEXT.kept, selects: { type: 'object', key: keyOfObject(kept.volume) } },
    );
  }
  const isKept = volume?.spec.persistentVolumeReclaimPolicy === 'Retain';
  if (volume && sheet.canAct && (isKept || claimed.claim?.metadata.deletionTimestamp)) {
    const act = patch(keyOfObject(volume), { spec: { persistentVolumeReclaimPolicy: isKept ? 'Delete' : 'Retain' } });
    toggle(
      sheet,
      'retain',
      sheet.by(point(600, 515), point(4, 636)),
      isKept,
      TEXT.retain,
      doing(act),
      sheet.by(356, 236),
    );
  }
}

function addClaim(sheet: Sheet, claimed: Claimed, area: Rect): void {
  const { claim, volume, name } = claimed;
  const is =
    claim === undefined ? 'missing' : claim.metadata.deletionTimestamp ? 'inUse' : volume ? 'bound' : 'pending';
  const colour = { missing: BAD, inUse: WARN, bound: SOFT, pending: WARN }[is];
  const { x } = centre(area);
  const isNew = claim !== undefined && isSecond(claimed);
  const [key, width] = [claimKey(claimed), area.width - 12];
  sheet.add(
    key ?? 'claim',
    [
      colour === WARN ? box(area, { radius: 16, fill: WARN_SURFACE, stroke: WARN }) : card(area, claim !== undefined),
      text(point(x, area.y + 21), isNew ? TEXT.newClaim : TEXT.claim, {
        width,
        size: BODY,
        isBold: true,
        colour: isNew ? WARN : INK,
      }),
      text(point(x, area.y + sheet.by(47, 68)), TEXT.claims[is], {
        width,
        lines: sheet.by(1, 3),
        colour,
        isBold: is !== 'bound',
      }),
    ],
    { label: `PersistentVolumeClaim ${name}: ${TEXT.claims[is]}`, selects: key ? { type: 'object', key } : undefined },
  );
}
