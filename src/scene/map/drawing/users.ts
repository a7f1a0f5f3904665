/** The users' corner: how they fare, and the pipe by which they reach their Service. */

import { isGood } from '../../../model/traffic/served.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { saysOf } from '../../kit/cards/users.ts';
import { BAD, GOOD, INK, mix, SOFT } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, rect, right } from '../../kit/geometry.ts';
import type { Action, Wire } from '../../kit/scene.ts';
import { customers } from '../../kit/sheet/customers.ts';
import { faded, line, shifted } from '../../kit/sheet/marks.ts';
import { shopfrontOf } from '../../kit/sheet/shopfront.ts';
import { text, widestOf } from '../../kit/sheet/type.ts';
import { causeOf } from '../contents/failures.ts';
import { hasRules } from '../contents/index.ts';
import type { Note } from '../contents/notes.ts';
import { GAP, LINE, MARGIN } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { entranceArea, entranceId } from './bars.ts';
import { canConnect, USERS } from './connectors.ts';
import { addButton, type MapDrawing, noteText } from './shared.ts';

const FACES_WIDTH = 116;

export function addUsers(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const { users } = contents;
  const area = layout.users;
  const front = shopfrontOf(sheet);
  const percent = front?.percent ?? 100;
  const isBad = percent < 100;
  const failed = isBad ? front?.requests.findLast((one) => !isGood(one)) : undefined;
  const lost = users ? unansweredOf(users.total) : 0;
  const hasRecovered = lost > 0 && !isBad;
  const share = TEXT.users.served(percent);
  const isKeptWaiting =
    users?.inFlight.some(({ end }) => end === 'lost') || (users?.spec.waits && users.total.sent === 0);
  const beforeAnswer = isKeptWaiting ? TEXT.users.waiting : TEXT.users.sending;
  const title: Note = front
    ? { words: hasRecovered ? TEXT.users.servedNow(percent) : share, short: share, colour: isBad ? BAD : GOOD }
    : { words: users?.isAsking ? beforeAnswer : TEXT.users.none, colour: SOFT };
  const cause = failed && { words: causeOf(failed), colour: BAD };
  // A request whose packet was lost may still get through, and then the count falls.
  const isUndecided = users?.inFlight.some(({ end }) => end === 'lost');
  const earlier = isUndecided ? TEXT.users.lostOrWaiting : TEXT.users.lostEarlier;
  const total = lost > 0 ? { words: (hasRecovered ? earlier : TEXT.users.lost)(lost), colour: SOFT } : undefined;
  const control = controlOf(map, isBad);
  const isInside = !contents.isCompact && users?.isAsking && (users.spec.from ?? 'outside') !== 'outside';
  const origin = isInside ? { words: TEXT.users.inside, short: TEXT.users.insideShort, colour: SOFT } : undefined;
  const notes = [title, cause, total, origin].flatMap((note) => note ?? []);
  const room = area.width - FACES_WIDTH - GAP;
  const buttonWidth = control ? Math.min(sheet.by(room, room / 2), widestOf([control.words]) + 20) : 0;
  const width = room - sheet.by(0, buttonWidth + 4);
  const start = shifted(area, layout.street ? 66 : FACES_WIDTH + GAP, 13);
  const drawing = [
    !layout.street &&
      faded(
        customers(shifted(area, FACES_WIDTH / 2, 26), Math.min(percent, front?.pleased ?? 100), 0.72),
        front === undefined,
      ),
    notes
      .slice(0, control || sheet.isNarrow ? 2 : 3)
      .map((note, i) => noteText(shifted(start, 0, i * LINE), note, width)),
    !sheet.isNarrow &&
      !layout.street &&
      text(shifted(area, FACES_WIDTH / 2, 64), SHARED.users.title, { width: FACES_WIDTH, colour: SOFT }),
  ];
  const label = [
    `${SHARED.users.title}:`,
    users ? saysOf(users, undefined) : title.words,
    front && SHARED.users.share(percent),
    cause?.words,
  ]
    .filter(Boolean)
    .join(' ');
  const hasCustomers = layout.street !== undefined && front !== undefined;
  sheet.add(hasCustomers ? 'users/figures' : 'users', drawing, {
    area,
    label,
    tooltip: label,
    handle: rect(0, 0, FACES_WIDTH + width, 50),
    isPinned: !layout.street,
    glides: true,
    selects: { type: 'ghost', component: 'users' },
    connectsFrom: canConnect(map) ? USERS : undefined,
  });
  if (control) {
    const place = sheet.by(
      rect(start.x, area.y + 52, buttonWidth, 34),
      rect(right(area) - buttonWidth, area.y + 6, buttonWidth, 38),
    );
    addButton(sheet, 'users/button', place, control.words, {
      label: isBad && control.action.do === 'follow' ? SHARED.users.followFailed : control.words,
      action: control.action,
      isPinned: !layout.street,
    });
  }
  const pipes = pipesOf(map);
  sheet.wires.push(...pipes);
  // The pinned head covers the beginning of the pipes.
  for (const { points, colour, width: strokeWidth } of layout.street || contents.isCompact ? [] : pipes.slice(-1)) {
    const top = points[0] as Point;
    const stub = line([top, point(top.x, layout.headEnd)], { stroke: colour, strokeWidth });
    sheet.add('users/pipe', stub, { layer: 'card', isPinned: true });
  }
}

