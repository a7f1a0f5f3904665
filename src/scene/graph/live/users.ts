/** The users on the stage: how they fare, and the button that sends or follows their requests. */
import type { UsersView } from '../../../model/cluster.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { lossesOf } from '../../../model/traffic/tallies.ts';
import { assumptionOf, controlOf, saysOf } from '../../kit/cards/users.ts';
import { BAD, BRAND, GOOD, INK, SOFT } from '../../kit/colours.ts';
import { CARD } from '../../kit/drawing/boxes.ts';
import { centred, type Item } from '../../kit/drawing/row.ts';
import { centre, rect, right, type Size } from '../../kit/geometry.ts';
import { customers } from '../../kit/sheet/customers.ts';
import { marksOf } from '../../kit/sheet/marks.ts';
import { TEXT } from '../../kit/text.ts';
import {
  type Block,
  beside,
  boxed,
  LINE_HEIGHT,
  line,
  note,
  painted,
  stack,
  strong,
  yielding,
} from '../drawing/blocks.ts';
import type { Card } from '../drawing/cards.ts';
import { isFromPod } from './calls.ts';
import type { CardContext } from './cards.ts';
import { buttonBlock, emphasisOf, spokenName } from './chips.ts';

const MOST_LISTED = 5;
const FACES: Size = { width: 88, height: 36 };

const shareOf = ({ served }: UsersView): number => served?.percent ?? 100;

const targetOf = ({ service, spec }: UsersView): string =>
  service === undefined ? (spec.host ?? spec.to) : splitKey(service).name;

/** Where users call several Services, the card shows those who fare worst, and lists all. */
export function usersCard(context: CardContext): Card {
  const { state, roles, selected, hasControls, previewed } = context;
  const flows = state.users
    .filter(({ isAsking, isScript }) => isAsking && !isScript)
    .sort((one, other) => shareOf(one) - shareOf(other));
  const listed = flows.length > 1 ? flows.slice(0, MOST_LISTED) : [];
  const users = listed[0] ?? context.users;
  const offered =
    context.entrance ?? context.services.find((key) => key === selected && !isSystemKey(key)) ?? context.service;
  const percent = users?.served?.isOutdated ? undefined : users?.served?.percent;
  const isBad = percent !== undefined && percent < 100;
  const { caption, action } = controlOf({ ...context, users, service: users?.service }, offered, isBad);
  // A drill has users at every entrance, and its report and captions count them all.
  const failed = (users?.spec.isShown ? state.users : users ? [users] : []).reduce(
    (sum, one) => sum + lossesOf(one, context.focus.memory?.baseline?.unserved).failed,
    0,
  );
  const faces: Block = { ...FACES, draw: (area) => marksOf(customers(centre(area), percent ?? 100, 0.54)) };
  const sender = users && isFromPod(users) ? spokenName(users.spec.from ?? '') : undefined;
  const share = (value: number): Item => strong(`${value}% ${TEXT.users.answered}`, value < 100 ? BAD : GOOD);
  const middle = (item: Item): Block => ({
    width: 0,
    height: LINE_HEIGHT,
    draw: (area) => centred(area.x, right(area), centre(area).y, [item]),
  });
  const who = stack([
    faces,
    middle(
      failed > 0 && !sender ? note(TEXT.users.failed(failed), isBad ? BAD : SOFT) : strong(sender ?? TEXT.users.title),
    ),
  ]);
  const control =
    hasControls && action && !previewed.has(offered ?? '') && buttonBlock('users/button', caption, action);
  const assumption = percent === 100 ? assumptionOf(users) : undefined;
  const proviso =
    assumption &&
    boxed(
      {
        id: 'users/assumption',
        label: assumption.explanation,
        tooltip: assumption.explanation,
        ...(hasControls && { action: assumption.action }),
      },
      line([note(assumption.short, BRAND)]),
    );
  const status = stack([percent !== undefined && middle(share(percent)), proviso, control && stack([control], 0, 2)]);
  const fare = (control || users) && {
    ...status,
    width: Math.max(status.width, share(100).width, strong(TEXT.users.send).width + 20),
  };
  const lines = listed.map((flow) =>
    boxed(
      { id: `users/flow/${flow.name}` },
      yielding(line([note(targetOf(flow))], [strong(`${shareOf(flow)}%`, shareOf(flow) < 100 ? BAD : INK)])),
    ),
  );

  const label = [`${TEXT.users.title}:`, saysOf(users, offered), percent !== undefined && TEXT.users.share(percent)]
    .filter(Boolean)
    .join(' ');
  const cardWith = (top: Block): Card => ({
    ...painted({ ...CARD, ...emphasisOf(context, 'users') }, 12, stack([top, ...lines], 8, 4)),
    behaviour: {
      id: 'users',
      label,
      tooltip: label,
      handle: rect(0, 0, FACES.width + 12, who.height + 4),
      isActive: roles.acts('users'),
      selects: { type: 'ghost', component: 'users' },
    },
  });
  return { ...cardWith(beside([who, fare], 8)), narrow: cardWith(stack([who, fare])) };
}
