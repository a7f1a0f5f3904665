/** The users of an app, and what became of their requests. */

import type { Service } from '../../../model/api/generated/types.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { entryOf, rateOf } from '../../../model/traffic/requests.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import { ANY_NODE } from '../../../model/views/users.ts';
import { BAD, GOOD, INK, mix, TRACK } from '../colours.ts';
import { acting, button, CARD, ground } from '../drawing/boxes.ts';
import { type Item, icon, optional, row, SMALL, space, text, title } from '../drawing/row.ts';
import { bottom, type Rect, rect, right } from '../geometry.ts';
import type { Action, Box, Mark } from '../scene.ts';
import { TEXT } from '../text.ts';
import type { Context } from './context.ts';
import { paragraph } from './part.ts';

/** With less room beside the button, only an ellipsis would be left. */
const LEAST_WORDS = 30;

/** `offered` is the key of the Service, Ingress or Gateway to which its button sends requests. */
export function usersBoxes(context: Context, area: Rect, offered = entrance(context)): Box[] {
  const { users, roles, hasControls, state } = context;
  const says = saysOf(users, offered);
  const isStrip = area.height < 60;
  const isAsked = users !== undefined && users.total.sent > 0;
  const percent = users?.served?.percent;
  const isBad = percent !== undefined && percent < 100;
  const { caption, action } = controlOf(context, offered, isBad);
  const keyWidth = Math.min(title(caption, SMALL).width + 20, 124);
  const key = rect(right(area) - 9 - keyWidth, bottom(area) - (isStrip ? 35 : 33), keyWidth, 26);
  const control = hasControls && action ? [button('users/button', key, caption, action, { size: SMALL })] : [];
  const caller = users?.spec.from?.startsWith('Pod/') ? splitKey(users.spec.from).name : undefined;
  const name = [
    icon('users', INK, 18),
    caller === undefined
      ? title(TEXT.users.title)
      : text(TEXT.named('Pod', caller, 'default'), { size: 14, colour: INK, isBold: true, isName: true }),
  ];
  const from = 12;
  const to = area.width - 12;
  const taken = control.length > 0 && space(keyWidth - 4);
  const marks: Mark[] = [ground(area, 12, roles.acts('users') ? acting(CARD, INK) : CARD)];
  if (!isAsked) {
    const room = rect(from, 34, to - from, Math.max(60, area.height - 68));
    // A long name may leave no room for the sentence.
    const whole = paragraph(says, room);
    const words = isStrip
      ? row(from, to, 22, [...name, optional(1, text(says, { size: SMALL }))], [taken])
      : [...row(from, to, 20, name), ...(whole.length > 0 ? whole : paragraph(TEXT.users.noRequests, room))];
    marks.push(...words);
  } else {
    const rate = optional(4, text(TEXT.users.rate(rateOf(users)), { size: SMALL }));
    const share = [
      title(percent === undefined ? '–' : `${percent}%`, isStrip ? 17 : 24, isBad ? BAD : INK),
      optional(1, text(TEXT.users.answered)),
    ];
    // A drill has users at every entrance, and its report and captions count them all.
    const failed = (users.spec.isShown ? state.users : [users]).reduce(
      (sum, { total }) => sum + unansweredOf(total),
      0,
    );
    const lost = optional(
      3,
      text(failed > 0 && !isBad ? TEXT.users.failedEarlier(failed) : TEXT.users.failed(failed), { size: SMALL }),
    );
    const entry = entryOf(state, users);
    const whom =
      state.machine(entry ?? '')?.powered === false
        ? text(TEXT.users.entryOff, { size: SMALL, colour: BAD })
        : text(
            TEXT.users.to(
              users.service === undefined ? (users.spec.host ?? users.spec.to) : splitKey(users.service).name,
            ),
            {
              size: SMALL,
            },
          );
    const minute = (width: number): Item => lastMinute(users, state.now, width);
    marks.push(
      ...(isStrip
        ? row(
            from,
            to,
            22,
            [...name, optional(2, whom), ...share, lost, rate],
            [optional(2, minute(180), minute(90), minute(60)), taken],
            10,
          )
        : [
            ...row(from, to, 19, name, [rate]),
            ...row(from, to, 48, share, [lost]),
            ...row(from, to, 79, [minute(to - from)]),
            ...row(from, to, 112, [(!taken || to - from - keyWidth >= LEAST_WORDS) && whom], [taken]),
          ]),
    );
  }
  const label = `${TEXT.users.title}: ${says}${percent === undefined ? '' : ` ${TEXT.users.share(percent)}`}`;
  const handle =
    isStrip && control.length > 0
      ? rect(0, 0, key.x - area.x, area.height)
      : isStrip
        ? undefined
        : rect(0, 0, area.width, 96);
  return [
    {
      id: 'users',
      layer: 'card',
      ...area,
      marks,
      label,
      handle,
      isActive: roles.acts('users'),
      selects: { type: 'ghost', component: 'users' },
    },
    ...control,
  ];
}

