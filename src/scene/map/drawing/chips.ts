/** The objects that have no shape of their own: in their rows, on the users' way, and on the shelf. */

import { splitKey } from '../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, BRAND, INK, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { shorten } from '../../kit/drawing/measure.ts';
import { centre, clamp, inset, point, type Rect, right } from '../../kit/geometry.ts';
import { RADIUS } from '../../kit/scales.ts';
import { box, icon } from '../../kit/sheet/marks.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import type { Chip } from '../contents/chips.ts';
import { type Entrance, entranceId } from '../contents/entrances.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import { MARGIN } from '../layout/members.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { chipsOnShelf, pagerInFoot, pagerOf } from '../layout/shelf.ts';
import { BESIDE_PIPE } from '../layout/top.ts';
import { GAP, type Placed, RECORD, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { isSelected, leftOf, type MapDrawing, noteText, rightOf, selecting } from './shared.ts';
import { highlight } from './tree.ts';
import { wallOf } from './walls.ts';

/** A chip in a narrow gutter shows about so many letters of a name. */
const ALIKE = 8;

const isInServer = ({ layout }: MapDrawing): boolean => layout.side === 'plane' || layout.plane?.records !== undefined;

export function addChips(map: MapDrawing): void {
  const { layout } = map;
  const ids = new Set<string>();
  const add = (chip: Placed<Chip>, place: string, isPlain = isInServer(map)): void => {
    const id = chip.entrance ? entranceId(chip.entrance) : chip.key;
    // An object that affects several rows stands in each of them.
    addChip(map, ids.has(id) ? `${id}#${place}` : id, chip, isPlain);
    ids.add(id);
  };
  for (const chip of layout.top.entrances) add(chip, 'way', isBesidePipe(map, chip));
  for (const row of layout.rows) for (const chip of row.chips) add(aboveWall(map, row, chip), row.id);
  for (const chip of addShelf(map)) add(chip, 'shelf');
}

/** A node port is a caption. */
const isBesidePipe = ({ layout }: MapDrawing, { area }: Placed<Chip>): boolean =>
  !layout.top.street && Math.abs(area.x - layout.top.exit.x - BESIDE_PIPE) < 0.01;

/** A policy that has the line above its row to itself stands above its wall. */
function aboveWall(map: MapDrawing, row: PlacedRow, chip: Placed<Chip>): Placed<Chip> {
  if (!isPolicy(chip) || map.layout.side !== 'none' || row.table || row.chips.length > 1) return chip;
  const items = map.cells.get(row.id)?.flatMap((cell) => cell.items) ?? [];
  const [wall] = items.flatMap((item) => wallOf(map, item) ?? []);
  if (wall === undefined) return chip;
  const { area } = chip;
  const x = clamp(centre(wall).x - area.width / 2, area.x, right(row.cells) - GAP - area.width);
  return { ...chip, area: { ...area, x } };
}

const isPolicy = ({ key }: Chip): boolean => key.startsWith('NetworkPolicy/');

/** In the API server it is plain, as a line of the table. */
function addChip({ sheet, contents, drawn }: MapDrawing, id: string, chip: Placed<Chip>, isPlain: boolean): void {
  const { key, kind, name, status = '', isBad, entrance, area } = chip;
  const margin = isPlain ? 0 : MARGIN;
  const { y } = centre(area);
  const isNamed = entrance?.key !== entrance?.service || !entrance ? contents.roles.concerns(key) : false;
  const taken = status === '' ? 0 : Math.min(area.width * 0.6, widthOf(status, true) + GAP);
  const width = area.width - taken - 2 * margin;
  const short = shorten(name, { size: SMALL, isBold: true }, width - widthOf(`${kind} `) - 2, hasTwin(contents, chip));
  // The kind says more than the end of the name does, except of an entrance or of what somebody has to repair.
  const dropsKind = short !== name && (entrance !== undefined || isBad);
  const ground = chip.colour ? mix(chip.colour, 20) : SURFACE;
  // Where walls are drawn, a policy has their edge.
  const edge =
    isPolicy(chip) && contents.parts.has('status') ? { colour: INK, width: 4 } : { colour: OUTLINE, width: px(1) };
  const drawing = [
    isPlain
      ? isNamed && highlight(area)
      : box(area, {
          radius: px(RADIUS.s),
          fill: isBad ? BAD_SURFACE : ground,
          stroke: isBad ? BAD : isNamed ? BRAND : edge.colour,
          strokeWidth: isNamed || isBad ? px(1.5) : edge.width,
        }),
    named(point(area.x + margin, y), dropsKind || !short ? '' : kind, dropsKind ? name : short || kind, {
      width,
      size: SMALL,
      align: 'start',
      colour: isPlain && isBad ? BAD : INK,
    }),
    noteText(point(right(area) - margin, y), { words: status, colour: isBad ? BAD : SOFT }, taken - GAP, 'end'),
  ];
  if (entrance === undefined) drawn.spots.set(key, point(right(area) + 2, area.y + 7));
  const label = [`${splitKey(key).kind} ${name}`, status].filter(Boolean).join(', ');
  sheet.add(id, drawing, {
    area: isPlain ? inset(area, -2, 0) : area,
    label,
    tooltip: label,
    glides: true,
    aliases: ['lists/others'],
    selects: selecting(key),
    isActive: isNamed,
    ...(entrance && entranceOptions(entrance)),
  });
}

/** Another chip's name begins like its own, so only their ends tell them apart. */
const hasTwin = ({ rows, shelf }: Contents, { key, kind, name }: Chip): boolean =>
  [...shelf, ...rows.flatMap(({ chips }) => chips)].some(
    (one) => one.key !== key && one.kind === kind && !one.entrance && one.name.startsWith(name.slice(0, ALIKE)),
  );

function entranceOptions({ key, service, kind, words, problem, health }: Entrance): BoxOptions {
  const title = key === service ? kind : `${kind} ${splitKey(key).name}`;
  const label = [title, words, problem ?? health].filter(Boolean).join(', ');
  return {
    label,
    tooltip: label,
    aliases: kind === SHARED.balancer.title ? ['cloud/balancer'] : [],
    opens: `idea/${key === service ? 'entrances' : 'routes'}/${key}`,
  };
}

/** Returns the chips that it shows. Those for which a row has no room come first while that row is selected or named. */
function addShelf(map: MapDrawing): Placed<Chip>[] {
  const { sheet, contents, layout } = map;
  const { shelf } = layout;
  const foot = shelf.isInFoot ? layout.plane?.nodes : undefined;
  if (shelf.height === 0 && foot === undefined) return [];
  const lowered = (area: Rect): Rect => ({
    ...area,
    y: foot ? centre(foot).y - area.height / 2 : area.y + shelf.y + (layout.side === 'plane' ? 7 : 2),
  });
  const isAlone =
    isInServer(map) &&
    !foot &&
    !shelf.isOpen &&
    contents.shelf.length === 0 &&
    layout.rows.every(({ chips, related }) => chips.length === related.length);
  if (contents.system && shelf.system)
    addSystem(map, contents.system, lowered(isAlone ? { ...shelf.room, height: RECORD } : shelf.system), isAlone);
  const hidden = layout.rows.flatMap((row) =>
    row.related.filter((chip) => !row.chips.some(({ key }) => key === chip.key)).map((chip) => ({ chip, row })),
  );
  const matters = ({ chip, row }: (typeof hidden)[number]): boolean =>
    chip.isBad || row.isSelected || isSelected(sheet, chip.key) || contents.roles.concerns(chip.key);
  const chipsOf = (some: typeof hidden): Chip[] => some.map(({ chip }) => chip);
  const all = shelf.isFixed ? contents.shelf : [...contents.shelf, ...chipsOf(hidden)];
  const wanted = shelf.isOpen ? all : [...chipsOf(hidden.filter(matters)), ...contents.shelf];
  const more = new Set(all.map(({ key }) => key)).size;
  const shown = foot ? [] : chipsOnShelf(shelf, wanted, more > wanted.length);
  const left = more - new Set(shown.map(({ key }) => key)).size;
  if (!shelf.isFixed && (shelf.isOpen || left > 0)) {
    const words = shelf.isOpen ? TEXT.shelf.fewer : TEXT.shelf.objects(left);
    const hasLine = shown.every(({ area }) => area.y > 0);
    const place = lowered(foot ? pagerInFoot(shelf) : pagerOf(shelf, hasLine ? widthOf(words) + GAP : undefined));
    const isFirst = hasLine && isInServer(map) && !foot;
    const area = isFirst ? { ...place, x: shelf.room.x } : place;
    const note = { words, short: shelf.isOpen ? words : TEXT.shelf.more(left), shortest: `+${left}`, colour: SOFT };
    sheet.add(
      'shelf',
      isFirst ? noteText(leftOf(area), note, area.width) : noteText(rightOf(area), note, area.width, 'end'),
      {
        area,
        layer: 'control',
        label: words,
        aliases: ['lists/pager'],
        action: { do: 'choose', name: 'shelf', value: shelf.isOpen ? 'folded' : 'open' },
      },
    );
  }
  return shown.map((chip) => ({ ...chip, area: lowered(chip.area) }));
}

/** It turns red while one of the system's pods is in trouble. With a line of its own, it also counts them. */
function addSystem({ sheet }: MapDrawing, { id, shown }: ShownRow, area: Rect, hasLine: boolean): void {
  const troubled = shown.filter(({ tone, word }) => tone === BAD && word !== undefined).length;
  const colour = troubled > 0 ? BAD : SOFT;
  const { y } = centre(area);
  const count = troubled > 0 ? TEXT.pod.troubled(troubled, shown.length) : SHARED.pods(shown.length);
  const title = hasLine ? widthOf(TEXT.systemPods) : 0;
  const drawing = [
    hasLine && text(leftOf(area), TEXT.systemPods, { width: title, align: 'start', colour: SOFT }),
    text(point(right(area) - 22, y), hasLine ? count : TEXT.systemPods, {
      width: area.width - 22 - title,
      isName: true,
      align: 'end',
      colour,
      isBold: troubled > 0,
    }),
    icon(point(right(area) - 9, y), troubled > 0 ? 'warning' : 'next', 18, colour),
  ];
  const label = TEXT.unfold(TEXT.systemPods, count);
  sheet.add(id, drawing, {
    area,
    layer: 'control',
    label,
    tooltip: label,
    aliases: ['lists/system'],
    pods: shown.map(({ key }) => key),
    action: { do: 'choose', name: id, value: 'open' },
  });
}
