/** A part of the picture in its own coordinates, and the small boxes that many such parts have. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { splitKey } from '../../../model/keys.ts';
import { BAD, FAINT, INK, SOFT, WARN, WIRE } from '../../kit/colours.ts';
import { ABSENT, acting, CARD, DOWN, ground } from '../../kit/drawing/boxes.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { shortenAmong } from '../../kit/drawing/names.ts';
import { code, type Item, icon, optional, row, SMALL, text } from '../../kit/drawing/row.ts';
import { type Rect, rect, type Size } from '../../kit/geometry.ts';
import type { Box, Mark, Paint, Wire } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import type { AppsContext } from './context.ts';
import type { Problem, Tile } from './notes.ts';

export interface Fragment extends Size {
  readonly boxes: readonly Box[];
  readonly wires: readonly Wire[];
}

export function moved(figure: Fragment, x: number, y: number): Fragment {
  return {
    ...figure,
    boxes: figure.boxes.map((box) => ({ ...box, x: box.x + x, y: box.y + y })),
    wires: figure.wires.map((wire) => ({ ...wire, points: wire.points.map((at) => ({ x: at.x + x, y: at.y + y })) })),
  };
}

export const note = (words: string, colour = FAINT): Item =>
  text(words, { size: SMALL, colour, isBold: colour === BAD });

export const nameOf = (name: string, size = 14): Item => text(name, { size, colour: INK, isBold: true, isName: true });

/** Where a name is shortened, it keeps the part that tells it from the others. */
export const nameAmong = (name: string, others: () => readonly string[], size: number): Item => ({
  ...nameOf(name, size),
  cut: (width) => nameOf(shortenAmong(name, others(), { size, isBold: true }, width), size),
});

export const ownNameOf = ({ store }: AppsContext, { kind, metadata }: KubernetesObject, size = 14): Item =>
  nameAmong(metadata.name, () => store.list(kind, metadata.namespace).map((one) => one.metadata.name), size);

export const spokenName = (key: string): string => {
  const { kind, namespace, name } = splitKey(key);
  return TEXT.named(kind, name, namespace || 'default');
};

/** A box that stands for an object. `says` follows the object's name when it is spoken. */
export function objectBox(
  { roles, selected }: AppsContext,
  key: string,
  area: Rect,
  marks: readonly Mark[],
  says: readonly (string | false | undefined)[],
): Box {
  const label = [spokenName(key), ...says].filter(Boolean).join(', ');
  const isActive = roles.concerns(key) || selected === key;
  return { id: key, layer: 'card', ...area, marks, label, tooltip: label, selects: { type: 'object', key }, isActive };
}

/** The outline of an object that the current step is about is strong. */
export const paintOf = ({ roles }: AppsContext, key: string, paint: Paint = CARD): Paint =>
  roles.concerns(key) ? { ...acting(paint, SOFT), strokeWidth: 1.5 } : paint;

export const TILE_HEIGHT = 54;
export const LINE_HEIGHT = 20;

/** An object with its kind, its name and a few words: in three lines, in two, or in one. */
export function tileBox(context: AppsContext, tile: Tile, area: Rect): Box {
  const { key, says, isMissing, isBad, tooltip } = tile;
  const { kind, name } = splitKey(key);
  const missing = isBad ? DOWN : { ...ABSENT, stroke: WIRE };
  const paint = isMissing ? missing : isBad ? acting(CARD, BAD) : paintOf(context, key);
  const [title, called, said] = [
    note(tile.title ?? kind),
    code(name, { size: SMALL, isBold: true }),
    note(says, isBad ? BAD : FAINT),
  ];
  const line = (y: number, ...items: Item[]): Mark[] => row(8, area.width - 6, y, items);
  const lines = (): Mark[] => {
    if (area.height >= TILE_HEIGHT) return [...line(12, title), ...line(27, called), ...line(42, said)];
    if (area.height > LINE_HEIGHT) return [...line(12, optional(1, title), called), ...line(27, said)];
    return line(LINE_HEIGHT / 2, isBad ? optional(1, title) : title, said);
  };
  const marks = [ground(area, area.height > LINE_HEIGHT ? 8 : 6, paint), ...lines()];
  return { ...objectBox(context, key, area, marks, [says, tooltip]), layer: 'item' };
}

/** Sentences one below the other, from the top of `room` on. */
export function problemBoxes(context: AppsContext, problems: readonly Problem[], room: Omit<Rect, 'height'>): Box[] {
  let { y } = room;
  return problems.map(({ key, says, isCertain }) => {
    const colour = isCertain ? BAD : WARN;
    const lines = wrap(says, { size: SMALL }, room.width - 20, 6);
    const area = rect(room.x, y, room.width, 15 * lines.length + 4);
    y += area.height;
    const marks = [
      ...icon('warning', colour, 13).draw(2, 10),
      ...lines.flatMap((line, i) => text(line, { size: SMALL, colour }).draw(20, 10 + 15 * i)),
    ];
    return { ...objectBox(context, key, area, marks, []), id: `problem/${key}`, label: says, tooltip: says };
  });
}

/** A small button that folds or unfolds something. */
export function toggle(name: string, value: string, sign: IconName, label: string, x: number, y: number): Box {
  const marks = icon(sign, SOFT, 14).draw(5, 12);
  const action = { do: 'choose', name, value } as const;
  return { id: `choose/${name}`, layer: 'control', ...rect(x, y, 24, 24), marks, label, tooltip: label, action };
}

/** Several workloads may need one object. The first box of it keeps its id, so that it glides, and wires follow the rest. */
export function withOwnIds(figure: Fragment, taken: Set<string>, owner: string): Fragment {
  const renamed = new Map<string, string>();
  const boxes = figure.boxes.map((box) => {
    let { id } = box;
    while (taken.has(id)) id = `${id}#${owner}`;
    if (!renamed.has(box.id)) renamed.set(box.id, id);
    taken.add(id);
    return id === box.id ? box : { ...box, id };
  });
  const wires = figure.wires.map((wire) => ({ ...wire, to: renamed.get(wire.to) ?? wire.to }));
  return { ...figure, boxes, wires };
}
