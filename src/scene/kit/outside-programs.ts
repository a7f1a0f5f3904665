/** Real programs that have written to the cluster from the user's computer, such as a controller. */
import { isReadersProgram, programAt } from '../../model/machines/address.ts';
import { INK } from './colours.ts';
import { acting, CARD, ground } from './drawing/boxes.ts';
import { centred, icon, optional, text } from './drawing/row.ts';
import type { Roles } from './focus.ts';
import { columns, type Rect } from './geometry.ts';
import type { Box } from './scene.ts';
import { TEXT } from './text.ts';

const LEAST_WIDTH = 110;
const MOST_WIDTH = 232;

/** A box for each of the latest programs that fit side by side in the area. One that acts is always among them. */
export function programBoxes(addresses: readonly string[], roles: Roles, area: Rect): Box[] {
  const all = addresses.filter(isReadersProgram).sort((a, b) => Number(roles.acts(a)) - Number(roles.acts(b)));
  const shown = area.width < 60 ? [] : all.slice(-Math.max(1, Math.floor(area.width / LEAST_WIDTH))).sort();
  const cells = columns({ ...area, width: Math.min(area.width, shown.length * MOST_WIDTH) }, shown.length, 8);
  return shown.map((address, i) => {
    const cell = cells[i] as Rect;
    const name = programAt(address) ?? '';
    const isActive = roles.acts(address);
    const words = [
      optional(1, icon('controller-manager', INK)),
      text(name, { size: 13, colour: INK, isBold: true, isName: true }),
    ];
    return {
      id: address,
      layer: 'card',
      ...cell,
      isActive,
      label: TEXT.you.program({ name }),
      marks: [ground(cell, 8, isActive ? acting(CARD) : CARD), ...centred(6, cell.width - 6, cell.height / 2, words)],
    };
  });
}
