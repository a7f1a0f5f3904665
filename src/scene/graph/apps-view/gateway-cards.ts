/** A Gateway with its listeners, and an HTTPRoute with its rules and their weights. */
import {
  type Gateway,
  type GatewayClass,
  gatewayServedBy,
  type HTTPRoute,
  type RouteRule,
} from '../../../model/api/gateway.ts';
import {
  isGateway,
  isStarting,
  isTrue,
  listenerProblems,
  matchText,
  parentKey,
  redirectText,
  routeConditions,
  type Share,
  sharesOf,
} from '../../../model/gateways.ts';
import { keyIn } from '../../../model/keys.ts';
import { BAD, FAINT, INK, LINE, SOFT, TRACK, WIRE } from '../../kit/colours.ts';
import { acting, CARD, ground } from '../../kit/drawing/boxes.ts';
import { code, type Item, icon, optional, row, SMALL, text } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Box, Colour, Mark } from '../../kit/scene.ts';
import type { AppsContext } from './context.ts';
import { nameOf, note, objectBox, paintOf } from './figure.ts';
import type { Problem } from './notes.ts';
import { WORDS } from './text.ts';
import type { Unit } from './units.ts';

/** Items on the left and on the right. A line that begins a group has a rule above it. */
interface Line {
  readonly left: readonly Item[];
  readonly right?: readonly Item[];
  readonly begins?: boolean;
}

const [HEAD, PITCH, GROUP_GAP] = [42, 18, 8];
const MOST_LISTED = 4;
const mono = (words: string, colour: Colour = INK): Item => code(words, { size: SMALL, colour, isName: false });

function card(
  context: AppsContext,
  unit: Unit,
  width: number,
  kind: readonly Item[],
  lines: readonly Line[],
  says: readonly string[],
  isDown: boolean,
): Box {
  const key = keyIn(unit.object);
  const marks: Mark[] = [
    ...row(10, width - 6, 15, [nameOf(unit.object.metadata.name)]),
    ...row(10, width - 6, 32, kind),
  ];
  let y = HEAD;
  for (const { left, right, begins } of lines) {
    if (begins) marks.push({ type: 'path', d: `M1 ${y + 3}H${width - 1}`, stroke: LINE });
    y += PITCH + (begins ? GROUP_GAP : 0);
    marks.push(...row(10, width - 8, y - PITCH / 2, left, right, 5));
  }
  const area = rect(0, 0, width, y + 5);
  const paint = isDown ? { ...acting(CARD, BAD), strokeWidth: 1.5 } : paintOf(context, key);
  return { ...objectBox(context, key, area, [ground(area, 10, paint), ...marks], says), id: unit.id };
}

/** The first few, and how many follow. */
function some<One>(all: readonly One[], linesOf: (one: One, index: number) => Line[]): Line[] {
  const shown = all.slice(0, all.length > MOST_LISTED ? MOST_LISTED - 1 : MOST_LISTED);
  const more = all.length - shown.length;
  return [...shown.flatMap(linesOf), ...(more > 0 ? [{ left: [note(WORDS.namespace.more(more))] }] : [])];
}

export function gatewayCard(context: AppsContext, unit: Unit, gateway: Gateway, width: number): Box {
  const { metadata, spec, status } = gateway;
  const address = status?.addresses?.[0]?.value;
  const about = unit.standsIn
    ? WORDS.service.elsewhere(metadata.namespace ?? '')
    : WORDS.gateway.ofClass(spec.gatewayClassName);
  const broken = new Set(listenerProblems(gateway).map(({ listener }) => listener));
  const listeners = some(spec.listeners, ({ name, port, protocol, hostname }, i) => [
    {
      left: [mono(`${protocol} :${port}`, broken.has(name) ? BAD : INK), optional(1, note(hostname ?? ''))],
      begins: i === 0,
    },
  ]);
  const pods = context.apps.all.flatMap(({ object, pods }) =>
    `Gateway/${gatewayServedBy(object)}` === keyIn(gateway) ? pods : [],
  );
  const ready = pods.filter((pod) => context.apps.styleOf(pod).look === 'running').length;
  const proxy = pods.length === 0 ? WORDS.gateway.noProxy : WORDS.gateway.proxy(ready, pods.length);
  const isProgrammed = isTrue(status?.conditions, 'Programmed');
  const lines = [
    { left: [address === undefined ? note(WORDS.ingress.waits) : mono(address)] },
    { left: [note(pods.length === 0 && isProgrammed ? 'Programmed' : proxy)] },
    ...listeners,
  ];
  const says = [
    about,
    address ?? WORDS.ingress.waits,
    ...spec.listeners.map(({ protocol, port }) => `${protocol} ${port}`),
  ];
  const isDown = !isProgrammed && gatewayProblems(context, gateway).some(({ isCertain }) => isCertain);
  return card(context, unit, width, [note('Gateway'), optional(1, note(`· ${about}`))], lines, says, isDown);
}

