/** Below the diagram: what several workloads use, and then the ConfigMaps and Secrets of each. */
import { OUTLINE, SOFT } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { group, type Item, text } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';
import type { Row, Shared, Sign } from '../reading/parts.ts';
import { fewNames, fewOf } from '../reading/workloads.ts';
import { isSetting } from '../simplifying/shared.ts';
import { WORDS } from '../text.ts';
import { linesOf, NOTE } from './blocks.ts';
import { signOf } from './signs.ts';

const PAD = 16;
const LINE = 20;
const BETWEEN = 12;
/** A longer table would outweigh the picture, so it only lists the names. */
const MOST_ROWS = 9;
const MOST_LISTED = 8;
const MOST_IN_ROW = 4;
const WIDEST_NAME = 200;
const STYLE = { size: NOTE, colour: SOFT };
/** A narrower table has one column of workloads. */
const LEAST_FOR_TWO = 700;

/** The lines of a row's two cells. */
type Cells = readonly [readonly Item[], readonly Item[]];

export function tableOf(all: readonly Shared[], x: number, y: number, width: number): Box | undefined {
  if (all.length === 0) return undefined;
  const inner = width - 2 * PAD;
  const isLong = all.length > MOST_ROWS;
  const shared = all
    .map((one) => ({ ...one, rows: one.rows.filter((row) => !isLong || !isSetting(row)) }))
    .filter(({ isOwn, rows }) => !isOwn && rows.length > 0);
  const own = isLong ? [] : all.filter(({ isOwn }) => isOwn);
  const marks: Mark[] = [];
  /** Returns where the rows end. */
  const draw = (rows: readonly Cells[], left: number, first: number): number => {
    const column = columnAfter(rows.flatMap(([lines]) => lines));
    return rows.reduce((top, cells) => {
      for (const [n, lines] of cells.entries())
        marks.push(...lines.flatMap((line, i) => line.draw(left + n * column, top + (i + 0.5) * LINE)));
      return top + heightOf([cells]);
    }, first);
  };
  let end = draw(sharedRows(shared, inner), PAD, 8);
  if (shared.length > 0 && (isLong || own.length > 0)) {
    marks.push({ type: 'path', d: `M${PAD} ${end + 3}h${inner}`, stroke: OUTLINE, strokeWidth: 0.5 });
    end += 9;
  }
  const half = Math.ceil(own.length / 2);
  const each = Math.floor(inner / 2);
  const whole = ownRows(own, inner);
  const halves = [own.slice(0, half), own.slice(half)].map((some) => ownRows(some, each - BETWEEN));
  const isSplit = width >= LEAST_FOR_TWO && Math.max(...halves.map(heightOf)) < 0.8 * heightOf(whole);
  end = Math.max(...(isSplit ? halves : [whole]).map((rows, i) => draw(rows, PAD + i * each, end)));
  if (isLong)
    end = draw(
      listsOf(
        all.toSorted((a, b) => +!b.isOwn - +!a.isOwn).flatMap(({ rows }) => rows),
        inner,
      ),
      PAD,
      end,
    );
  const area = rect(x, y, width, end + 5);
  const label = all.map((one) => `${one.rows.map(({ name }) => name).join(', ')}: ${WORDS.shared.by(one.users)}`);
  const outline = ground(area, 12, { stroke: OUTLINE });
  return { id: 'shared', layer: 'item', ...area, marks: [outline, ...marks], label: label.join('. ') };
}

const heightOf = (rows: readonly Cells[]): number =>
  rows.reduce((sum, [left, right]) => sum + Math.max(left.length, right.length) * LINE + 3, 0);

const columnAfter = (lines: readonly Item[]): number => Math.max(0, ...lines.map(({ width }) => width)) + BETWEEN;

const wrapped = (words: string, widest: number, isBold = false): Item[] =>
  linesOf(words, { ...STYLE, isBold }, widest).map((line) => text(line, { ...STYLE, isBold }));

function sharedRows(all: readonly Shared[], width: number): Cells[] {
  const spare = width - columnAfter(all.map(({ users }) => text(WORDS.shared.by(users), STYLE))) - 1;
  const lefts = all.map(({ rows }) => flowed(rows, Math.max(spare, 0.5 * width)));
  const room = width - columnAfter(lefts.flat());
  return all.map(({ users }, i) => [lefts[i] ?? [], wrapped(WORDS.shared.by(users), room)]);
}

function listsOf(rows: readonly Row[], width: number): Cells[] {
  const signs = (['config', 'secret'] as const).filter((sign) => rows.some((row) => row.sign === sign));
  const heads = signs.map((sign) => group([signOf(sign), ...wrapped(WORDS.signs[sign], width, true)], 4));
  return signs.map((sign, i) => {
    const names = rows.flatMap((row) => (row.sign === sign ? `${row.name} ${row.note ?? ''}`.trim() : []));
    return [heads.slice(i, i + 1), wrapped(fewNames(names, MOST_LISTED), width - columnAfter(heads))];
  });
}

function ownRows(all: readonly Shared[], width: number): Cells[] {
  const lefts = all.map(({ users }) => wrapped(users, Math.min(WIDEST_NAME, 0.4 * width), true));
  const room = width - columnAfter(lefts.flat());
  return all.map(({ rows }, i) => [lefts[i] ?? [], flowed(rows, room)]);
}

function flowed(rows: readonly Row[], widest: number): Item[] {
  const few = [...new Set(rows.map(({ sign }) => sign))].flatMap((sign) =>
    fewOf(
      rows.filter((row) => row.sign === sign),
      MOST_IN_ROW,
    ),
  );
  const items = few.flatMap(({ sign, name, note }) =>
    wrapped(note ? `${name} ${note}` : name, widest - 20).map((line, i) =>
      group([i === 0 && signOf(sign as Sign), line], 4),
    ),
  );
  const lines: Item[] = [];
  for (const item of items) {
    const longer = lines.length > 0 && group([lines.at(-1) as Item, item], BETWEEN);
    if (longer && longer.width <= widest) lines[lines.length - 1] = longer;
    else lines.push(item);
  }
  return lines;
}
