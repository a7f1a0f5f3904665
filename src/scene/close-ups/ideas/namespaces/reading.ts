import type { PastRequest } from '../../../../model/pictures/past.ts';
import { BAD, BRAND, GOOD, INK, SOFT } from '../../../kit/colours.ts';
import { centre, point, type Rect } from '../../../kit/geometry.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { box, type Drawing, disc, shifted } from '../../../kit/sheet/marks.ts';
import { cross, pill, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, HUGE, TITLE, text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

/** Says whether it has drawn anything. A name that the search has taken in another way needs the whole list. */
export function addReading(sheet: Sheet, area: Rect, { host, names = [], lookUp }: PastRequest, home: string): boolean {
  const [service = '', written, ...rest] = host.split('.');
  const namespace = written ?? home;
  const full = names.find((name) => name.startsWith(`${service}.${namespace}.svc.`));
  const isFound = Boolean(lookUp?.records.length);
  if (lookUp === undefined || full === undefined || rest.length > 0 || !sheet.state.object(`Namespace//${namespace}`))
    return false;
  if (isFound ? lookUp.name !== full : lookUp.rcode) return false;
  const y = area.y + sheet.by(62, 30);
  const width = sheet.by(250, 210);
  const [first, second] = sheet.by([area.x + 170, area.x + 440], [area.x + 116, area.x + 346]) as [number, number];
  const dot = (first + second) / 2;
  const part = (x: number, name: string, caption: string, colour: string, isDashed = false): Drawing => [
    pill(point(dot + (x < dot ? -16 : 16), y), name, {
      align: x < dot ? 'end' : 'start',
      width: width - 30,
      size: sheet.by(HUGE, TITLE),
      isMono: true,
      isName: true,
      paint: { stroke: colour, strokeWidth: 3, isDashed },
    }),
    text(point(dot + (x < dot ? -16 : 16), y + sheet.by(50, 36)), caption, {
      width,
      align: x < dot ? 'end' : 'start',
      lines: 2,
      size: sheet.by(BODY, 19),
      grows: 'down',
      isBold: true,
      colour,
    }),
  ];
  const verdict = sheet.by(point(area.x + 630, centre(area).y), point(area.x + 26, area.y + 124));
  const words = isFound ? TEXT.found : TEXT.notThere;
  sheet.add(
    'search',
    [
      box(area, { radius: 18, fill: TRAY }),
      part(first, service, TEXT.whichService, SOFT),
      disc(point(dot, y + 12), 6, { fill: INK }),
      part(second, namespace, written ? TEXT.written : TEXT.implied, BRAND, !written),
      (isFound ? tick : cross)(verdict, sheet.by(20, 14)),
      text(shifted(verdict, sheet.by(32, 24)), words, {
        width: sheet.by(260, 400),
        lines: sheet.by(3, 1),
        size: sheet.by(TITLE, 19),
        align: 'start',
        isBold: true,
        colour: isFound ? GOOD : BAD,
      }),
    ],
    { label: `${full}: ${words}`, tooltip: full },
  );
  return true;
}
