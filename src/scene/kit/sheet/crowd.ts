/** An app's users as a crowd, which grows with a slider for their requests and looks as it is served. */

import type { Service } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { LoadHistory, LoadPoint } from '../../../model/pictures/load.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { rateOf } from '../../../model/traffic/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { type App, selects } from '../apps.ts';
import { BAD, OUTLINE } from '../colours.ts';
import { bottom, type Point, point, type Rect, right } from '../geometry.ts';
import { includes } from '../staging.ts';
import { scaleOf } from './charts.ts';
import { knob, note } from './controls.ts';
import { CHART, failingShown, latestOf } from './load-chart.ts';
import { line, shifted } from './marks.ts';
import { workersOf } from './nodes.ts';
import { person } from './shapes.ts';
import type { Sheet } from './sheet.ts';
import { ownObjects } from './subjects.ts';
import { text } from './type.ts';

export interface Crowd {
  /** The key of the Service in front of the app. */
  readonly service: string | undefined;
  /** Those who ask for it, or all users where there is none. The slider belongs to the first. */
  readonly groups: readonly UsersView[];
  readonly history: LoadHistory | undefined;
  /** The last few seconds together. */
  readonly latest: LoadPoint;
}

const STOPS = 8;

export function crowdOf(sheet: Sheet, app: App | undefined, seconds: number): Crowd {
  const { users: all } = sheet.state;
  const services = ownObjects<Service>(sheet, 'Service')
    .filter((one) => app && selects(one, app))
    .map(keyIn);
  const asked = services.find((key) => all.some(({ service }) => service === key));
  // Users who ask for an address have no Service in their view.
  const groups = all.filter((one) =>
    asked ? one.service === asked : !one.isScript && (!one.service || app?.isSystem),
  );
  const service = asked ?? services[0];
  const history = sheet.ask('loadHistory', {
    seconds,
    ...((asked || groups.length === 0) && { service: service ?? '' }),
  });
  return { service, groups, history, latest: latestOf(sheet, history) };
}

/**
 * On a wide sheet it stands upright and is 190 wide. On a narrow one it lies across, and is 130 high. In a street it
 * always lies across, with the slider above the people.
 */
export function addCrowd(sheet: Sheet, { service, groups, latest }: Crowd, area: Rect, isInStreet = false): void {
  const by = <T>(upright: T, across: T): T => (isInStreet || sheet.isNarrow ? across : upright);
  const { now } = sheet.state;
  const users = groups.find(({ isScript }) => !isScript);
  const current = users ? rateOf(users) : 0;
  const others = groups.reduce((sum, one) => sum + (one === users ? 0 : rateOf(one)), 0);
  const rate = Number(sheet.choice('rate') ?? current);
  const step = Number(sheet.choice('ratePerUser') ?? (current <= 40 ? 5 : current <= 200 ? 25 : 125));
  const hasSlider = sheet.offers('rate') && (users ?? service) !== undefined;
  const along = by(
    scaleOf(0, STOPS * step, bottom(area) - 22, area.y + 56),
    scaleOf(0, STOPS * step, area.x + 22, right(area) - 22),
  );
  const placeOf = (value: number): Point =>
    by(point(area.x + 22, along(value)), point(along(value), isInStreet ? area.y + 54 : bottom(area) - 22));
  const count = Math.min(STOPS, Math.ceil((rate + others) / step));
  const failing = failingShown(sheet, latest);
  const unhappy = Math.ceil((count * failing) / 100);
  // Without a slider to keep to, they stand in the middle.
  const lift = hasSlider ? 0 : STOPS / 2 - Math.ceil(count / 2);
  const scale = isInStreet ? sheet.by(1.6, 1) : by(0.8, 0.72);
  const people = Array.from({ length: count }, (_, i) => {
    const at = by(
      point(area.x + 82 + 56 * (i % 2), along((i - (i % 2) + 1 + lift) * step)),
      point(along((i + 0.5) * step), isInStreet ? bottom(area) - 31 * scale : area.y + 58),
    );
    return person(at, i >= count - unhappy, scale, includes(sheet.focus, 'ornament') ? i : 0);
  });
  const words = CHART.rate(Math.round(10 * (rate + others)) / 10);
  const caption = text(shifted(area, 0, 14), words, {
    width: by(228, 280),
    isBold: true,
    align: 'start',
    isName: true,
  });
  const retries = groups.reduce(
    (sum, { seconds }) => sum + (seconds.findLast(({ at }) => at <= now - 1_000)?.retries ?? 0),
    0,
  );
  const again = text(by(point(area.x, bottom(area) + 16), point(right(area), area.y + 14)), CHART.retries(retries), {
    width: 176,
    isBold: true,
    colour: BAD,
    align: by('start', 'end'),
  });
  sheet.add('users', [people, caption, retries > 0 && latest.sent > 0 && again], {
    label: `${words}. ${CHART.failing(failing)}`,
    area,
  });
  if (!hasSlider) return;
  sheet.lines('track', line([placeOf(0), placeOf(STOPS * step)], { stroke: OUTLINE, strokeWidth: 8 }));
  const stops = [...new Set([...Array.from({ length: STOPS + 1 }, (_, i) => i * step), current])]
    .sort((one, other) => one - other)
    .map((one) => ({ ...placeOf(one), value: String(one), label: CHART.rate(one) }));
  const spec = users?.spec ?? { to: service ?? '', from: workersOf(sheet)[0] };
  const change: Act =
    rate === 0
      ? { act: 'stopAsking', name: users?.name }
      : { act: 'ask', users: { ...spec, name: users?.name, perSecond: rate } };
  knob(sheet, 'rate', placeOf(rate), by('down', 'across'), {
    label: CHART.knob,
    value: String(rate),
    stops,
    acts: rate === current ? [] : change,
  });
  if (rate > (STOPS * step) / 2) return;
  const target = by(shifted(placeOf(rate), 0, -22), shifted(placeOf(rate), 22));
  note(sheet, 'rate', target, CHART.tryMore, {
    side: by('above', 'right'),
    width: by(190, 230),
    lines: by(2, 1),
  });
}
