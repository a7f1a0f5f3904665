/** What is in a place: its files, with a button that writes one more. */
import type { Act } from '../../../../model/protocol/act.ts';
import { BAD, GOOD, INK, SOFT, SURFACE } from '../../../kit/colours.ts';
import type { Point } from '../../../kit/geometry.ts';
import { attemptOf } from '../../../kit/sheet/acts.ts';
import { button } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { exec } from '../../../kit/sheet/opened-pod.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { type Directory, isFresh, type Places } from './places.ts';
import { TEXT } from './text.ts';

const MOST_DRAWN = 5;

/** The count stands below the point. */
export function files(
  sheet: Sheet,
  at: Point,
  place: Directory,
  width: number,
  isOld: boolean,
  whenNew = TEXT.startsEmpty,
): Drawing {
  if (place.files === undefined) return [];
  const count = place.files.length;
  const size = sheet.by(72, 52);
  const drawn = Math.min(count, MOST_DRAWN);
  const isLost = count === 0 && place.isSuccessor;
  const words = isLost ? whenNew : isOld && count > 0 ? TEXT.survived(count) : TEXT.files(count);
  const colour = isLost ? BAD : count === 0 ? SOFT : isOld ? GOOD : INK;
  const middle = shifted(at, sheet.canAct ? -30 : 0);
  return [
    count === 0 && box(around(middle, size * 0.7, size * 0.86), { radius: 8, stroke: colour, isDashed: true }),
    Array.from({ length: drawn }, (_, i) => {
      const one = shifted(middle, (i - (drawn - 1) / 2) * 14);
      return [
        box(around(one, size * 0.66, size * 0.82), { radius: 8, fill: SURFACE }),
        glyph(one, GLYPHS.fileText, size, colour, 1.6),
      ];
    }),
    text(shifted(at, 0, size / 2 + 20), words, { width, size: BODY, isBold: true, colour }),
  ];
}

/** The container has been replaced, and nothing has been written to this place since. */
export const hasOutlived = ({ own }: Places, { isChanged }: Directory): boolean => isFresh(own) && !isChanged;

export const isRunning = ({ own, pod }: Places): boolean =>
  own.files !== undefined && pod.metadata.deletionTimestamp === undefined;

export function addWriting(sheet: Sheet, places: Places, id: string, at: Point, { path, files = [] }: Directory): void {
  if (!isRunning(places)) return;
  const act: Act = exec(places.pod, places.container, ['touch', `${path}/file-${files.length + 1}.txt`]);
  button(
    sheet,
    `write/${id}`,
    shifted(at, 62),
    '',
    { do: 'acts', ...attemptOf(act) },
    { glyph: GLYPHS.plus, label: TEXT.write(path) },
  );
}
