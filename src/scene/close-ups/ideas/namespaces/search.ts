/** How a name is looked up: the pod adds one ending after another, until DNS has the result on its list. */
import type { Service } from '../../../../model/api/generated/types.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { BAD, FAINT, GOOD, INK, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { textWidth } from '../../../kit/drawing/measure.ts';
import { type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { GOOD_SURFACE, TRAY } from '../../../kit/sheet/colours.ts';
import { arrow, box, curve, type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { fewOf } from '../../../kit/sheet/pods.ts';
import { cross, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, text, typeSize } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

const MOST_ROWS = 3;
const NAME = { size: 19, isMono: true, isName: true, align: 'start' } as const;

export function addSearch(sheet: Sheet, area: Rect, request: PastRequest, services: readonly Service[]): void {
  const { host, names = [], lookUp } = request;
  const found = lookUp?.records.length ? names.indexOf(lookUp.name ?? '') : -1;
  const tried = found < 0 ? lookUp?.queries || 1 : found + 1;
  const shown = fewOf(names, MOST_ROWS, (name) => name === names[found]);
  const tries = { ...area, width: sheet.by(500, area.width) };
  const yOf = (row: number): number => area.y + sheet.by(62, 54) + row * sheet.by(38, 34);
  const heading = (panel: Rect, words: string): Drawing =>
    text(shifted(panel, 16, 22), words, { width: panel.width - 28, size: BODY, isBold: true, align: 'start' });
  sheet.add(
    'search',
    [
      box(tries, { radius: 18, fill: TRAY }),
      heading(tries, tried > MOST_ROWS ? TEXT.searchSome(tried) : TEXT.search),
      shown.map((name, row) => {
        const at = point(area.x + sheet.by(50, 38), yOf(row));
        const place = names.indexOf(name);
        return [
          place < tried && (place === found ? tick : cross)(shifted(at, sheet.by(-23, -19)), 13),
          completed(at, host, name.slice(host.length), right(tries) - at.x - sheet.by(8, 0), place < tried),
        ];
      }),
    ],
    { label: `${TEXT.search} ${names.slice(0, tried).join(', ')}` },
  );
  if (sheet.isNarrow) return;
  const list = rect(right(area) - 372, area.y, 372, area.height);
  const domain = /\.svc\..*/.exec(names.map((name) => name.slice(host.length)).join('\n'))?.[0] ?? '.svc.cluster.local';
  const all = services.map(({ metadata }) => `${metadata.name}.${metadata.namespace}${domain}`);
  const known = fewOf(all, MOST_ROWS, (name) => name === names[found]);
  const hit = known.indexOf(names[found] ?? '');
  sheet.add('dns', [
    box(list, { radius: 18, fill: SURFACE, stroke: found < 0 ? BAD : INK }),
    heading(list, TEXT.knows),
    hit >= 0 &&
      box(rect(list.x + 8, yOf(hit) - 16, list.width - 16, 32), { radius: 8, fill: GOOD_SURFACE, stroke: GOOD }),
    known.map((name, row) =>
      text(point(list.x + 16, yOf(row)), name, { ...NAME, width: list.width - 28, colour: row === hit ? INK : SOFT }),
    ),
  ]);
  if (hit < 0) return;
  const from = point(right(tries), yOf(shown.indexOf(names[found] ?? '')));
  sheet.lines('match', arrow([...curve(from, point(list.x - 18, yOf(hit))), point(list.x - 3, yOf(hit))], GOOD, 4));
}

/** What was typed, and on a tag the ending that the pod adds. */
function completed(at: Point, host: string, ending: string, width: number, isTried: boolean): Drawing {
  const typed = Math.min(width, textWidth(host, { ...NAME, size: typeSize(), isBold: true })) + 8;
  const room = width - typed - 6;
  const tag = rect(
    at.x + typed - 5,
    at.y - 14,
    Math.min(room, textWidth(ending, { ...NAME, size: typeSize() })) + 10,
    28,
  );
  return [
    text(at, host, { ...NAME, width, isBold: true, colour: isTried ? INK : FAINT }),
    ending !== '' &&
      room > 60 && [
        box(tag, { radius: 7, fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.5 }),
        text(shifted(at, typed), ending, { ...NAME, width: room, colour: isTried ? INK : FAINT }),
      ],
  ];
}
