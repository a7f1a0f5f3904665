/** What all components share: a card with a tile and a name, and a switch. */

import { type ArchitecturePart, CHOSEN_PART } from '../../../model/architecture.ts';
import { unbreakable } from '../../../words/writing.ts';
import {
  ACTING_SURFACE,
  BAD,
  BAD_SURFACE,
  BRAND,
  INK,
  mix,
  ON_BRAND,
  OUTLINE,
  SOFT,
  SURFACE,
  TRACK,
  WIRE,
} from '../../kit/colours.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { textWidth } from '../../kit/drawing/measure.ts';
import { bottom, centre, inset, type Point, point, type Rect, right } from '../../kit/geometry.ts';
import type { Colour } from '../../kit/scene.ts';
import { NODE_BAR, ON_NODE_BAR } from '../../kit/sheet/colours.ts';
import { around, type BoxPaint, box, type Drawing, disc, icon, line } from '../../kit/sheet/marks.ts';
import { reworded } from '../../kit/sheet/own-words.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, text } from '../../kit/sheet/type.ts';
import { switchOf } from '../drawing/switches.ts';
import { LINE, TARGET, widthOf } from '../measures.ts';
import { type Hero, isOut, type Mood, statusOf } from './cast.ts';
import { type Card, lineHeight } from './layout.ts';
import { PROGRAMS, WORDS } from './text.ts';

const ICONS: Readonly<Record<ArchitecturePart, IconName>> = {
  apiserver: 'apiserver',
  etcd: 'etcd',
  'controller-manager': 'controller-manager',
  scheduler: 'scheduler',
  'cloud-controller-manager': 'cloud',
  kubelet: 'kubelet',
  containerd: 'containerd',
  'kube-proxy': 'filter',
};

interface Look {
  readonly card: BoxPaint;
  readonly tile: BoxPaint;
  readonly sign: Colour;
  readonly ink: Colour;
}

const PLAIN = { fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.6 };

export const LOOKS: Readonly<Record<Mood, Look>> = {
  works: { card: PLAIN, tile: { fill: NODE_BAR }, sign: ON_NODE_BAR, ink: INK },
  acts: {
    card: { fill: ACTING_SURFACE, stroke: BRAND, strokeWidth: 3 },
    tile: { fill: BRAND },
    sign: ON_BRAND,
    ink: BRAND,
  },
  waits: { card: PLAIN, tile: { fill: TRACK }, sign: SOFT, ink: SOFT },
  stopped: {
    card: { fill: BAD_SURFACE, stroke: BAD, strokeWidth: 3 },
    tile: { fill: SURFACE, stroke: BAD, strokeWidth: 2 },
    sign: mix(BAD, 40),
    ink: BAD,
  },
  dark: {
    card: { stroke: OUTLINE, strokeWidth: 1.6 },
    tile: { stroke: WIRE, strokeWidth: 1.6 },
    sign: WIRE,
    ink: SOFT,
  },
};

/** The API server is blue even at rest, but only what acts is filled with blue. */
export function lookOf({ part, mood }: Pick<Hero, 'part' | 'mood'>): Look {
  const look = LOOKS[mood];
  if (part === 'apiserver' && mood === 'works')
    return {
      card: { fill: SURFACE, stroke: BRAND, strokeWidth: 5 },
      tile: { fill: mix(BRAND, 14), stroke: BRAND, strokeWidth: 3 },
      sign: BRAND,
      ink: BRAND,
    };
  if (part === 'apiserver') return { ...look, card: { ...look.card, strokeWidth: 5 } };
  if (part !== 'cloud-controller-manager') return look;
  const stroke = look.card === PLAIN ? WIRE : look.card.stroke;
  return { ...look, card: { ...look.card, stroke, strokeWidth: 2.2, isDashed: true } };
}

/** A stopped one is crossed out, and one that waits has a pause sign, so that neither depends on colour. */
export function tileShape(area: Rect, hero: Pick<Hero, 'part' | 'mood'>): Drawing {
  const { tile, sign } = lookOf(hero);
  const arms = inset(area, 0.2 * area.width);
  const stroke = { stroke: BAD, strokeWidth: 0.1 * area.width, radius: 0 };
  const corner = point(right(area) - 7, bottom(area) - 7);
  return [
    box(area, { radius: 0.25 * area.width, ...tile }),
    icon(centre(area), ICONS[hero.part], 0.7 * area.width, sign),
    hero.mood === 'stopped' && [
      line([arms, point(right(arms), bottom(arms))], stroke),
      line([point(right(arms), arms.y), point(arms.x, bottom(arms))], stroke),
    ],
    hero.mood === 'waits' && [disc(corner, 11, { fill: SOFT }), icon(corner, 'pause', 15, SURFACE)],
  ];
}

