/** What the colours and the dashes of the lines mean. Only those that are drawn are explained. */
import { BAD, INK, OUTLINE, SOFT, WIRE } from '../../kit/colours.ts';
import { group, type Item, type Items, optional, row } from '../../kit/drawing/row.ts';
import type { Rect } from '../../kit/geometry.ts';
import type { Box, Colour, Paint, Wire } from '../../kit/scene.ts';
import { junctionSign } from '../diagram/cards.ts';
import { doubtAbout } from '../diagram/ways-in.ts';
import type { Bundled } from './bundles.ts';
import { type Call, type CallGraph, FROM_API_SERVER, ROUTE, wasSeen } from './calls.ts';
import { STRIP_COLOUR } from './closed-card.ts';
import type { AppsContext } from './context.ts';
import { note } from './figure.ts';
import { WORDS } from './text.ts';

const LENGTH = 20;

/** A short piece of line, with a stretch in each colour. */
function line(colours: readonly Colour[], paint: Paint = {}): Item {
  const each = LENGTH / colours.length;
  return {
    width: LENGTH + 2,
    draw: (x, y) =>
      colours.map((stroke, i) => ({
        type: 'path',
        d: `M${x + i * each} ${y}h${each}`,
        stroke,
        strokeWidth: stroke === WIRE ? 1.5 : 2,
        ...paint,
      })),
  };
}

const sample = (meaning: string, colours: readonly Colour[], paint?: Paint): Item =>
  group([line(colours, paint), note(meaning)]);

/** How the calls are known. */
export function legendOf(
  { isLarge, users }: AppsContext,
  single: readonly Call[],
  bundles: readonly Bundled[],
): Item[] {
  const calls = [...single, ...bundles.flatMap((one) => one.calls)];
  return [
    calls.some((call) => call.inferred && !call.isDoubtful && !wasSeen(call)) &&
      sample(WORDS.call.inferred, [WIRE], { isDashed: !isLarge }),
    calls.some(({ guess, isDoubtful }) => guess || isDoubtful) && sample(WORDS.call.likely, [WIRE], { isDashed: true }),
    single.some(wasSeen) && sample(users?.spec.followsCalls ? WORDS.call.madeAsAssumed : WORDS.call.seen, [SOFT]),
  ].flatMap((item) => (item ? optional(1, item) : []));
}

/** The line below a larger app, which also explains the colours. */
export function legendItems(context: AppsContext, graphs: readonly CallGraph[], wires: readonly Wire[]): Items {
  const [single, bundles] = [graphs.flatMap((one) => one.single), graphs.flatMap((one) => one.bundles)];
  const coloursOf = (prefix: string): Colour[] => [
    ...new Set(wires.flatMap(({ id, colour, carries }) => (id.startsWith(prefix) && !carries ? colour : []))),
  ];
  const hasHooks = single.some(({ ofApiServer }) => ofApiServer);
  const explained = [WIRE, ROUTE, BAD, INK, OUTLINE, hasHooks && FROM_API_SERVER];
  const ofCallers = coloursOf('call/').filter((one) => !explained.includes(one));
  const ofJunctions = coloursOf('junction/');
  const doubts = context.users?.isAsking ? [] : context.ways.flatMap((way) => doubtAbout(context.store, way) ?? []);
  return [
    graphs.some(({ units }) => units.some(({ app, ports }) => app && ports.length > 0)) &&
      optional(0.5, sample('Service', [STRIP_COLOUR], { strokeWidth: 5 })),
    wires.some(({ colour, isDashed }) => colour === ROUTE && !isDashed) &&
      optional(3, sample(WORDS.large.route, [ROUTE])),
    ...[...new Set(doubts)].map((doubt) => optional(2.5, sample(doubt, [ROUTE], { isDashed: true }))),
    ...legendOf(context, single, bundles),
    ofCallers.length > 0 && optional(2, sample(WORDS.large.coloured, ofCallers)),
    ofJunctions.length > 0 && optional(2, group([line(ofJunctions), junctionSign, note(WORDS.call.junction)])),
    hasHooks && optional(1.5, sample(WORDS.large.webhook, [FROM_API_SERVER])),
    wires.some(({ colour }) => colour === BAD) && optional(2.2, sample(WORDS.large.broken, [BAD])),
  ];
}

export const legendStrip = (items: Items, area: Rect): Box => ({
  id: 'legend',
  layer: 'frame',
  ...area,
  marks: row(2, area.width, area.height / 2, items, [], 16),
});
