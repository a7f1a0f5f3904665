/** The app's users, with a slider for how many requests they send. */
import type { Act } from '../../../model/act.ts';
import type { Service } from '../../../model/api/generated/types.ts';
import { keyOfObject, selects } from '../../apps.ts';
import { OUTLINE } from '../../colours.ts';
import { bottom, centre, point, type Rect, right } from '../../geometry.ts';
import { scaleOf } from '../kit/charts.ts';
import { knob, note } from '../kit/controls.ts';
import { line } from '../kit/marks.ts';
import { workersOf } from '../kit/nodes.ts';
import { person } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { ownObjects } from '../kit/subjects.ts';
import { BODY, text } from '../kit/type.ts';
import type { Scaler } from './scaler.ts';
import { TEXT } from './text.ts';

const STOPS = 8;

export function addUsers(sheet: Sheet, { app }: Scaler, area: Rect): void {
  const services = ownObjects<Service>(sheet, 'Service')
    .filter((one) => app && selects(one, app))
    .map(keyOfObject);
  const users = sheet.state.users.find(({ service = '', isScript }) => !isScript && services.includes(service));
  const current = users?.isAsking ? (users.spec.perSecond ?? 1) : 0;
  const rate = Number(sheet.choice('rate') ?? current);
  const step = Number(sheet.choice('ratePerUser') ?? (current <= 40 ? 5 : current <= 200 ? 25 : 125));
  const [to, from] = [services[0], workersOf(sheet)[0]];
  if (to === undefined) {
    sheet.add('no-service', text(centre(area), TEXT.noService, { width: area.width, lines: 4 }));
    return;
  }
  const [y, first, last] = [bottom(area) - sheet.by(26, 24), area.x + 22, right(area) - sheet.by(300, 22)];
  const xOf = scaleOf(0, STOPS * step, first, last);
  const people = Array.from({ length: Math.min(STOPS, Math.ceil(rate / step)) }, (_, i) =>
    person(point(xOf((i + 0.5) * step), y - sheet.by(46, 44)), false, sheet.by(0.95, 0.7)),
  );
  const caption = text(sheet.by(point(last + 34, y), point(area.x, area.y + 14)), TEXT.rate(rate), {
    ...{ width: sheet.by(270, 460), size: BODY, isBold: true, align: 'start' },
  });
  sheet.add('users', [people, caption], { label: TEXT.rate(rate) });
  if (!sheet.canAct) return;
  sheet.lines('track', line([point(first, y), point(last, y)], { stroke: OUTLINE, strokeWidth: 8 }));
  const stops = [...new Set([...Array.from({ length: STOPS + 1 }, (_, i) => i * step), current])]
    .sort((one, other) => one - other)
    .map((one) => ({ ...point(xOf(one), y), value: String(one), label: TEXT.rate(one) }));
  const change: Act =
    rate === 0
      ? { act: 'stopAsking', name: users?.name }
      : { act: 'ask', users: { ...(users?.spec ?? { to, from }), name: users?.name, perSecond: rate } };
  knob(sheet, 'rate', point(xOf(rate), y), 'across', {
    label: TEXT.knob,
    value: String(rate),
    stops,
    acts: rate === current ? [] : change,
  });
  const isLow = xOf(rate) < (first + last) / 2;
  const [words, side] = isLow ? ([TEXT.tryMore, 'right'] as const) : ([TEXT.tryLess, 'left'] as const);
  note(sheet, 'rate', point(xOf(rate) + (isLow ? 22 : -22), y), words, { side, width: 250 });
}
