/** How each part of the diagram looks. A card is as large as its text, so no name is ever shortened. */
import {
  BRAND,
  hueOf,
  INK,
  mix,
  ON_APP,
  OUTLINE,
  SOFT,
  SUNKEN,
  SURFACE,
  SYSTEM_COLOUR,
  WIRE,
} from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { type Type, textWidth } from '../../kit/drawing/measure.ts';
import { chip, group, type Item, text } from '../../kit/drawing/row.ts';
import { centre, rect, type Size } from '../../kit/geometry.ts';
import type { Colour, Mark, Paint } from '../../kit/scene.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import type { Arrow, Part, Row, Sign } from './parts.ts';

export interface Card extends Size {
  readonly marks: readonly Mark[];
}

export const [NAME, NOTE] = [16, 14];
const [PAD, LEAST_WIDTH, WIDEST_LINE, WIDEST_PATH, WIDEST_LIST] = [10, 132, 200, 290, 360];
const IMAGE = { size: 13, colour: SOFT };
export const PINK = hueOf('kube-proxy');

export const glyph = (d: string, colour: Colour, size: number): Item => ({
  width: size,
  draw: (x, y) => [{ type: 'glyph', d, x, y: y - size / 2, size, colour, weight: 2 }],
});

const SIGNS: Readonly<Record<Sign, readonly [d: string, colour: Colour]>> = {
  service: [GLYPHS.plug, PINK],
  config: [GLYPHS.fileText, SOFT],
  secret: [GLYPHS.keyRound, SOFT],
  outside: [GLYPHS.cloud, INK],
  calls: [GLYPHS.arrowRight, SOFT],
  volume: [GLYPHS.hardDrive, hueOf('etcd')],
};

export const signOf = (sign: Sign): Item => glyph(...SIGNS[sign], 15);

export const portChip = (ports: string): Item =>
  chip(text(ports, { size: NOTE, colour: PINK, isBold: true }), { fill: mix(PINK, 12) }, 20, 5);

export const BY_ROLE: Readonly<Record<NonNullable<Part['role']> | 'app', readonly [d: string, colour: Colour]>> = {
  app: [GLYPHS.box, 'var(--app-sky)'],
  front: [GLYPHS.box, 'var(--app-sky)'],
  store: [GLYPHS.database, 'var(--app-sand)'],
  queue: [GLYPHS.mail, 'var(--app-lilac)'],
  telemetry: [GLYPHS.activity, SYSTEM_COLOUR],
  tool: [GLYPHS.settings, SYSTEM_COLOUR],
  load: [GLYPHS.gauge, SYSTEM_COLOUR],
  job: [GLYPHS.clock, 'var(--app-aqua)'],
};

const DASHED: Paint = { stroke: WIRE, strokeWidth: 1.5, isDashed: true };
const LOOKS: Readonly<
  Record<Exclude<Part['type'], 'junction' | 'group'>, Paint & { readonly d?: string; readonly ink?: Colour }>
> = {
  users: { fill: INK, d: GLYPHS.users, ink: SURFACE },
  entrance: { fill: mix(PINK, 10), stroke: PINK, strokeWidth: 1.5, ink: PINK },
  workload: { fill: SURFACE, stroke: WIRE, strokeWidth: 1.5, ink: ON_APP },
  outside: { fill: SURFACE, stroke: SOFT, strokeWidth: 1.5, d: GLYPHS.cloud },
  api: { fill: mix(BRAND, 8), stroke: BRAND, strokeWidth: 1.5, d: GLYPHS.settings },
  absent: { ...DASHED, ink: SOFT },
  custom: { ...DASHED, fill: SURFACE, d: GLYPHS.settings },
  bundle: { fill: SUNKEN, stroke: OUTLINE, d: GLYPHS.layers, ink: SOFT },
};

const DOT = { width: 12, height: 12 };
export const JUNCTION: Card = { ...DOT, marks: [ground(DOT, 6, { fill: SOFT })] };
export const junctionSign: Item = {
  width: DOT.width,
  draw: (x, y) => [{ type: 'rect', x, y: y - DOT.height / 2, ...DOT, radius: 6, fill: SOFT }],
};

