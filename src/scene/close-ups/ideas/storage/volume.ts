/** Outside the pod: the claim, and the volume that it reserves. */
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, INK, mix, OUTLINE, SOFT, SURFACE, TRACK, WARN } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Paint } from '../../../kit/scene.ts';
import { doing, patch } from '../../../kit/sheet/acts.ts';
import { MANILA, TRAY, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { toggle } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { type Drawing, glyph, line } from '../../../kit/sheet/marks.ts';
import { nodeBar, workersOf } from '../../../kit/sheet/nodes.ts';
import { cross, cylinder } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { addWriting, files, hasOutlived } from './files.ts';
import { type Claimed, claimKey, isFresh, isTiedDown, type Places } from './places.ts';
import { TEXT } from './text.ts';

export const claimArea = (sheet: Sheet): Rect => sheet.by(rect(566, 282, 166, 118), rect(4, 296, 216, 100));

/** An earlier claim of this name has been deleted, and nothing has been written since. */
const isSecond = (claimed: Claimed): boolean =>
  isFresh(claimed) || (claimed.kept !== undefined && !claimed.files?.length);

export function addClaimed(sheet: Sheet, places: Places, claimed: Claimed): void {
  const { volume, kept } = claimed;
  // Where there is only one node, it does not matter that the volume is tied to it.
  const node = workersOf(sheet).length > 1 || isTiedDown(places) ? claimed.node : undefined;
  const area = sheet.by(rect(752, node ? 56 : 76, 204, node ? 300 : 324), rect(244, 288, 232, 206));
  const claim = claimArea(sheet);
  const { x } = centre(area);
  const width = area.width - 14;
  addClaim(sheet, claimed, claim);
  const y = sheet.by(node ? 300 : 358, centre(claim).y);
  const way = [point(right(claim), y), point(area.x + 8, y)];
  sheet.lines('binding', line(way, volume ? { stroke: INK, strokeWidth: 5 } : { stroke: SOFT, isDashed: true }));
  const isDoomed = claimed.claim?.metadata.deletionTimestamp && volume?.spec.persistentVolumeReclaimPolicy === 'Delete';
  const fate = !volume ? TEXT.noVolume : isDoomed ? TEXT.doomed : '';
  const middle = point(x, area.y + sheet.by(162, 128));
  const paint = volume
    ? { fill: mix(MANILA, 20), stroke: INK, strokeWidth: 3 }
    : { fill: SURFACE, stroke: SOFT, isDashed: true };
  sheet.add(
    volume ? keyIn(volume) : 'volume',
    [
      cylinder(area, paint),
      text(point(x, area.y + 22), volume && isSecond(claimed) ? TEXT.newDisk : TEXT.disk, {
        width: width - 30,
        size: 23,
        isBold: true,
      }),
      text(point(x, area.y + sheet.by(66, 60)), 'PersistentVolume', { width, colour: SOFT }),
      text(point(x, area.y + sheet.by(90, 84)), fate, {
        width,
        lines: sheet.by(2, 1),
        grows: 'down',
        isBold: true,
        colour: isDoomed ? WARN : INK,
      }),
      files(sheet, middle, claimed, width, hasOutlived(places, claimed)),
    ],
    { area, label: `${TEXT.disk}, PersistentVolume`, selects: volume && { type: 'object', key: keyIn(volume) } },
  );
  addWriting(sheet, places, 'claim', middle, claimed);
  const hasOld = kept !== undefined || claimed.isSuccessor;
  if (node && !(hasOld && sheet.isNarrow)) {
    const bar = sheet.by(rect(area.x, bottom(area) + 6, area.width, 40), rect(4, 404, 226, 40));
    sheet.add('node', [
      nodeBar(sheet, node.metadata.name, bar, 30),
      isTiedDown(places) && cross(point(right(bar) - 20, bar.y + 20), 15),
    ]);
  }
  if (hasOld) addOldDisk(sheet, kept);
  const isKept = volume?.spec.persistentVolumeReclaimPolicy === 'Retain';
  if (volume && sheet.canAct && (isKept || claimed.claim?.metadata.deletionTimestamp)) {
    const act = patch(keyIn(volume), { spec: { persistentVolumeReclaimPolicy: isKept ? 'Delete' : 'Retain' } });
    toggle(
      sheet,
      'retain',
      sheet.by(point(416, 24), point(4, 590)),
      isKept,
      TEXT.retain,
      doing(act),
      sheet.by(300, 236),
    );
  }
}

/** The disk of an earlier claim of this name, which has been kept or deleted. */
function addOldDisk(sheet: Sheet, kept: Claimed['kept']): void {
  const area = sheet.by(rect(574, 84, 150, 180), rect(4, 404, 216, 90));
  const at = centre(area);
  const words = kept ? TEXT.kept : TEXT.oldDeleted;
  const key = kept && keyIn(kept.volume);
  const file = sheet.by(point(at.x, at.y - 14), point(32, at.y + 14));
  sheet.add(
    key ?? 'old-disk',
    [
      cylinder(area, kept ? { fill: TRAY, stroke: INK } : { fill: TRACK, stroke: OUTLINE }),
      kept ? Boolean(kept.files?.length) && glyph(file, GLYPHS.fileText, sheet.by(48, 36), INK) : cross(file),
      text(sheet.by(point(at.x, at.y + 44), point(136, at.y + 14)), words, {
        width: sheet.by(136, 156),
        lines: 2,
        isBold: true,
        colour: kept ? INK : BAD,
      }),
    ],
    { area, label: words, selects: key === undefined ? undefined : { type: 'object', key } },
  );
}

/** A claim is a ticket, with a notch in each side: whichever pod shows it gets the disk. */
function ticket({ x, y, width, height }: Rect, paint: Paint): Drawing {
  const far = x + width;
  const low = y + height;
  const notch = y + 40;
  const left = [point(x, notch + 10), point(x + 11, notch), point(x, notch - 10)];
  const opposite = [point(far, notch - 10), point(far - 11, notch), point(far, notch + 10)];
  const corners = [point(x, y), point(far, y), ...opposite, point(far, low), point(x, low), ...left, point(x, y)];
  return [
    line(corners, { ...paint, radius: 0 }),
    line([point(x + 16, notch), point(far - 16, notch)], { stroke: SOFT, isDotted: true }),
  ];
}

function addClaim(sheet: Sheet, claimed: Claimed, area: Rect): void {
  const { claim, volume, name } = claimed;
  const is =
    claim === undefined ? 'missing' : claim.metadata.deletionTimestamp ? 'inUse' : volume ? 'bound' : 'pending';
  const colour = { missing: BAD, inUse: WARN, bound: INK, pending: WARN }[is];
  const { x } = centre(area);
  const key = claimKey(claimed);
  const width = area.width - 12;
  sheet.add(
    key ?? 'claim',
    [
      ticket(area, { fill: colour === WARN ? WARN_SURFACE : SURFACE, stroke: colour, isDashed: claim === undefined }),
      text(point(x, area.y + 20), claim && isSecond(claimed) ? TEXT.newClaim : TEXT.claim, {
        width,
        size: 23,
        isBold: true,
      }),
      text(point(x, area.y + 20 + area.height / 2), TEXT.claims[is], { width, lines: sheet.by(3, 2), colour }),
    ],
    { label: `PersistentVolumeClaim ${name}: ${TEXT.claims[is]}`, selects: key ? { type: 'object', key } : undefined },
  );
}
