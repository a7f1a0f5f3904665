/** A node's interfaces and routes, and the other nodes to which they lead. */

import { entryOf, rateOf } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import { machinesOf } from '../../kit/cards/context.ts';
import { BAD, BAD_SURFACE, BRAND, INK, LINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { acting, CARD, ground } from '../../kit/drawing/boxes.ts';
import {
  chip,
  code,
  group,
  type Item,
  type Items,
  icon,
  optional,
  row,
  SMALL,
  text,
  title,
} from '../../kit/drawing/row.ts';
import { clamp, columns, type Rect } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Box } from '../../kit/scene.ts';
import { ON_NODE_BAR } from '../../kit/sheet/colours.ts';
import { nodePlate, nodeStatus, statusItem } from '../../kit/status.ts';
import type { NodeContext } from './context.ts';
import { type Card, CardWriter, CONTROL_HEIGHT, foldOf, note, type Slot } from './sheet.ts';

const FOLD_WIDTH = 96;
const GAP = 6;

interface Route {
  readonly to: string;
  /** The next hop, or the device. */
  readonly by: string;
}

/** The open pod's route first, then by turns those to this node's pods and to other nodes, so that a short list has both. */
function routesOf({ details, open }: NodeContext): Route[] {
  const all = (details?.routes ?? []).map((line) => {
    const [to = '', , by = ''] = line.split(' ');
    return { to, by };
  });
  const isOwn = ({ by }: Route): boolean => by.startsWith('veth');
  const isOpen = ({ to }: Route): number => Number(to === open?.details?.sandbox?.ip);
  const own = all.filter(isOwn).sort((one, other) => isOpen(other) - isOpen(one));
  const far = all.filter((route) => !isOwn(route) && route.to.endsWith('/24'));
  const rest = all.filter((route) => !own.includes(route) && !far.includes(route));
  return [...own.slice(0, 2), ...far.slice(0, 2), ...own.slice(2), ...far.slice(2), ...rest];
}

export function routesCard(context: NodeContext, slot: Slot): Card {
  const { state, focus, roles, node, isPowered } = context;
  const address = `cni@${node}`;
  const sheet = new CardWriter(slot);
  const device = group([title('eth0', 13), code(state.machine(node)?.internalIP ?? '', { size: SMALL })], GAP);
  const heading = [icon('cni', BRAND), title(TEXT.network.title, 13), optional(3, note(TEXT.network.note))];
  sheet.line(heading, [device], 22);
  const routes = routesOf(context);
  const chips = routes.map(({ to, by }) =>
    chip(group([code(to, { size: SMALL }), icon('arrow', SOFT, 12), code(by, { size: SMALL, colour: SOFT })]), {
      fill: SURFACE,
      stroke: LINE,
    }),
  );
  const isNarrow = sheet.width < 600;
  const least = isNarrow ? 4 : (linesOf(chips, sheet.width - FOLD_WIDTH)[0]?.length ?? 0);
  const fold = foldOf(focus, 'routes', least);
  const lines = linesOf(chips.slice(0, fold.shown), sheet.width - (isNarrow ? 0 : FOLD_WIDTH));
  for (const line of lines) sheet.line(line, [], CONTROL_HEIGHT);
  if (lines.length === 0) sheet.line([!isPowered && note(TEXT.unknownWithoutPower)], [], CONTROL_HEIGHT);
  // Where there is room, the control stands at the end of the last line.
  const isBeside = !isNarrow && routes.length > least;
  if (isBeside) sheet.y -= CONTROL_HEIGHT;
  sheet.foldControl(fold, routes.length, isBeside ? sheet.width - FOLD_WIDTH + GAP : 0);
  const acts = roles.agentActs(address, focus);
  const spoken = routes.slice(0, fold.shown).map(({ to, by }) => `${to} → ${by}`);
  const label = `${TEXT.network.title}: ${spoken.join(', ')}`;
  const selects = { type: 'component', address } as const;
  return sheet.finish(
    { id: address, layer: 'card', label, term: 'CNI', selects, isActive: acts },
    acts ? acting(CARD) : CARD,
  );
}

/** Where the requests of users come in, and how they have fared lately. */
export function usersOf({ state, users, node }: NodeContext): Items {
  if (users?.isAsking !== true) return [];
  const entry = entryOf(state, users);
  const rate = Math.round(rateOf(users));
  const failing = 100 - (users.served?.percent ?? 100);
  const style = { size: SMALL, colour: ON_NODE_BAR };
  return [
    optional(1, icon('users', ON_NODE_BAR)),
    optional(2, text(entry === node ? TEXT.network.usersHere(rate) : TEXT.network.users(rate, entry), style)),
    failing > 0 && optional(1, chip(note(TEXT.network.failing(failing), BAD), { fill: BAD_SURFACE })),
  ];
}

function linesOf(items: readonly Item[], width: number): Item[][] {
  const lines: Item[][] = [];
  let used = Number.POSITIVE_INFINITY;
  for (const item of items) {
    used += GAP + item.width;
    if (used > width) {
      lines.push([]);
      used = item.width;
    }
    lines.at(-1)?.push(item);
  }
  return lines;
}

const TAB_WIDTH = 165;
const MOST_TABS = 6;

/** The neighbouring nodes as tabs that open them. The rest are counted in a tab that leads to all machines. Each says how many endpoints its rules have for `service`. */
export function otherNodes({ state, node }: NodeContext, area: Rect, service?: string): Box[] {
  const all = machinesOf(state, 'control-plane', 'worker');
  const others = all.filter((name) => name !== node);
  if (others.length === 0) return [];
  const room = clamp(Math.floor(area.width / TAB_WIDTH), 2, MOST_TABS);
  const count = others.length <= room ? others.length : room - 1;
  const first = clamp(all.indexOf(node) - Math.floor(count / 2), 0, others.length - count);
  const cells = columns(area, Math.min(room, others.length), 10);
  return cells.map((cell, i): Box => {
    const name = i < count ? others[first + i] : undefined;
    const tab = (left: Items, right: Items = []) => ({
      ...cell,
      layer: 'card' as const,
      marks: [ground(cell, 8, CARD), ...row(10, cell.width - 10, cell.height / 2, left, right)],
    });
    if (name === undefined) {
      const label = TEXT.network.moreNodes(others.length - count);
      return { id: 'more-nodes', ...tab([note(label, INK)]), label, action: { do: 'open', view: 'machines' } };
    }
    const ip = optional(2, code(state.machine(name)?.internalIP ?? '', { size: SMALL, colour: SOFT }));
    const endpoints = service && viewOf(state.component(`machine@${name}`), 'machine')?.endpoints?.[service];
    const rules = endpoints && group([icon('filter', SOFT, 13), note(TEXT.network.rules(endpoints.length))]);
    return {
      id: `node/${name}`,
      ...tab(
        [nodePlate(state, name, 13), ip],
        [rules && optional(1, rules), statusItem(nodeStatus(state, name), SMALL)],
      ),
      label: TEXT.network.goTo(name),
      action: { do: 'open', view: `node/${name}` },
    };
  });
}