/** `least` lets neighbouring cards be equally large. */
export function cardOf(part: Part, least: Size = { width: 0, height: 0 }): Card {
  const { type, kind, ports, role = 'app', signs = [] } = part;
  const name = part.shortName ?? part.name;
  // A group is drawn as a shelf.
  if (type === 'junction' || type === 'group') return JUNCTION;
  const [ofRole, band] = BY_ROLE[role];
  const { d = type === 'workload' ? ofRole : undefined, ink = INK, ...paint } = LOOKS[type];
  const style = { size: type === 'bundle' ? NOTE : NAME, isBold: true, colour: ink };
  const head = linesOf(name, style, WIDEST_LINE + 40).map((line, i) =>
    group([d !== undefined && (i === 0 ? glyph(d, ink, 17) : indent(17)), text(line, style)], 6),
  );
  const says = kind === undefined ? [] : linesOf(kind, { size: NOTE }, WIDEST_LINE);
  const body = [
    ...says.map((line, i) =>
      group([text(line, { size: NOTE, colour: SOFT }), ...(i === 0 ? signs.map(signOf) : [])], 5),
    ),
    ...(part.images ?? [])
      .flatMap((image, i) => linesOf(i === 0 ? image : `+ ${image}`, IMAGE, WIDEST_LINE))
      .map((line) => text(line, IMAGE)),
    ...(type === 'entrance'
      ? routeLines(part.rows)
      : part.rows.flatMap((row) =>
          rowLines(row, row.isList ? WIDEST_LIST : row.name.startsWith('/') ? WIDEST_PATH : WIDEST_LINE),
        )),
  ];
  const stores = part.stores ?? [];
  const port = ports === undefined ? undefined : portChip(ports);
  const isPill = type === 'users' || (type === 'entrance' && body.length === 0);
  const pad = isPill ? 16 : PAD;
  const widest = Math.max(
    ...[...head, ...body, ...stores.map(storeLine)].map(({ width }) => width),
    (body[0]?.width ?? 0) + (port ? port.width + 6 : 0),
  );
  const width = 2 * Math.ceil(Math.max(widest + 2 * pad, ...(isPill ? [] : [LEAST_WIDTH, least.width])) / 2);
  const headHeight = 20 * head.length + (isPill ? 16 : 12);
  const top = type === 'workload' ? headHeight + 5 : headHeight - 6;
  const needed = isPill || body.length === 0 ? headHeight : 2 * Math.ceil((top + 20 * body.length + 6) / 2);
  const end = type === 'workload' ? Math.max(needed, least.height - STORE_PITCH * stores.length) : needed;
  const height = end + STORE_PITCH * stores.length;
  const isCentred = type === 'users' || type === 'entrance';
  const left = (line: Item): number => (isCentred ? Math.round((width - line.width) / 2) : PAD);
  const marks: Mark[] = [
    ground({ width, height }, isPill ? height / 2 : type === 'outside' ? 20 : 10, paint),
    ...(type === 'workload' ? [bandOf(width, headHeight, band)] : []),
    ...head.flatMap((line, i) => line.draw(left(line), (isPill ? 18 : 16.5) + 20 * i)),
    ...body.flatMap((line, i) => line.draw(left(line), top + 10 + 20 * i)),
    ...(port?.draw(width - port.width - 6, top + 10) ?? []),
    ...stores.flatMap((call, i): Mark[] => {
      const area = rect(4, end + STORE_PITCH * i, width - 8, STORE_PITCH - 4);
      const paint = { ...STORE, ...(call.type === 'guess' && DASHED) };
      return [{ type: 'rect', ...area, radius: 7, ...paint }, ...storeLine(call).draw(PAD, centre(area).y)];
    }),
  ];
  return { width, height, marks };
}

const STORE_PITCH = 28;
const STORE: Paint = { fill: BY_ROLE.store[1] };
export const storeSign: Item = chip(glyph(GLYPHS.database, ON_APP, 15), STORE, 20, 5);

function storeLine({ to: { name, shortName = name, kind = '', rows } }: Arrow): Item {
  const volume = rows.find(({ sign }) => sign === 'volume');
  const says = [/×.*/.exec(kind)?.[0], volume?.note ?? volume?.name].filter(Boolean).join(' ');
  const style = { size: NOTE, colour: ON_APP };
  return group(
    [glyph(GLYPHS.database, ON_APP, 15), text(shortName, style), says !== '' && text(`· ${says}`, style)],
    5,
  );
}

/** Addresses and their targets stand in two columns. */
function routeLines(rows: readonly Row[]): Item[] {
  const cells = rows.map(({ note, ...row }) => ({
    lines: rowLines(row, WIDEST_LIST),
    target: note === undefined ? undefined : text(note, { size: NOTE, colour: SOFT }),
  }));
  const widest = (items: readonly Item[]): number => Math.max(0, ...items.map(({ width }) => width));
  const left = widest(cells.flatMap(({ lines, target }) => (target ? lines : [])));
  const width = left + 10 + widest(cells.flatMap(({ target }) => target ?? []));
  return cells.flatMap(({ lines, target }) =>
    lines.map((line, i) =>
      target
        ? { ...group([{ ...line, width: left }, i === 0 && target], 10), width }
        : left > 0
          ? { ...line, width: Math.max(width, line.width) }
          : line,
    ),
  );
}

const indent = (width: number): Item => ({ width, draw: () => [] });

const bandOf = (width: number, height: number, fill: Colour): Mark => ({
  type: 'path',
  d: `M1.5 ${height}V10a8.5 8.5 0 0 1 8.5-8.5H${width - 10}a8.5 8.5 0 0 1 8.5 8.5V${height}z`,
  fill,
});

function rowLines({ sign, name, note }: Row, widest: number): Item[] {
  const hasSign = sign !== 'text' && sign !== 'address';
  const style = { size: NOTE, colour: sign === 'service' ? PINK : INK, isMono: sign === 'address' };
  const lines = linesOf(name, style, widest).map((line, i) =>
    group([hasSign && (i === 0 ? signOf(sign) : indent(15)), text(line, style)], 5),
  );
  if (!note) return lines;
  const [last, said] = [lines.pop() as Item, text(note, { size: NOTE, colour: sign === 'service' ? PINK : SOFT })];
  const fits = last.width + said.width <= widest + 25;
  return [...lines, ...(fits ? [group([last, said], 5)] : [last, group([indent(15), said], 5)])];
}

/** Breaks at spaces, and within a long word after its punctuation, or anywhere as a last resort. */
export function linesOf(words: string, type: Type, widest: number): string[] {
  const fits = (piece: string): boolean => textWidth(piece.trimEnd(), type) <= widest;
  const pieces = words
    .split(/(?<= )/)
    .flatMap((word) => (fits(word) ? word : word.split(/(?<=[-._/])/)))
    .flatMap((piece) => (textWidth(piece, type) <= 1.5 * widest ? piece : [...piece]));
  const lines: string[] = [];
  for (const piece of pieces)
    if (lines.length > 0 && fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  return lines.map((line) => line.trimEnd());
}
