/** Each rule beside the pod that it leads to. Connections run down the rules until one of them matches. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { BAD, BAD_SURFACE, INK, SOFT, TRACK } from '../../colours.ts';
import { type Point, point, rect } from '../../geometry.ts';
import { SERVICE, SERVICE_SURFACE } from '../kit/colours.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, faded, glyph, shifted } from '../kit/marks.ts';
import { addPod, appTile, tile, tileOf } from '../kit/pods.ts';
import { cross, pipe, thinLine } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { REQUEST } from '../kit/traffic.ts';
import { BODY, TITLE, text } from '../kit/type.ts';
import type { Row, RuleTable } from './table.ts';
import { TEXT } from './text.ts';

const WIDE = {
  tray: rect(12, 8, 520, 524),
  sender: point(80, 62),
  left: 30,
  width: 440,
  top: 122,
  height: 356,
  pod: 680,
  bypass: 590,
};
const NARROW: typeof WIDE = {
  tray: rect(6, 62, 316, 540),
  sender: point(50, 108),
  left: 14,
  width: 298,
  top: 184,
  height: 366,
  pod: 420,
  bypass: 348,
};
export const layoutOf = (sheet: Sheet): typeof WIDE => sheet.by(WIDE, NARROW);

const RULE_HEIGHT = 62;

/** Whether each request has the same chance of each of several pods. */
const isEven = ({ total, kept, tree }: RuleTable): boolean => total > 1 && kept === undefined && !tree?.stickySeconds;

export function addRows(sheet: Sheet, table: RuleTable): void {
  const { rows, total, kept, requests, isNftables } = table;
  const places = layoutOf(sheet);
  if (rows.length === 0) {
    addRejection(sheet, table);
    return;
  }
  const hidden = total - rows.filter(({ rule }) => rule).length;
  // Three rows keep their places when one of them goes.
  const pitch = places.height / Math.max(3, rows.length + Number(hidden > 0));
  const slotOf = (row: Row): number => rows.indexOf(row) + Number(hidden > 0 && row.place >= total - 1);
  const yOf = (slot: number): number => places.top + pitch * (slot + 0.5);
  const trunk = (y: number): Point => point(places.sender.x, y);
  const side = sheet.by(shifted(places.sender, 0, 50), shifted(places.sender, 0, 62));
  const wayTo = (row: Row, isKept: boolean): Point[] => {
    const y = yOf(slotOf(row));
    const between = isKept ? [side, point(places.bypass, side.y), point(places.bypass, y)] : [trunk(y)];
    return [places.sender, ...between, point(places.pod, y)];
  };
  const isIdle = kept !== undefined || requests.length === 0;
  if (isNftables) {
    const height = pitch * (rows.length + Number(hidden > 0) - 1) + RULE_HEIGHT + 12;
    const area = rect(places.left - 5, yOf(0) - RULE_HEIGHT / 2 - 6, places.width + 10, height);
    sheet.add('map', faded(box(area, { radius: 18, fill: SERVICE_SURFACE, stroke: SERVICE }), kept !== undefined));
  }
  for (const [i, row] of rows.entries()) {
    const y = yOf(slotOf(row));
    const above = i === 0 ? places.sender : trunk(yOf(slotOf(rows[i - 1] as Row)));
    const [down, across] = [
      [above, trunk(y)],
      [trunk(y), point(places.pod, y)],
    ];
    const widthOf = (shares: number): number => Math.max(12, (42 * shares) / Math.max(1, total));
    if (row.rule !== undefined) {
      sheet.lines(
        `way/${row.address}`,
        isIdle
          ? [thinLine(down), thinLine(across)]
          : [pipe(down, REQUEST, widthOf(total - row.place)), pipe(across, REQUEST, Math.min(24, widthOf(1)))],
      );
      addRule(sheet, table, row, y);
      if (isEven(table) && !sheet.isNarrow)
        sheet.add(
          `share/${i}`,
          text(point(places.pod - 46, y - 26), i > 0 && rows.length > 3 ? `1/${total}` : TEXT.share(total), {
            width: 150,
            align: 'end',
            isBold: true,
          }),
        );
    }
    addEndpoint(sheet, table, row, point(places.pod, y), pitch);
  }
  if (hidden > 0)
    sheet.add(
      'more',
      text(point(places.sender.x + 36, yOf(rows.filter(({ place }) => place < total - 1).length)), TEXT.more(hidden), {
        width: 220,
        colour: SOFT,
        align: 'start',
      }),
    );
  const keptRow = rows.find(({ address }) => address === kept);
  if (keptRow !== undefined) sheet.lines('kept', pipe(wayTo(keptRow, true), REQUEST));
  for (const request of requests.slice(-16)) {
    const row = rows.find(({ address }) => address === request.endpoint);
    if (row !== undefined) sheet.bead(request, wayTo(row, request.isKept), REQUEST);
  }
}

