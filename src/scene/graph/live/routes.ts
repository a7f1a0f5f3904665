/** What the card of a Gateway or an HTTPRoute says: its listeners, or its rules with their weights. */
import { type Gateway, gatewayServedBy, type HTTPRoute } from '../../../model/api/gateway.ts';
import { isTrue, matchText, redirectText, type Share, sharesOf } from '../../../model/network/gateways.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { INK } from '../../kit/colours.ts';
import { type Block, type Blocks, beside, boxed, gap, line, note, sentence, stack, strong } from '../drawing/blocks.ts';
import { WORDS as DIAGRAM } from '../text.ts';
import { SENTENCE_WIDTH } from './cards.ts';
import type { AppsContext } from './context.ts';
import { gatewayProblems, type Problem, routeProblems } from './problems.ts';
import { WORDS } from './text.ts';
import { flowOf } from './wires.ts';

export interface Details {
  readonly body: Blocks;
  readonly says: readonly (string | undefined)[];
  readonly problems: readonly Problem[];
}

const MOST_LISTED = 4;

/** The first few, and how many follow. */
function some(all: readonly Block[]): Blocks {
  return all.length <= MOST_LISTED
    ? all
    : [...all.slice(0, MOST_LISTED - 1), line([note(DIAGRAM.more(all.length - MOST_LISTED + 1))])];
}

export function gatewayDetails(context: AppsContext, gateway: Gateway): Details {
  const { spec, status } = gateway;
  const address = status?.addresses?.[0]?.value ?? WORDS.ingress.waits;
  const about = WORDS.gateway.ofClass(spec.gatewayClassName);
  const pods = context.apps.all.flatMap((app) =>
    `Gateway/${gatewayServedBy(app.object)}` === keyIn(gateway) ? app.pods : [],
  );
  const ready = pods.filter((pod) => context.apps.styleOf(pod).look === 'running').length;
  const proxy =
    pods.length > 0
      ? WORDS.gateway.proxy(ready, pods.length)
      : isTrue(status?.conditions, 'Programmed')
        ? 'Programmed'
        : WORDS.gateway.noProxy;
  const listeners = spec.listeners.map(({ protocol, port, hostname = '' }) =>
    `${protocol} :${port} ${hostname}`.trim(),
  );
  return {
    body: [
      ...[about, address, proxy].map((words) => sentence(words, SENTENCE_WIDTH)),
      ...some(listeners.map((words) => sentence(words, SENTENCE_WIDTH, INK))),
    ],
    says: [about, address, ...listeners],
    problems: gatewayProblems(context, gateway),
  };
}

export function routeDetails(context: AppsContext, route: HTTPRoute): Details {
  const { hostnames = [], rules = [] } = route.spec;
  const key = keyIn(route);
  const hosts = hostnames.join(', ') || WORDS.route.anyHost;
  const shareBlock = ({ name, service, percent }: Share): Block => {
    const sent = flowOf(context, key, service)?.sent;
    const count = line([], [sent !== undefined && note(WORDS.route.count(sent))]);
    const tooltip = sent === undefined ? undefined : WORDS.route.sent(sent, name);
    return beside(
      [
        sentence(`→ ${name}`, SENTENCE_WIDTH - 60),
        boxed(
          { id: `weight/${key}/${service}`, tooltip: WORDS.route.share(name, percent) },
          line([strong(`${percent}%`)]),
        ),
        boxed({ id: `sent/${key}/${service}`, tooltip }, { ...count, width: 56 }),
      ],
      6,
      0,
    );
  };
  const told = rules.map((rule) => {
    const matches = (rule.matches?.length ? rule.matches : [{}]).map(matchText).join(' | ');
    const shares = sharesOf(route, rule);
    const redirect = redirectText(rule);
    const target = shares[0]?.name ?? (redirect === undefined ? WORDS.route.noBackend : WORDS.route.redirect(redirect));
    const targets = shares.length > 1 ? some(shares.map(shareBlock)) : [sentence(`→ ${target}`, SENTENCE_WIDTH)];
    return {
      block: stack([
        gap(4),
        sentence(matches === '/*' ? WORDS.route.anyRequest : matches, SENTENCE_WIDTH, INK),
        ...targets,
      ]),
      says: `${matches}: ${shares.map(({ name, percent }) => WORDS.route.share(name, percent)).join(', ') || target}`,
    };
  });
  return {
    body: [sentence(hosts, SENTENCE_WIDTH), ...some(told.map(({ block }) => block))],
    says: [hosts, ...told.map(({ says }) => says)],
    problems: routeProblems(context, route),
  };
}
