/** Who has heard of a request's write through a watch. */

import { componentOf } from '../../../model/machines/address.ts';
import { listed } from '../../../words/lists.ts';
import { ACTING_SURFACE, BRAND, FAINT, INK, SOFT } from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { either, row } from '../../kit/drawing/row.ts';
import type { Rect } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';
import { nameOfPart } from './card.ts';
import type { Context } from './context.ts';
import { mono, small, spoken } from './lines.ts';
import { WORDS } from './text.ts';

const ROW = 22;
const WATCHERS = ['controller-manager', 'scheduler', 'others'] as const;
export const WATCHES_HEIGHT = WATCHERS.length * ROW - 2;

export function watchBoxes({ request }: Context, room: Rect): Box[] {
  const events = (request?.events ?? []).map(({ to, type }) => ({ component: componentOf(to), type }));
  return WATCHERS.map((watcher, i): Box => {
    const area = { ...room, y: room.y + i * ROW, height: ROW - 2 };
    const own = events.filter(({ component }) =>
      watcher === 'others' ? !WATCHERS.some((one) => one === component) : component === watcher,
    );
    const names = [...new Set(own.map(({ component }) => component))].map((name) =>
      WORDS.watches.times(name, own.filter(({ component }) => component === name).length),
    );
    const name = watcher === 'others' ? listed(names) || WORDS.watches.others : nameOfPart(watcher);
    const types = [...new Set(own.map(({ type }) => type))].join(', ');
    const heard = types
      ? mono(types, { colour: BRAND, isBold: true })
      : either(1, small(WORDS.watches.nothing), small('–'));
    const branch: Mark = {
      type: 'path',
      d: `M-8 ${area.height / 2}H0`,
      stroke: types ? BRAND : FAINT,
      strokeWidth: types ? 2 : 1,
    };
    const marks = [
      branch,
      ground(area, 6, types ? { fill: ACTING_SURFACE, stroke: BRAND } : INSET),
      ...row(
        8,
        area.width - 8,
        area.height / 2,
        [small(name, { colour: types ? INK : SOFT, isBold: types !== '' })],
        [heard],
      ),
    ];
    const says = [name, types || WORDS.watches.nothing];
    return { id: `watch/${watcher}`, layer: 'item', ...area, marks, ...spoken(WORDS.watches.name, says) };
  });
}