function addRule(sheet: Sheet, { isNftables, kept, total }: RuleTable, { address, rule, place }: Row, y: number): void {
  const { left, width } = layoutOf(sheet);
  const oneIn = rule?.oneIn ?? 1;
  const words = isNftables
    ? TEXT.drawn(place)
    : oneIn > 1
      ? place > 0
        ? TEXT.oneOfRest(oneIn)
        : TEXT.oneIn(oneIn)
      : total > 1
        ? TEXT.rest
        : TEXT.all;
  const room = { width: width - sheet.by(84, 62), align: 'start' } as const;
  const x = left + sheet.by(72, 54);
  const drawing = [
    box(rect(left, y - RULE_HEIGHT / 2, width, RULE_HEIGHT), {
      fill: SERVICE_SURFACE,
      stroke: isNftables ? undefined : SERVICE,
    }),
    glyph(point(left + sheet.by(38, 28), y), oneIn > 1 ? GLYPHS.dice : GLYPHS.arrowRight, 34, SERVICE),
    text(point(x, y - 13), words, { ...room, size: 23, isBold: true }),
    text(point(x, y + 15), `→ ${address}`, { ...room, isMono: true, isName: true, colour: SOFT }),
  ];
  sheet.add(`rule/${address}`, faded(drawing, kept !== undefined && kept !== address), {
    label: `${words}: ${address}`,
    tooltip: rule?.chain,
    glides: true,
  });
}

function addEndpoint(sheet: Sheet, table: RuleTable, row: Row, at: Point, pitch: number): void {
  const { requests, node, total } = table;
  const pod = sheet.state.object<Pod>(row.pod ?? '');
  const size = sheet.by(pitch > 100 ? 80 : 68, 54);
  if (pod === undefined)
    sheet.add(`endpoint/${row.address}`, tile(at, size, appTile(undefined, row.pod ? 'gone' : 'ready')), {
      label: row.address,
    });
  else addPod(sheet, pod, at, size);
  if (requests.length === 0) return;
  const label = TEXT.got(row.count);
  if (sheet.isNarrow) {
    sheet.add(
      `count/${row.address}`,
      text(shifted(at, 0, 42), String(row.count), { width: 90, size: BODY, isBold: true }),
      { label },
    );
    return;
  }
  const bar = rect(at.x + 58, at.y + 8, 206, 18);
  const width = Math.max(1, (bar.width * row.count) / requests.length);
  sheet.add(
    `count/${row.address}`,
    [
      text(point(bar.x, at.y - 14), label, { width: bar.width, size: TITLE, isBold: true, align: 'start' }),
      box(bar, { fill: TRACK }),
      box({ ...bar, width }, { fill: pod ? tileOf(sheet, pod).colour : INK, isSmooth: true }),
      isEven(table) && box(rect(bar.x + bar.width / total - 1.5, bar.y - 4, 3, bar.height + 8), { fill: INK }),
    ],
    { tooltip: row.node === node ? TEXT.sameNode : row.node },
  );
}

function addRejection(sheet: Sheet, { tree, requests, service }: RuleTable): void {
  const { left, width, top, sender, pod } = layoutOf(sheet);
  const y = top + 110;
  const way = [sender, point(sender.x, y - 60)];
  const jump = tree?.entries.find((one) => one.jump === 'REJECT' || one.jump === 'DROP')?.jump;
  if (jump === undefined) {
    sheet.add(
      'no-rules',
      text(point(left + width / 2, y), TEXT.noRules, { width, lines: 3, size: BODY, colour: SOFT }),
    );
    return;
  }
  sheet.lines('way', requests.length > 0 ? pipe(way, BAD, 30) : thinLine(way));
  sheet.add('rejection', [
    box(rect(left, y - 45, width, 90), { fill: BAD_SURFACE, stroke: BAD }),
    text(point(left + width / 2, y - 15), jump === 'DROP' ? TEXT.drops : TEXT.rejects, {
      width: width - 20,
      size: TITLE,
      isBold: true,
      colour: BAD,
    }),
    text(point(left + width / 2, y + 18), jump, { width: width - 20, isMono: true, colour: SOFT }),
    cross(point(sender.x, y - 50), 20),
  ]);
  const at = point(sheet.by(pod + 60, 402), y);
  sheet.add('no-pods', [
    tile(at, 80, appTile(sheet.apps.of(`Service/${service.metadata.namespace}/${service.metadata.name}`), 'pending')),
    text(shifted(at, 0, 66), TEXT.noPods, {
      width: sheet.by(300, 146),
      lines: 3,
      size: BODY,
      isBold: true,
      colour: BAD,
      grows: 'down',
    }),
  ]);
  for (const request of requests.slice(-16)) sheet.bead(request, way, BAD);
}
