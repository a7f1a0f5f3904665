/** The card of a part: its Services, its name, its pods and its details. A name is wrapped, and never shortened. */
import { BRAND, INK, mix, ON_APP, OUTLINE, SOFT, SUNKEN, SURFACE, WIRE } from '../../kit/colours.ts';
import type { Type } from '../../kit/drawing/measure.ts';
import { type Items, space, text } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Colour, Paint } from '../../kit/scene.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import type { CardSize } from '../layout/place.ts';
import type { Arrow, Part, Row } from '../reading/parts.ts';
import {
  type Behaviour,
  type Block,
  type Blocks,
  beside,
  line,
  linesOf,
  NOTE,
  note,
  painted,
  sentence,
  stack,
} from './blocks.ts';
import { BAR_HEIGHT, BY_ROLE, glyph, junctionSign, STORE, serviceBar, signOf, TILE, tileItem } from './signs.ts';

export interface Card extends Block, CardSize {
  readonly behaviour?: Behaviour;
  /** Further names of a card that has no behaviour of its own. */
  readonly aliases?: readonly string[];
  /** Its size apart from what comes and goes. The plan of the layout depends only on this. */
  readonly usual?: CardSize;
  /** Takes its place where the arrows run from left to right. */
  readonly narrow?: Card;
}

/** What a running cluster puts in the place of what the manifests say. */
export interface Face {
  readonly colour?: Colour;
  readonly paint?: Paint;
  readonly bars?: readonly Block[];
  /** Before and after the name. */
  readonly lead?: Block;
  readonly control?: Block;
  readonly body?: Blocks;
  readonly behaviour?: Behaviour;
  readonly width?: number;
}

export const CARD_PAD = 10;
const NAME: Type = { size: 16, isBold: true };
const LEAST_WIDTH = 132;
const WIDEST = { line: 215, name: 250, list: 320 };
export const DASHED: Paint = { stroke: WIRE, strokeWidth: 1.5, isDashed: true };
const PLAIN: Paint = { fill: SURFACE, stroke: SOFT, strokeWidth: 1.25 };

const LOOKS: Readonly<Partial<Record<Part['type'], Paint & { readonly d?: string; readonly ink?: Colour }>>> = {
  users: { fill: INK, d: GLYPHS.users, ink: SURFACE },
  entrance: PLAIN,
  outside: { ...PLAIN, d: GLYPHS.cloud },
  api: { fill: mix(BRAND, 8), stroke: BRAND, strokeWidth: 1.5, d: GLYPHS.settings },
  absent: { ...DASHED, ink: SOFT },
  custom: { ...DASHED, fill: SURFACE },
  bundle: { fill: SUNKEN, stroke: OUTLINE, d: GLYPHS.layers, ink: SOFT },
};

export function cardOf(part: Part, face: Face = {}): Card {
  const { type, name, shortName = name, role = 'app' } = part;
  if (type === 'junction') return line([junctionSign], [], junctionSign.width);
  if (part.members)
    return painted(
      { fill: mix(INK, 6), stroke: type === 'group' ? SOFT : undefined },
      14,
      stack([sentence(name, WIDEST.list)], CARD_PAD, 6),
    );
  const {
    colour = BY_ROLE[role][1],
    bars = barsOf(part, colour),
    body = bodyOf(part),
    lead,
    control,
    behaviour,
  } = face;
  const { d, ink = INK, ...paint } = LOOKS[type] ?? { fill: mix(colour, 13), stroke: WIRE };
  const names = linesOf(shortName, NAME, WIDEST.name).map((words, i) =>
    line([d && (i === 0 ? glyph(d, ink, 17) : space(17)), text(words, { ...NAME, colour: ink })]),
  );
  const head = beside([lead, stack(names, 0, 1), control], 2, lead ? 1 : 0);
  const top = stack(bars);
  const indent = lead ? CARD_PAD + lead.width : 0;
  const isPill = type === 'users';
  const content = stack([top, stack([head, ...body], isPill ? 16 : CARD_PAD, type === 'workload' ? 3 : 7)]);
  const width = 2 * Math.ceil((face.width ?? Math.max(content.width, isPill ? 0 : LEAST_WIDTH)) / 2);
  return {
    ...painted({ ...paint, ...face.paint }, isPill || type === 'outside' ? 18 : BAR_HEIGHT / 2, content),
    width,
    entry: top.height > BAR_HEIGHT ? (bars[0]?.height ?? 0) / 2 : undefined,
    behaviour: behaviour && {
      ...behaviour,
      handle: control && rect(indent, top.height, width - indent - control.width - CARD_PAD, head.height + 3),
    },
  };
}

function barsOf({ ports = '', published, rows }: Part, colour: Colour): Block[] {
  const others = rows
    .filter(({ sign }) => sign === 'service')
    .map(({ name, note: says = '' }) => {
      const named = sentence(/^[a-z]\S*$/.test(name) ? `Service ${name}` : name, WIDEST.line, INK);
      const end = line([], [note(says, INK)]);
      return named.width + end.width > WIDEST.name ? stack([named, says && end]) : beside([named, end], 6, 0);
    });
  const own = line([note(published ?? 'Service', INK)], [!published?.includes(ports) && note(ports, INK)]);
  return [...(ports || published ? [own] : []), ...others].map((one) => serviceBar(colour, [one]));
}

export function bodyOf({ type, kind, role, signs = [], images = [], rows, stores = [] }: Part): Blocks {
  const [d, colour] = BY_ROLE[role ?? 'app'];
  return [
    type === 'workload'
      ? line([tileItem({ state: 'ready', colour, glyph: d }), note(kind ?? ''), ...signs.map(signOf)], [], TILE + 6)
      : kind && sentence(kind, WIDEST.line),
    ...images.map((image, i) => sentence(i === 0 ? image : `+ ${image}`, WIDEST.line)),
    ...rows.filter(({ sign }) => sign !== 'service').map((one) => rowBlock(one)),
    ...stores.map(storeBlock),
  ];
}

export function rowBlock(
  { sign, name, note: says, isList }: Row,
  widest: number = isList || sign === 'address' ? WIDEST.list : WIDEST.line,
): Block {
  const hasSign = sign !== 'text' && sign !== 'address';
  const lines = linesOf(name, { size: NOTE }, widest).map(
    (words, i): Items => [hasSign && (i === 0 ? signOf(sign) : space(15)), note(words, INK)],
  );
  const last = lines.pop() ?? [];
  const whole = line(last, [says && note(says)]);
  const end = says && whole.width > widest + 25 ? [line(last), stack([sentence(says, widest - 20)], 20)] : [whole];
  return stack([...lines.map((items) => line(items)), ...end]);
}

function storeBlock({ type, to: { name, shortName = name, kind = '', rows } }: Arrow): Block {
  const volume = rows.find(({ sign }) => sign === 'volume');
  const says = [/×.*/.exec(kind)?.[0], volume?.note ?? volume?.name].filter(Boolean).join(' ');
  const words = line([glyph(GLYPHS.database, ON_APP, 15), note(shortName, ON_APP), says && note(`· ${says}`, ON_APP)]);
  return stack([painted(type === 'guess' ? { ...STORE, ...DASHED } : STORE, 7, stack([words], 6, 2))], 0, 3);
}
