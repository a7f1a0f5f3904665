import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, INK, OUTLINE, SOFT, SURFACE, TRACK } from '../../../kit/colours.ts';
import { type Point, point, rect } from '../../../kit/geometry.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, curve, disc, faded, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { addPod, appTile, tile, tileOf } from '../../../kit/sheet/pods.ts';
import { cross, pipe, thinLine } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { livesOf } from '../../../kit/sheet/subjects.ts';
import { REQUEST } from '../../../kit/sheet/traffic.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import type { Row, RuleTable } from './table.ts';
import { TEXT } from './text.ts';

const WIDE = {
  tray: rect(8, 54, 612, 482),
  sender: point(64, 250),
  panel: rect(140, 64, 468, 330),
  die: point(212, 250),
  rows: rect(356, 108, 240, 284),
  proxy: rect(230, 422, 378, 60),
  pod: 700,
};
const NARROW: typeof WIDE = {
  tray: rect(4, 98, 344, 506),
  sender: point(52, 138),
  panel: rect(12, 180, 328, 296),
  die: point(52, 344),
  rows: rect(132, 216, 200, 256),
  proxy: rect(12, 496, 328, 58),
  pod: 384,
};
export const layoutOf = (sheet: Sheet): typeof WIDE => sheet.by(WIDE, NARROW);

const RULE_HEIGHT = 56;
const USUAL_SLOTS = 3;
/** For so long a rule that has been erased leaves a trace. */
const TRACE_MS = 120_000;

export function addRows(sheet: Sheet, table: RuleTable): void {
  const { rows, total, kept, requests } = table;
  const { sender, die, rows: area, pod } = layoutOf(sheet);
  if (rows.length === 0) {
    addRejection(sheet, table);
    return;
  }
  const hidden = total - rows.filter(({ rule }) => rule).length;
  // Three rows keep their places when one of them goes.
  const pitch = area.height / Math.max(USUAL_SLOTS, rows.length + Number(hidden > 0));
  const yOf = (slot: number): number => area.y + pitch * (slot + 0.5);
  // Rules are in the order of their addresses, so an erased one leaves its gap where it was.
  const erased = hidden > 0 || table.isStopped ? [] : erasedOf(sheet, table);
  const slotOf = (row: Row): number =>
    rows.indexOf(row) + erased.filter(({ ip }) => row.rule === undefined || `${ip}:` < row.address).length;
  const onward = (row: Row): Point[] => {
    const y = yOf(slotOf(row));
    return [...curve(shifted(die, 24), point(area.x, y)), point(pod, y)];
  };
  sheet.lines('in', requests.length > 0 ? pipe([sender, die], REQUEST, 22) : thinLine([sender, die]));
  for (const row of rows) {
    const i = slotOf(row);
    const isUsed = requests.length > 0 && (kept === undefined || kept === row.address);
    sheet.lines(`way/${row.address}`, isUsed ? pipe(onward(row), REQUEST) : thinLine(onward(row)));
    if (row.rule !== undefined) addRule(sheet, table, row, yOf(i));
    addEndpoint(sheet, table, row, point(pod, yOf(i)), pitch);
  }
  addDie(sheet, table);
  const spare = point(area.x + area.width / 2, yOf(rows.length));
  if (hidden > 0) sheet.add('more', text(spare, TEXT.more(hidden), { width: area.width, colour: SOFT }));
  const gaps = [...Array(USUAL_SLOTS).keys()].filter((slot) => !rows.some((row) => slotOf(row) === slot));
  for (const [i, life] of erased.entries()) addErased(sheet, table, life, point(spare.x, yOf(gaps[i] as number)));
  for (const request of table.latest) {
    const row = rows.find(({ address }) => address === request.endpoint);
    if (row !== undefined) sheet.bead(request, [sender, ...onward(row)], REQUEST);
  }
}

/** The pips of a die, from one to four, as cells of a grid of three by three. */
const FACES = ['4', '26', '246', '0268'].map((cells) =>
  [...cells].map((cell) => [(Number(cell) % 3) - 1, Math.floor(Number(cell) / 3) - 1] as const),
);

function addDie(sheet: Sheet, { kept, tree, isNftables, total, rows, requests }: RuleTable): void {
  const { die } = layoutOf(sheet);
  // It shows the number of the rule that the last connection has met.
  const face = isNftables
    ? undefined
    : FACES[rows.find(({ address }) => address === requests.at(-1)?.endpoint)?.place ?? -1];
  const size = sheet.by(76, 60);
  const words =
    kept !== undefined
      ? TEXT.remembered
      : tree?.stickySeconds
        ? TEXT.sticky
        : isNftables
          ? TEXT.draws(total - 1)
          : TEXT.random;
  sheet.add(
    'die',
    [
      box(around(die, size), { radius: 18, fill: SURFACE, stroke: SOFT }),
      kept === undefined && face
        ? face.map(([x, y]) => disc(shifted(die, (x * size) / 4.4, (y * size) / 4.4), size / 11, { fill: SOFT }))
        : glyph(die, kept === undefined ? GLYPHS.dice : GLYPHS.lock, size * 0.7, SOFT),
      !sheet.isNarrow && text(shifted(die, -4, 58), words, { width: 126, lines: 4, grows: 'down', isBold: true }),
    ],
    { label: words },
  );
}