export function routeCard(context: AppsContext, unit: Unit, route: HTTPRoute, width: number): Box {
  const { hostnames = [], rules = [] } = route.spec;
  const hosts = hostnames.length === 0 ? WORDS.route.anyHost : hostnames.join(', ');
  const lines = [
    { left: [hostnames.length === 0 ? note(hosts) : mono(hosts)] },
    ...some(rules, (rule) => ruleLines(context, route, rule, width)),
  ];
  const spoken = rules.map(
    (rule) =>
      `${matchesText(rule)}: ${
        sharesOf(route, rule)
          .map(({ name, percent }) => WORDS.route.share(name, percent))
          .join(', ') ||
        (redirectText(rule) ?? '')
      }`,
  );
  const conditions = routeConditions(route);
  return card(
    context,
    unit,
    width,
    [note('HTTPRoute')],
    lines,
    [hosts, ...spoken],
    conditions.length > 0 && !isTrue(conditions, 'Accepted'),
  );
}

const matchesText = ({ matches = [] }: RouteRule): string =>
  (matches.length > 0 ? matches : [{}]).map(matchText).join(' | ');

function ruleLines(context: AppsContext, route: HTTPRoute, rule: RouteRule, width: number): Line[] {
  const matches = matchesText(rule);
  const shares = sharesOf(route, rule);
  const redirect = redirectText(rule);
  const arrow = icon('arrow', FAINT, 12);
  const backend = (share: Share): Line[] => {
    const percent = text(`${share.percent}%`, { size: SMALL, colour: INK, isBold: true });
    const colour = context.apps.of(share.service)?.colour ?? WIRE;
    const right =
      shares.length > 1
        ? [
            optional(1, bar(share.percent, colour, width > 200 ? 56 : 32)),
            { ...percent, width: Math.max(percent.width, 30) },
          ]
        : [];
    return [{ left: [arrow, text(share.name, { size: SMALL, colour: SOFT, isName: true })], right }];
  };
  const otherwise = note(redirect === undefined ? WORDS.route.noBackend : WORDS.route.redirect(redirect));
  return [
    { left: [matches === '/*' ? note(WORDS.route.anyRequest) : mono(matches)], begins: true },
    ...(shares.length > 0 ? some(shares, backend) : [{ left: [arrow, otherwise] }]),
  ];
}

const bar = (percent: number, colour: Colour, width: number): Item => ({
  width,
  draw: (left, middle) => [
    { type: 'rect', ...rect(left, middle - 4, width, 8), radius: 2, fill: TRACK },
    { type: 'rect', ...rect(left, middle - 4, (width * percent) / 100, 8), radius: 2, fill: colour },
  ],
});

export function gatewayProblems(context: AppsContext, gateway: Gateway): Problem[] {
  const { state, users, entrance, previewed } = context;
  const key = keyIn(gateway);
  if (previewed.has(key)) return [];
  const found = state.object<GatewayClass>(`GatewayClass//${gateway.spec.gatewayClassName}`);
  if (found !== undefined && !isTrue(found.status?.conditions, 'Accepted'))
    return [{ key, says: WORDS.gateway.noController(found.spec.controllerName), isCertain: false }];
  const own = gateway.status?.conditions?.find(({ status }) => status === 'False');
  const listeners = listenerProblems(gateway).map(({ listener, condition }) =>
    WORDS.gateway.listener(listener, condition.message),
  );
  const isUnmatched = users?.isAsking && users.route === '' && entrance === key;
  return [
    ...listeners.slice(0, 2).map((says) => ({ key, says, isCertain: true })),
    ...(own && listeners.length === 0
      ? [{ key, says: WORDS.gateway.notReady(own.reason, own.message), isCertain: !isStarting(own) }]
      : []),
    ...(isUnmatched ? [{ key, says: WORDS.gateway.unmatched, isCertain: true }] : []),
  ];
}

export function routeProblems({ state, previewed }: AppsContext, route: HTTPRoute): Problem[] {
  const key = keyIn(route);
  const { parentRefs = [] } = route.spec;
  if (parentRefs.length === 0) return [{ key, says: WORDS.route.noParent, isCertain: true }];
  if (previewed.has(key) || !parentRefs.some((parent) => isGateway(state.object(parentKey(route, parent))))) return [];
  // A Service that does not exist has a tile of its own.
  const sentences = routeConditions(route).flatMap(({ type, status, reason, message }): [string, boolean][] => {
    if (type === 'PartiallyInvalid') return [[message, false]];
    if (status !== 'False' || reason === 'BackendNotFound') return [];
    return [
      [type === 'Accepted' ? WORDS.route.refused(reason, message) : WORDS.route.unresolved(reason, message), true],
    ];
  });
  return [...new Map(sentences)].slice(0, 3).map(([says, isCertain]) => ({ key, says, isCertain }));
}