/** The one button sends the users to a Service, or follows one of their requests. */
function controlOf({ sheet, contents }: MapDrawing, isBad: boolean): { words: string; action: Action } | undefined {
  if (!sheet.offers('users/button')) return undefined;
  const { users, rows } = contents;
  const { selection } = sheet.focus;
  const bars = rows.filter(({ isSystem }) => !isSystem).flatMap((row) => row.bars);
  const selected = bars.find(({ key }) => selection?.type === 'object' && selection.key === key);
  if (selected && !(users?.isAsking && users.service === selected.key))
    return {
      words: SHARED.users.sendTo(selected.service.metadata.name),
      action: { do: 'send-requests', service: selected.key },
    };
  if (users?.isAsking)
    return users.total.sent === 0
      ? undefined
      : { words: SHARED.users.followOne, action: { do: 'follow', users: users.name, isBad } };
  const entrances = bars.flatMap((bar) => bar.entrances).filter(({ problem }) => !problem);
  const service =
    entrances.find(({ kind }) => kind === 'Ingress')?.key ??
    entrances[0]?.service ??
    bars.find((bar) => hasRules(bar.service))?.key;
  return service === undefined ? undefined : { words: SHARED.users.send, action: { do: 'send-requests', service } };
}

/** Requests that a pod sends are calls, and start at its row. */
function pipesOf({ sheet, contents, layout }: MapDrawing): Wire[] {
  const pipes: Wire[] = [];
  const askers = sheet.state.users.filter(({ isAsking, spec }) => isAsking && !spec.from?.startsWith('Pod/'));
  const x = sheet.by(MARGIN + 4, 9);
  for (const row of layout.rows)
    for (const bar of row.bars) {
      const isReached = ({ name }: UsersView): boolean =>
        contents.requests.some(({ users, pod }) => users === name && row.shown.some(({ key }) => key === pod));
      const routed = bar.entrances.findIndex(({ key }) =>
        askers.some((one) => one.route === key && (isReached(one) || one.failure)),
      );
      const direct = askers.find(({ service }) => service === bar.key);
      if (routed < 0 && direct === undefined) continue;
      const isOutside = (direct?.spec.from ?? 'outside') === 'outside';
      const index =
        routed >= 0
          ? routed - Number(bar.entrances[routed - 1]?.kind === 'Gateway')
          : bar.entrances.findIndex(({ key }) => isOutside && key === bar.key);
      const entrance = bar.entrances[index];
      const { y } = centre(entrance ? entranceArea(row, bar, index) : bar.area);
      pipes.push({
        id: `users ${bar.id}`,
        from: 'users',
        to: entrance ? entranceId(entrance) : bar.id,
        points: [
          point(x, layout.street && shopfrontOf(sheet) ? bottom(layout.street) - GAP : layout.users.y + 52),
          point(x, y),
          point(bar.area.x, y),
        ],
        colour: mix(row.colour, 75, INK),
        width: sheet.by(9, 6),
      });
    }
  return pipes;
}