/** A name breaks after a hyphen or between words, and its last line takes all that is left. */
function linesOf(name: string, size: number, width: number, most: number): string[] {
  const lines: string[] = [];
  for (const piece of name.split(/(?<=-)/).flatMap(unbreakable)) {
    const longer = `${lines.at(-1)}${piece}`;
    const fits = lines.length >= most || textWidth(longer.trim(), { size, isBold: true }) <= width;
    if (lines.length > 0 && fits) lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  return lines.map((one) => one.trim());
}

/** The name, and below it the first of the remarks that has room. */
export function wordsShape(hero: Hero, card: Card, ...remarks: readonly string[]): Drawing {
  const { words, align, nameSize, nameLines } = card;
  const { width } = words;
  const name = reworded(PROGRAMS[hero.part]);
  // Below a tile, a name takes the lines that it has. Beside one, it keeps clear of the switch.
  const room = align === 'start' ? width - 22 : Math.min(width, textWidth(name, { size: nameSize, isBold: true }) - 1);
  const lines = linesOf(name, nameSize, room, nameLines);
  const pitch = lineHeight(nameSize);
  const x = align === 'start' ? words.x : centre(words).x;
  const most = Math.min(2, Math.floor((words.height - lines.length * pitch) / (LINE - 3)));
  const isStopped = hero.mood === 'stopped';
  const style = {
    width,
    align,
    lines: most,
    grows: 'down',
    colour: isStopped ? BAD : SOFT,
    isBold: isStopped,
  } as const;
  // Two lines are about equally long, if they can be.
  const forms = (most > 0 ? remarks : []).flatMap((remark) => {
    const widths = widthOf(remark, isStopped) > width ? [Math.min(width, 0.62 * widthOf(remark)), width] : [width];
    return widths.map((own) => text(point(x, 0), remark, { ...style, width: own }));
  });
  const below = forms.find((marks) => marks.every(({ whole }) => !whole)) ?? [];
  // Beside a tile, the name has its middle where the tile has.
  const top = words.y + (align === 'start' ? (words.height - lines.length * pitch - below.length * (LINE - 3)) / 2 : 0);
  const title = { width, align, size: nameSize, isBold: true, isName: true, colour: lookOf(hero).ink };
  return [
    lines.map((one, i) => text(point(x, top + (i + 0.5) * pitch), one, title)),
    below.map((mark, i) => ({ ...mark, y: top + lines.length * pitch + SMALL / 2 + 2 + i * (LINE - 3) })),
  ];
}

/** `details` continue its spoken name. */
export function addCard(sheet: Sheet, hero: Hero, area: Rect, content: Drawing, details: readonly string[] = []): void {
  const { id, part, mood, isChosen, spokenName, addresses } = hero;
  const ground = [
    mood === 'acts' && box(inset(area, -6), { radius: 20, fill: mix(BRAND, 24, 'transparent') }),
    isChosen && box(inset(area, part === 'apiserver' ? -5 : -2), { radius: 17, stroke: INK, strokeWidth: 5 }),
    box(area, { radius: 14, ...lookOf(hero).card }),
  ];
  sheet.add(id, [ground, content], {
    area,
    layer: 'card',
    aliases: addresses.filter((address) => address !== id),
    label: [spokenName, statusOf(hero), ...details, isChosen && WORDS.chosen].filter(Boolean).join(', '),
    action: { do: 'choose', name: CHOSEN_PART, value: part },
    isActive: mood === 'acts',
  });
}

export const cornerOf = (area: Rect): Point => point(right(area) - 13, area.y + 13);

export function addQuietSwitch(sheet: Sheet, hero: Hero, at: Point): void {
  const { id, spokenName, addresses } = hero;
  if (!sheet.isAskedFor(`switch/${id}`)) return;
  const { isOn, label, action } = switchOf(sheet.state, spokenName, addresses);
  // What has lost its power comes back by its plug.
  if (isOn && isOut(hero)) return;
  const drawing = [
    disc(at, 11.5, isOn ? { fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.2 } : { fill: BAD }),
    icon(at, 'power', 15, isOn ? SOFT : SURFACE),
  ];
  sheet.add(`switch/${id}`, drawing, { area: around(at, TARGET), layer: 'control', label, tooltip: label, action });
}