/** The users' one button sends them to the Service that is open, or follows one of their requests. */
export function controlOf(
  { users, service }: Context,
  offered: string | undefined,
  isBad: boolean,
): { caption: string; action?: Action } {
  if (users === undefined || (users.total.sent === 0 && !users.isAsking))
    return {
      caption: TEXT.users.send,
      action: offered === undefined ? undefined : { do: 'send-requests', service: offered },
    };
  if (users.total.sent === 0) return { caption: TEXT.users.send };
  if (service !== undefined && users.service !== undefined && service !== users.service && !isSystemKey(service))
    return { caption: TEXT.users.sendTo(splitKey(service).name), action: { do: 'send-requests', service } };
  return { caption: TEXT.users.followOne, action: { do: 'follow', users: users.name, isBad } };
}

/** The Service that users would call: the selected one, or the one that is open to the outside. */
function entrance({ state, services, service, focus }: Context): string | undefined {
  const own = services.filter((key) => !isSystemKey(key));
  if (focus.selection?.type === 'object' && own.includes(focus.selection.key)) return focus.selection.key;
  const ofType = (type: string): string | undefined =>
    own.find((key) => state.object<Service>(key)?.spec?.type === type);
  return ofType('LoadBalancer') ?? ofType('NodePort') ?? own.find((key) => key === service) ?? own[0];
}

export function saysOf(users: UsersView | undefined, offered: string | undefined): string {
  if (users === undefined && offered?.startsWith('Ingress/')) return TEXT.users.notYetRoute(splitKey(offered).name);
  if (users === undefined && offered?.startsWith('Gateway/')) return TEXT.users.notYetGateway(splitKey(offered).name);
  if (users === undefined) return offered === undefined ? TEXT.users.nobody : TEXT.users.notYet(splitKey(offered).name);
  const { service, spec, total, isAsking } = users;
  const whom =
    service === undefined
      ? spec.to.replace('http://', '')
      : TEXT.named('Service', splitKey(service).name, splitKey(service).namespace);
  if (!isAsking) return TEXT.users.called(whom);
  const from = spec.from === ANY_NODE ? users.entry : spec.from?.split('/').at(-1);
  return total.sent === 0 ? TEXT.users.wait(whom) : TEXT.users.call(whom, from ?? 'outside');
}

const SECONDS = 60;
const BAR_HEIGHT = 20;

/** The last minute in bars: what was answered stands below, and the rest in red above it. */
function lastMinute({ seconds }: UsersView, now: number, width: number): Item {
  const count = width >= 150 ? 30 : 15;
  const bars = Array.from({ length: count }, () => ({ good: 0, bad: 0 }));
  for (const second of seconds) {
    const bar = bars[count - 1 - Math.floor(((Math.floor(now / 1000) - second.at / 1000) * count) / SECONDS)];
    if (bar === undefined) continue;
    bar.good += second.answered;
    bar.bad += unansweredOf(second);
  }
  const pitch = width / count;
  return {
    width,
    draw(left, middle) {
      const paths = { none: '', good: '', bad: '' };
      const piece = (i: number, top: number, height: number): string =>
        height === 0
          ? ''
          : `M${(left + i * pitch).toFixed(1)} ${top.toFixed(1)}h${(pitch - 2).toFixed(1)}v${height.toFixed(1)}h${(2 - pitch).toFixed(1)}z`;
      for (const [i, { good, bad }] of bars.entries()) {
        const top = middle - BAR_HEIGHT / 2;
        const red = good + bad === 0 ? 0 : (BAR_HEIGHT * bad) / (good + bad);
        paths[good + bad === 0 ? 'none' : 'good'] += piece(i, top + red, BAR_HEIGHT - red);
        paths.bad += piece(i, top, red);
      }
      return [
        { type: 'path', d: paths.none, fill: TRACK },
        { type: 'path', d: paths.good, fill: mix(GOOD, 45) },
        { type: 'path', d: paths.bad, fill: BAD },
      ];
    },
  };
}
