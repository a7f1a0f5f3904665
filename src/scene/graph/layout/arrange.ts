/** Lays a graph out in several ways, and keeps the plan that reads best in the room that it has. */
import { pathOf, type Size } from '../../kit/geometry.ts';
import { type Graph, membersOf, type Part } from '../reading/parts.ts';
import { connected } from './connected.ts';
import { crossingsOf } from './crossings.ts';
import { FRAME, type Layout, laidOut, type Measures, type Plan } from './place.ts';
import { isData, namespacesInOrder } from './stages.ts';

export interface Room {
  readonly width: number;
  /** A stage has a height, and pans what does not fit. A README has none, and shrinks what is too wide. */
  readonly height?: number;
}

interface Choice extends Size {
  readonly plan: Plan;
}

export interface Island extends Choice {
  readonly graph: Graph;
}

/** Namespaces that call each other are laid out together, and the others apart from them. */
export function islandsOf({ parts, arrows, shared }: Graph, room: Room, measures: Measures): Island[] {
  const firsts = new Map(parts.toReversed().map((part) => [part.namespace, part]));
  const neighbours = parts.flatMap((part) =>
    part.namespace ? [[firsts.get(part.namespace) ?? part, part] as const] : [],
  );
  const sets = connected(parts, [...neighbours, ...arrows.map(({ from, to }) => [from, to] as const)]);
  const hasUsers = (set: readonly Part[]): boolean => set.some(({ type }) => type === 'users');
  return sets
    .sort((one, other) => +hasUsers(other) - +hasUsers(one) || other.length - one.length)
    .map((own) => {
      const graph = {
        parts: own,
        arrows: arrows.filter(({ from }) => own.includes(from)),
        shared: sets.length === 1 ? shared : [],
      };
      return { graph, ...rememberedChoice(graph, room, measures) };
    });
}

/** The stage draws several times a second, and a graph's structure seldom changes. */
const known = new Map<string, Choice>();
const MOST_KNOWN = 64;

function rememberedChoice(graph: Graph, room: Room, measures: Measures): Choice {
  const parts = graph.parts
    .flatMap((part) => [part, ...(part.members ?? [])])
    .map((part) => {
      const { width, height, entry } = measures.sizeOf(part, true);
      return [part.id, part.type, part.role, part.rows.length, width, height, entry];
    });
  const arrows = graph.arrows.map(({ from, to, type }) => [from.id, to.id, type]);
  const id = [room.width, room.height, graph.shared?.length, parts, arrows].join();
  const choice = known.get(id) ?? best(graph, room, measures);
  if (known.size >= MOST_KNOWN) known.clear();
  known.set(id, choice);
  return choice;
}

/** Beyond so many parts, only one plan is tried. */
const MOST_TRIED = { readme: 80, stage: 45 };

function plansFor(graph: Graph, { width, height }: Room): Plan[] {
  const { parts, arrows } = graph;
  if (parts.length > (height ? MOST_TRIED.stage : MOST_TRIED.readme))
    return [
      {
        isDown: true,
        longest: height ? 0.85 * width : 200 * Math.sqrt(parts.length),
        isInSeries: true,
        isTight: height !== undefined,
      },
    ];
  const rows = (height ? [0.97, 0.85, 0.7, 0.5] : [0.8, 0.92, 1.05, 1.2, 1.4, 1.7]).map((share) => share * width);
  const columns = height ? [height - FRAME.top - FRAME.bottom] : [0.6, 0.9, 1.3].map((share) => share * width);
  const plans: Plan[] = [
    ...rows.map((longest) => ({ isDown: true, longest, isInSeries: false })),
    ...columns.map((longest) => ({ isDown: false, longest, isInSeries: false })),
  ];
  const vary = (change: Partial<Plan>): void => {
    plans.push(...plans.map((plan) => ({ ...plan, ...change })));
  };
  const entered = arrows.flatMap(({ from, to }) => (from.type === 'users' ? to : []));
  if (namespacesInOrder(graph).length > 1) vary({ isInSeries: true });
  if (parts.filter(isData).length > 1) vary({ hasDataTier: true });
  if (height) vary({ isTight: true });
  if (height && arrows.some(({ from, to }) => from.type !== 'users' && entered.includes(to)))
    vary({ hasEntrancesFirst: true });
  return plans;
}

function best(graph: Graph, room: Room, measures: Measures): Choice {
  const { parts, arrows } = graph;
  // The short side of a card has room for few arrowheads, and a shelf would be one long column.
  const crowded = parts.filter(
    (part) => part.type !== 'junction' && arrows.filter(({ to }) => to === part).length > (part.members ? 0 : 3),
  );
  // Cards differ in height, so side by side they line up only along a chain.
  const forSideways =
    2 * (crowded.length + parts.filter((part) => membersOf(part).length > 4).length) +
    (arrows.length >= parts.length ? 2 : 0);
  const tried = plansFor(graph, room).map((plan) => {
    const layout = laidOut(graph, plan, measures);
    // Readers expect callers first and data last, which is worth a few crossings.
    const forPlan =
      (plan.isDown ? 0 : forSideways) +
      (plan.isTight ? 1.5 : 0) +
      (plan.hasEntrancesFirst ? 1.5 : 0) -
      (plan.hasDataTier ? 1 : 0);
    return {
      plan,
      width: layout.width,
      height: layout.height,
      cost: forPlan + costOfSize(layout, room) + costOfLines(layout),
    };
  });
  return tried.reduce((one, other) => (other.cost < one.cost ? other : one));
}

function costOfSize({ width, height }: Size, room: Room): number {
  const wider = Math.max(0, width / room.width - 1);
  if (room.height === undefined) return 16 * wider ** 1.3 + (5 * height) / room.width;
  const higher = Math.max(0, height / room.height - 1);
  const filled = Math.max(width / room.width, height / room.height);
  // Panning sideways is much worse than scrolling down.
  return (wider > 0 ? 25 + 100 * wider : 0) + (higher > 0 ? 5 + 12 * higher : 0) + 2 * filled;
}

function costOfLines({ routes }: Layout): number {
  const lines = [...routes].map(([{ from }, points]) => ({ from: from.id, points }));
  const length = lines.reduce((sum, { points }) => sum + pathOf(points).length, 0);
  const corners = new Set(lines.flatMap(({ points }) => points.slice(1, -1).map(({ x, y }) => `${x} ${y}`)));
  return 0.4 * crossingsOf(lines) + 0.1 * corners.size + length / 1500;
}
