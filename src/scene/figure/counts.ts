/** The parts of a figure that count: the users with their requests, a counter and the clock. */

import type { Pod } from '../../model/api/generated/types.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { BAD, INK, SOFT } from '../kit/colours.ts';
import { bottom, centre, point, type Rect, right } from '../kit/geometry.ts';
import { GLYPHS } from '../kit/sheet/glyphs.ts';
import { around, glyph, shifted } from '../kit/sheet/marks.ts';
import { tile } from '../kit/sheet/pods.ts';
import { person } from '../kit/sheet/shapes.ts';
import { HUGE, TITLE } from '../kit/sheet/type.ts';
import { usersAmong } from './calls.ts';
import { INSET, line, roomFor, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { podTile } from './pod-group.ts';
import { WORDS } from './text.ts';

/** A film skips long waits. From here on the clock says so, even if the author has not asked for it. */
const LONG_MS = 90_000;

/** How many of the three people frown: the share of the recent requests that went to pods which now fail. */
export function sadOf({
  failing,
  received,
  isClosed,
}: Pick<FigureContext, 'failing' | 'received' | 'isClosed'>): number {
  if (isClosed) return 3;
  const total = (pods: readonly string[]): number => pods.reduce((sum, pod) => sum + (received.get(pod) ?? 0), 0);
  const pods = Object.keys(failing);
  return pods.length && Math.max(1, Math.round((3 * total(pods)) / (total([...received.keys()]) || 1)));
}

/** Three people, or the pod that sends the requests. The words stand above and below them, or else beside them. */
export function usersCard(context: FigureContext): Card {
  const { sheet, counter, parts, elapsedMs } = context;
  const flows = usersAmong(sheet.state.users, parts);
  const users = mainUsers(flows);
  const { from = '' } = users?.spec ?? {};
  const rate = Number(
    flows.reduce((all, { isAsking, spec }) => all + (isAsking ? (spec.perSecond ?? 1) : 0), 0).toFixed(1),
  );
  const client = from.startsWith('Pod/') ? sheet.state.object<Pod>(from) : undefined;
  const name = from.startsWith('Pod/') ? WORDS.client : WORDS.users;
  const pace = users?.isAsking ? [WORDS.perSecond(rate), WORDS.rate(rate), `${rate}/s`] : [WORDS.noRequests];
  const notes = counter ? [`${counter.value} ${counter.label}`] : pace;
  const style = { colour: counter?.isBad ? BAD : counter ? INK : SOFT, isBold: counter !== undefined };
  const sad = sadOf(context);
  const hasClock = parts.includes('clock') || context.isTimed || elapsedMs >= LONG_MS;
  const isHigh = ({ width }: Pick<Rect, 'width'>): boolean => width < 300;
  const core = (area: Rect): Rect => {
    const height = Math.min(58, area.height);
    return around(
      centre(area),
      client ? height : Math.min(2.2 * height, area.width * (isHigh(area) ? 0.9 : 0.3)),
      height,
    );
  };
  const draw = (area: Rect): void => {
    const own = core(area);
    const { x, y } = centre(own);
    const scale = Math.min(own.height / 62, own.width / 136);
    const who = client
      ? tile(centre(own), own.height, podTile(context, client))
      : [-1, 0, 1].map((i) => person(point(x + 46 * scale * i, y), i + 1 < sad, scale, i + 1));
    const beside = (area.width - own.width) / 2 - INSET;
    const said = isHigh(area)
      ? [
          words(point(x, own.y - 17), name, { width: area.width, isBold: true }),
          words(point(x, bottom(own) + 17), notes, { ...style, width: area.width, lines: 2, grows: 'down' }),
        ]
      : [
          words(point(own.x - INSET, y - (hasClock ? 13 : 0)), name, { width: beside, isBold: true, align: 'end' }),
          words(point(right(own) + INSET, y), notes, { ...style, width: beside, lines: 2, align: 'start' }),
        ];
    const at = isHigh(area) ? point(x - 26, own.y - 50) : point(own.x - 80, y + 13);
    const time = timeOf(elapsedMs);
    const face = [glyph(at, GLYPHS.clock, 22, SOFT), line(time, { colour: INK, isBold: true })(shifted(at, 17, 0), 66)];
    sheet.add('users', [who, said], {
      area: roomFor([who, said, hasClock && !isHigh(area) && face]),
      label: `${name}, ${notes[0]}`,
    });
    if (hasClock) sheet.add('clock', face, { area: roomFor(face), label: `${WORDS.clock} ${time}` });
  };
  return {
    id: 'users',
    objects: [],
    width: 128,
    height: 162,
    heightAt: (width) => (!isHigh({ width }) ? 58 : hasClock ? 184 : 162),
    core,
    draw,
  };
}

/** A large number, with what it counts below it or beside it. */
function numberCard({ sheet }: FigureContext, id: string, value: string, unit: string, isBad = false): Card {
  const draw = (area: Rect): void => {
    const { x, y } = centre(area);
    const { width } = area;
    const style = { colour: isBad ? BAD : INK, isBold: true, isName: true };
    const drawing =
      area.height >= 90
        ? [
            words(point(x, y - 18), value, { ...style, width, size: HUGE }),
            words(point(x, y + 14), unit, { width, colour: SOFT, lines: 2, grows: 'down' }),
          ]
        : [
            words(point(x - 6, y), value, { ...style, width: width / 2 - 6, size: TITLE, align: 'end' }),
            line(unit)(point(x + 6, y), width / 2 - 6),
          ];
    sheet.add(id, drawing, { area, label: id === 'clock' ? `${WORDS.clock} ${value}` : `${value} ${unit}` });
  };
  return { id, objects: [], height: 100, draw };
}

export function counterCard(context: FigureContext): Card {
  const { value = 0, label = '', isBad } = context.counter ?? {};
  return numberCard(context, 'counter', `${value}`, label, isBad);
}

export function timeOf(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`;
}

export const clockCard = (context: FigureContext): Card =>
  numberCard(context, 'clock', timeOf(context.elapsedMs), WORDS.minutes);
