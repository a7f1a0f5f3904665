import type { MessageView } from '../../model/cluster.ts';
import { componentOf } from '../session/keys.ts';
import type { Mirror } from '../session/mirror.ts';
import { entryOf, mainUsers } from '../session/users.ts';
import type { Rect } from './geometry.ts';
import type { Layout } from './layout/types.ts';
import { bundle, leadsThrough } from './messages/bundle.ts';
import { crosses, endsOf, type Way, waysOf } from './messages/ways.ts';
import { trunkAt } from './requests/strands.ts';
import { routesOf } from './routes.ts';
import { type Line, type MeasureText, placeBetween, placeOver, type Said } from './sentence.ts';
import type { Told } from './telling.ts';

/** How a beat is drawn: the lines that it takes, those on which it goes on, and its sentence between them. */
export interface Composition {
  readonly travelled: readonly Way[];
  readonly next: readonly Way[];
  /** Undefined where the sentence does not stand in the diagram. */
  readonly words: Rect | undefined;
}

/** More lines through the gutter would be a curtain. */
const MOST_THROUGH = 6;

export function compose(
  mirror: Mirror,
  layout: Layout,
  told: Told,
  hasSentence: boolean,
  measure: MeasureText,
): Composition {
  const { beat, next, lead, rest } = told;
  const ways = waysOf(beat.messages, routesOf(layout));
  const isCurtain = ways.filter(({ path }) => leadsThrough(path, layout.gutter)).length > MOST_THROUGH;
  if (!hasSentence) {
    const travelled = isCurtain ? bundle(ways, layout) : ways;
    return { travelled, next: waysOn(next, travelled, layout, undefined), words: undefined };
  }
  if (beat.isOfRequests && layout.under.height > layout.gutter.height)
    return { travelled: [], next: [], words: belowNodes(mirror, layout, told, measure) };
  const said: Said = { lead, rest, hasCounts: beat.meanwhile !== undefined, beside: alikeWithFirst(beat.actors) };
  const resting = layout.edges.filter(({ isHidden }) => isHidden !== true);
  // From what shows most of the lines to what leaves most room.
  const drawings: readonly (readonly [ways: readonly Way[], others: readonly Line[]])[] = [
    ...(isCurtain
      ? []
      : ([
          [ways, resting],
          [ways, []],
        ] as const)),
    [bundle(ways, layout), []],
    [bundle(ways, layout, true), []],
  ];
  for (const [travelled, others] of drawings) {
    const words = placeBetween(layout, said, [...others, ...travelled.map(({ path }) => path)], measure);
    if (words !== undefined) return { travelled, next: waysOn(next, travelled, layout, words), words };
  }
  const words = placeOver(layout, said, measure);
  return { travelled: ways, next: waysOn(next, ways, layout, words), words };
}

/** What is told of requests stands beside their strands, below the node that it is most about. */
function belowNodes(mirror: Mirror, layout: Layout, { beat, lead, rest }: Told, measure: MeasureText): Rect {
  const { under, measures } = layout;
  // The strands run above the words, and nothing runs below them.
  const lower = { ...layout, gutter: { ...under, y: under.y + measures.rail } };
  const nodes = beat.objects.filter((key) => layout.machines.some(({ name }) => key === `Node//${name}`));
  const said = { lead, rest, beside: nodes.slice(0, 1).map((key) => `machine@${key.slice(6)}`) };
  const x = trunkAt(layout, entryOf(mirror, mainUsers(mirror.users)));
  const sides = [x - 4, x + 16].map((side) => ({
    points: [
      { x: side, y: 0 },
      { x: side, y: layout.height },
    ],
  }));
  return placeBetween(lower, said, sides, measure) ?? placeOver(lower, said, measure);
}

/** Three kubelets that do the same: the sentence may stand beside any of them. */
const alikeWithFirst = ([first = '', ...others]: readonly string[]): readonly string[] => [
  first,
  ...others.filter((other) => componentOf(other) === componentOf(first)),
];

/** One or two dots would say nothing. */
const LEAST_NEXT = 30;

/** The lines on which it goes on; none when some were just travelled, for then the others would seem to be all. */
function waysOn(
  messages: readonly MessageView[],
  travelled: readonly Way[],
  layout: Layout,
  words: Rect | undefined,
): readonly Way[] {
  const before = new Set(travelled.map(({ path }) => endsOf(path)));
  const ways = waysOf(messages, routesOf(layout)).filter(({ path }) => path.length >= LEAST_NEXT);
  const isFree = (all: readonly Way[]): boolean => words === undefined || !all.some(({ path }) => crosses(path, words));
  if (ways.some(({ path }) => before.has(endsOf(path)))) return [];
  if (ways.length <= MOST_THROUGH && isFree(ways)) return ways;
  const bundled = bundle(ways, layout);
  return isFree(bundled) ? bundled : [];
}
