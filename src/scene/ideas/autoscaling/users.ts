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
  const step = current <= 40 ? 5 : current <= 200 ? 25 : 125;
  const [to, from] = [services[0], workersOf(sheet)[0]];
  if (to === undefined) {
    sheet.add('no-service', text(centre(area), TEXT.noService, { width: area.width, lines: 4 }));
    return;
  }
  const crowd = Math.min(STOPS, Math.ceil(rate / step));
  const placeOf = (i: number) =>
    sheet.by(
      point(centre(area).x + (i % 2 === 0 ? -30 : 30), bottom(area) - 162 - Math.floor(i / 2) * 50),
      point(area.x + 18 + i * 28, area.y + 28),
    );
  const people = Array.from({ length: crowd }, (_, i) => person(placeOf(i), false, sheet.by(0.76, 0.62)));
  const [y, first, last] = sheet.by([bottom(area) - 74, area.x + 20, right(area) - 20], [area.y + 26, 282, 452]) as [
    number,
    number,
    number,
  ];
  const caption = text(sheet.by(point(centre(area).x, y - 42), point(area.x, area.y + 70)), TEXT.rate(rate), {
    ...{ width: sheet.by(area.width + 10, 240), size: BODY, isBold: true, align: sheet.by('middle', 'start') },
  });
  sheet.add('users', [people, caption], { label: TEXT.rate(rate) });
  if (!sheet.canAct) return;
  const xOf = scaleOf(0, STOPS * step, first, last);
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
  note(
    sheet,
    'rate',
    point(Math.min(xOf(rate), sheet.by(110, last)), y + 22),
    current > (STOPS * step) / 2 ? TEXT.tryLess : TEXT.tryMore,
    {
      ...{ side: 'below', width: 200 },
    },
  );
}
