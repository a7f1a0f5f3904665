/** The lines from a route to its Services: their weights, and the requests that flow along them. */
import { isHttpRoute, sharesOf } from '../../../model/gateways.ts';
import { endpointsOf } from '../../../model/requests.ts';
import { unansweredOf } from '../../../model/tallies.ts';
import { BAD, INK, WIRE } from '../../kit/colours.ts';
import { centred, type Item, SMALL, text } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import type { Call } from './calls.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';

/** What a Service needs on its left for the weight of its line. */
export const WEIGHT_ROOM = 50;

/** The Service's share in the first rule that splits requests. It is written on a line that has its Service to itself. */
export function weightOf({ from: { object }, port }: Call, calls: readonly Call[]): number | undefined {
  if (!isHttpRoute(object) || calls.filter((call) => call.port === port).length > 1) return undefined;
  const splits = (object.spec.rules ?? []).map((rule) => sharesOf(object, rule)).filter(({ length }) => length > 1);
  return splits.flat().find(({ service }) => service === port.key)?.percent;
}

interface Flow {
  readonly pods: readonly string[];
  /** Of the last ten seconds, from 0 to 1. */
  readonly share: number;
  /** Since the users began. */
  readonly sent: number;
  readonly isBad: boolean;
}

/** The users' requests that a proxy has passed to the pods of this Service; undefined unless they match this route. */
function flowOf({ state, users }: AppsContext, { from, port }: Call): Flow | undefined {
  if (!users?.isAsking || users.route !== from.id) return undefined;
  const pods = endpointsOf(state, port.key).flatMap(({ pod }) => pod ?? []);
  const own = users.endpoints.filter(({ pod = '' }) => pods.includes(pod));
  const lately = (all: typeof users.endpoints): number => all.reduce((sum, one) => sum + one.lately.sent, 0);
  return {
    pods,
    share: lately(own) / Math.max(1, lately(users.endpoints)),
    sent: own.reduce((sum, one) => sum + one.sent, 0),
    isBad: own.some(({ newest }) => newest !== undefined && unansweredOf(newest) > 0),
  };
}

/** A line is as wide as its share of the requests. */
export function withFlow(context: AppsContext, call: Call, wire: Wire): Wire {
  const flow = flowOf(context, call);
  if (flow === undefined || flow.share === 0) return wire;
  const colour = flow.isBad ? BAD : (context.apps.of(call.port.key)?.colour ?? WIRE);
  // In steps, so that it does not flicker.
  return { ...wire, carries: 'requests', pods: flow.pods, colour, width: 2 + Math.round(3 * flow.share) };
}

/** The weight above the end of a line, and below it how many requests have gone that way. */
export function weightBoxes(context: AppsContext, call: Call, percent: number, wire: Wire): Box[] {
  const { x = 0, y = 0 } = wire.points.at(-1) ?? {};
  const sent = flowOf(context, call)?.sent;
  const width = WEIGHT_ROOM - 6;
  const label = (id: string, top: number, words: Item, tooltip: string): Box => ({
    ...{ id: `${id}/${wire.id}`, layer: 'item', tooltip },
    ...rect(x - WEIGHT_ROOM - 2, top, width, 14),
    marks: centred(0, width, 7, [words]),
  });
  const { name } = call.port.service.metadata;
  return [
    label('weight', y - 19, text(`${percent}%`, { colour: INK, isBold: true }), WORDS.route.share(name, percent)),
    ...(sent === undefined
      ? []
      : [label('sent', y + 6, text(WORDS.route.count(sent), { size: SMALL }), WORDS.route.sent(sent, name))]),
  ];
}
