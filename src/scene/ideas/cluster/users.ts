/** The app's users, for whom all of this is done. */
import { destinationsOf, mainUsers } from '../../../model/requests.ts';
import { percentNow } from '../../../model/tallies.ts';
import { BAD, BRAND, GOOD } from '../../colours.ts';
import { type Point, point } from '../../geometry.ts';
import { shifted } from '../kit/marks.ts';
import { cross, person, pipe } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TITLE, text } from '../kit/type.ts';
import { TEXT } from './text.ts';

/** Above the nodes, with a pipe to each pod that gets their requests. */
export function addUsers(sheet: Sheet, top: number, pods: ReadonlyMap<string, Point>): void {
  const users = mainUsers(sheet.state.users);
  const percent = users?.isAsking ? percentNow(users.seconds) : undefined;
  if (users === undefined || percent === undefined) return;
  const [x, bus] = [sheet.width / 2, top - 56];
  const sad = Math.ceil(((100 - percent) * 3) / 100 - 0.3) || Number(percent < 100);
  sheet.add('users', [
    text(point(x, 34), TEXT.users(percent), {
      width: sheet.width - 20,
      size: TITLE,
      isBold: true,
      colour: percent < 100 ? BAD : GOOD,
    }),
    [-1, 0, 1].map((i) => person(point(x + i * 66, 108), i + 1 < sad, 1.2)),
  ]);
  const wayTo = (at: Point): Point[] => [point(x, 152), point(x, bus), point(at.x, bus), at];
  const colour = sheet.apps.of(users.service)?.colour ?? BRAND;
  const ends = destinationsOf(sheet.state, users).toSorted((one, other) => Number(other.isBad) - Number(one.isBad));
  for (const { pod = '', isBad } of ends) {
    const at = pods.get(pod);
    if (at === undefined) continue;
    sheet.lines(`pipe/${pod}`, pipe(wayTo(at), isBad ? BAD : colour));
    if (isBad) sheet.add(`lost/${pod}`, cross(shifted(at, 0, -72)), { layer: 'control' });
  }
  for (const request of sheet.ask('requests', { users: users.name, most: 16 }) ?? []) {
    const at = pods.get(request.pod ?? '');
    if (at !== undefined) sheet.bead(request, wayTo(shifted(at, 0, request.end === 'answered' ? 0 : -72)), colour);
  }
}

/** Beside the control plane there is room only for how they fare. */
export function addUsersInBrief(sheet: Sheet, at: Point): void {
  const users = mainUsers(sheet.state.users);
  const percent = users?.isAsking ? percentNow(users.seconds) : undefined;
  if (percent === undefined) return;
  const style = {
    width: sheet.by(134, 200),
    colour: percent < 100 ? BAD : GOOD,
    isBold: true,
    align: sheet.by('middle', 'end'),
  } as const;
  sheet.add('users', text(at, TEXT.served(percent), style), { label: TEXT.users(percent) });
}
