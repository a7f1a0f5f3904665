/** Below the diagram, the ConfigMaps, Secrets and claims that several workloads use. */
import { OUTLINE, SOFT } from '../colours.ts';
import { ground } from '../drawing/boxes.ts';
import { group, type Item, text } from '../drawing/row.ts';
import { rect } from '../geometry.ts';
import type { Box, Mark } from '../scene.ts';
import { linesOf, NOTE, rowLines } from './cards.ts';
import type { Shared } from './parts.ts';
import { WORDS } from './text.ts';

const [PAD, LINE, BETWEEN] = [16, 22, 14];
const MOST_ROWS = 8;

export function tableOf(all: readonly Shared[], x: number, y: number, width: number): Box | undefined {
  if (all.length === 0) return undefined;
  const inner = width - 2 * PAD;
  const style = { size: NOTE, colour: SOFT };
  const rows = all.slice(0, MOST_ROWS).map(({ rows: objects, users }) => ({
    left: flowed(
      objects.flatMap((row) => rowLines(row, 0.55 * inner - 60)),
      0.55 * inner,
    ),
    users: WORDS.shared.by(users),
  }));
  const rest = all.slice(MOST_ROWS).flatMap((one) => one.rows).length;
  if (rest > 0) rows.push({ left: [text(WORDS.more(rest), style)], users: '' });
  const column = Math.max(...rows.flatMap(({ left }) => left.map((line) => line.width))) + 2 * BETWEEN;
  const marks: Mark[] = [];
  let top = 0;
  for (const { left, users } of rows) {
    const right = linesOf(users, style, inner - column).map((line) => text(line, style));
    if (top > 0) marks.push({ type: 'path', d: `M${PAD} ${top}h${inner}`, stroke: OUTLINE, strokeWidth: 0.5 });
    const draw = (lines: readonly Item[], at: number): Mark[] =>
      lines.flatMap((line, i) => line.draw(at, top + 5 + (i + 0.5) * LINE));
    marks.push(...draw(left, PAD), ...draw(right, PAD + column));
    top += Math.max(left.length, right.length) * LINE + 10;
  }
  const area = rect(x, y, width, top);
  const label = all.map((one) => `${one.rows.map(({ name }) => name).join(', ')}: ${WORDS.shared.by(one.users)}`);
  const outline = ground(area, 12, { stroke: OUTLINE });
  return { id: 'shared', layer: 'item', ...area, marks: [outline, ...marks], label: label.join('. ') };
}

function flowed(items: readonly Item[], widest: number): Item[] {
  const lines: Item[] = [];
  for (const item of items) {
    const longer = lines.length > 0 && group([lines.at(-1) as Item, item], BETWEEN);
    if (longer && longer.width <= widest) lines[lines.length - 1] = longer;
    else lines.push(item);
  }
  return lines;
}