function addRule(sheet: Sheet, { isNftables, kept, total }: RuleTable, { address, rule, place }: Row, y: number): void {
  const { x, width } = layoutOf(sheet).rows;
  const words = isNftables ? TEXT.drawn(place) : TEXT.chance(total);
  const room = { width: width - 22, align: 'start' } as const;
  const drawing = [
    box(rect(x, y - RULE_HEIGHT / 2, width, RULE_HEIGHT), { radius: 10, fill: SURFACE, stroke: SOFT }),
    text(point(x + 12, y - 12), words, { ...room, size: BODY, isBold: true }),
    text(point(x + 12, y + 13), address, { ...room, isMono: true, isName: true, colour: SOFT }),
  ];
  sheet.add(`rule/${address}`, faded(drawing, kept !== undefined && kept !== address), {
    label: `${words}: ${address}`,
    tooltip: rule?.chain,
    glides: true,
  });
}

type Life = ReturnType<typeof livesOf>[number];

/** The pods that were deleted last, as many as there are free rows, in the order that their rules had. */
function erasedOf(sheet: Sheet, { service, rows }: RuleTable): Life[] {
  const app = sheet.apps.of(keyIn(service));
  return (app === undefined ? [] : livesOf(sheet, app))
    .filter(
      ({ key, ip, deletedAt = 0 }) =>
        ip &&
        deletedAt > Math.max(0, sheet.state.now - TRACE_MS) &&
        !rows.some(({ pod, address }) => pod === key || address.startsWith(`${ip}:`)),
    )
    .sort((one, other) => (other.deletedAt ?? 0) - (one.deletedAt ?? 0))
    .filter(({ key }, i, all) => all.findIndex((one) => one.key === key) === i)
    .slice(0, Math.max(0, USUAL_SLOTS - rows.length))
    .sort((one, other) => (`${one.ip}:` < `${other.ip}:` ? -1 : 1));
}

function addErased(sheet: Sheet, { service }: RuleTable, life: Life, at: Point): void {
  const app = sheet.apps.of(keyIn(service));
  const { rows: area, pod } = layoutOf(sheet);
  sheet.add(`erased/${life.key}`, [
    box(around(at, area.width, RULE_HEIGHT), { radius: 10, stroke: OUTLINE, isDashed: true }),
    text(at, TEXT.erased, { width: area.width - 16, size: BODY, colour: SOFT }),
  ]);
  const place = point(pod, at.y);
  const size = sheet.by(76, 50);
  sheet.add(life.key, tile(place, size, appTile(app, 'gone')), { area: around(place, size), glides: true });
}

function addEndpoint(sheet: Sheet, { requests, node, isStopped }: RuleTable, row: Row, at: Point, pitch: number): void {
  const pod = sheet.state.object<Pod>(row.pod ?? '');
  const size = sheet.by(pitch > 80 ? 76 : 62, 50);
  if (pod === undefined)
    sheet.add(`endpoint/${row.address}`, tile(at, size, appTile(undefined, row.pod || isStopped ? 'gone' : 'ready')), {
      label: row.address,
    });
  else addPod(sheet, pod, at, size);
  if (requests.length === 0) return;
  const own = requests.filter(({ endpoint }) => endpoint === row.address);
  const isLost = pod === undefined && isStopped && own.length > 0 && own.at(-1)?.status === undefined;
  const label = isLost ? TEXT.noAnswer : TEXT.got(row.count);
  if (sheet.isNarrow) {
    const count = text(shifted(at, 60), String(row.count), { width: 60, size: BODY, isBold: true });
    sheet.add(`count/${row.address}`, count, { label });
    return;
  }
  const host = pitch > 80 ? row.address.replace(/:\d+$/, '') : undefined;
  const bar = rect(at.x + 54, at.y + (host ? -5 : 6), 198, host ? 14 : 18);
  const width = Math.max(1, (bar.width * row.count) / requests.length);
  sheet.add(
    `count/${row.address}`,
    [
      text(point(bar.x, bar.y - 20), label, {
        colour: isLost ? BAD : INK,
        width: bar.width,
        size: TITLE,
        isBold: true,
        align: 'start',
      }),
      host !== undefined &&
        text(point(bar.x, at.y + 25), host, {
          width: bar.width,
          isMono: true,
          align: 'start',
          colour: SOFT,
          isName: true,
        }),
      box(bar, { fill: TRACK }),
      box({ ...bar, width }, { fill: pod ? tileOf(sheet, pod).colour : isLost ? BAD : INK, isSmooth: true }),
    ],
    { tooltip: row.node === node ? TEXT.sameNode : row.node },
  );
}

function addRejection(sheet: Sheet, { tree, requests, service }: RuleTable): void {
  const { panel, die, sender, pod } = layoutOf(sheet);
  const left = panel.x + sheet.by(40, 8);
  const width = panel.width - sheet.by(60, 16);
  const y = die.y;
  const stop = sheet.by(point(left - 4, y), point(sender.x, y - 50));
  const way = [sender, stop];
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
      width: width - 30,
      size: TITLE,
      isBold: true,
      colour: BAD,
    }),
    text(point(left + width / 2, y + 18), jump, { width: width - 20, isMono: true, colour: SOFT }),
    cross(stop, 20),
  ]);
  const at = point(sheet.by(pod + 90, 414), y);
  sheet.add('no-pods', [
    tile(at, 80, appTile(sheet.apps.of(`Service/${service.metadata.namespace}/${service.metadata.name}`), 'pending')),
    text(shifted(at, 0, 66), TEXT.noPods, {
      width: sheet.by(300, 124),
      lines: 3,
      size: BODY,
      isBold: true,
      colour: BAD,
      grows: 'down',
    }),
  ]);
  for (const request of requests.slice(-16)) sheet.bead(request, way, BAD);
}
