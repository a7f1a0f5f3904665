/** The one arrow that stands for all calls to a hub, and the card that lists the callers. */
import { roleOf } from '../../../model/apps/app-roles.ts';
import { BAD, FAINT, hueOf, INK, OUTLINE, SOFT, WIRE } from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { icon, row, SMALL, text, title } from '../../kit/drawing/row.ts';
import { type Point, rect } from '../../kit/geometry.ts';
import type { Colour, Wire } from '../../kit/scene.ts';
import { JUNCTION } from '../diagram/cards.ts';
import { type Bundle, bundlesOf } from '../layers/hubs.ts';
import { junctionsOf } from '../layers/junctions.ts';
import type { Call } from './calls.ts';
import type { AppsContext } from './context.ts';
import type { Fragment } from './figure.ts';
import { WORDS } from './text.ts';
import { namespaceOf, type Unit } from './units.ts';

/** `list` is the unit that names the others. A junction is a mere point, with one of these for each of its lines. */
export type Bundled = Bundle<Unit, Call> & {
  readonly list: Unit;
  readonly from: Unit;
  readonly to: Unit;
  readonly isJunction?: boolean;
  /** All lines of a junction have one colour, which sets them apart from the lines that they cross. */
  readonly hue?: Colour;
};

export function bundledOf(calls: readonly Call[]): Bundled[] {
  const ofApps = calls.filter(({ from, to, guess, isDoubtful }) => from.app && !to.remote && !guess && !isDoubtful);
  const units = new Set(ofApps.flatMap(({ from, to }) => [from, to]));
  const roles = new Map([...units].map((unit) => [unit, roleOf(unit.object)]));
  return bundlesOf<Unit, Call>(ofApps, (unit) => roles.get(unit)).map((bundle) => {
    const { hub, way } = bundle;
    const list = { id: `bundle/${way}/${hub.id}`, object: hub.object, ports: [], standsIn: namespaceOf(hub) };
    return { ...bundle, list, ...(way === 'in' ? { from: list, to: hub } : { from: hub, to: list }) };
  });
}

const JUNCTION_HUES = ['etcd', 'scheduler'].map(hueOf);

export const isGuess = ({ guess, inferred }: Call): boolean => guess !== undefined && !inferred;

export function junctionLines(calls: readonly Call[]): Bundled[] {
  const plain = calls.filter(({ from, inferred, isDoubtful }) => from.app && inferred && !isDoubtful);
  const junctions = [plain, calls.filter(isGuess)].flatMap((some) => junctionsOf<Unit, Call>(some));
  return junctions.flatMap(({ callers, callees, calls: own }, i) => {
    const first = callers[0] as Unit;
    const list = { id: `junction/${i}/${first.id}`, object: first.object, ports: [], standsIn: namespaceOf(first) };
    const line = (hub: Unit, way: Bundled['way']): Bundled => ({
      ...{ hub, way, list, isJunction: true, hue: JUNCTION_HUES[i], others: way === 'in' ? callers : callees },
      ...(way === 'in' ? { from: list, to: hub } : { from: hub, to: list }),
      calls: own.filter(({ from, to }) => hub === (way === 'in' ? to : from)),
    });
    return [...callers.map((one) => line(one, 'out')), ...callees.map((one) => line(one, 'in'))];
  });
}

const [NARROW, WIDE, MOST_LINES] = [230, 400, 8];
/** In characters. A longer list would take the height of two rows of cards. */
const LONG = 130;

const namesOf = (units: readonly Unit[]): string =>
  [...new Set(units.map(({ object }) => object.metadata.name))].sort().join(', ');

function sentenceOf({ hub, way, others, isJunction, calls }: Bundled): string {
  const say = calls.every(isGuess) ? WORDS.bundle.guessed : WORDS.bundle.given;
  if (isJunction) return say(namesOf(calls.map(({ from }) => from)), namesOf(calls.map(({ to }) => to)));
  return WORDS.bundle.all(way, hub.object.metadata.name, namesOf(others));
}

export function bundleCard(bundle: Bundled, room: number): Fragment {
  const { list, way, others } = bundle;
  if (bundle.isJunction) {
    const dot = rect(0, 0, JUNCTION.width, JUNCTION.height);
    return { ...dot, boxes: [{ id: list.id, layer: 'item', ...dot, marks: JUNCTION.marks }], wires: [] };
  }
  const width = namesOf(others).length > LONG && room >= 2 * WIDE ? WIDE : NARROW;
  const lines = wrap(namesOf(others), { size: SMALL }, width - 20, MOST_LINES);
  const area = rect(0, 0, width, 34 + 15 * lines.length);
  const marks = [
    ground(area, 10, INSET),
    ...row(10, width - 10, 16, [icon('workload', SOFT), title(WORDS.bundle.title(way, others.length), 13)]),
    ...lines.flatMap((line, i) => text(line, { size: SMALL, colour: FAINT }).draw(10, 34 + 15 * i)),
  ];
  const label = sentenceOf(bundle);
  return { ...area, boxes: [{ id: list.id, layer: 'card', ...area, marks, label, tooltip: label }], wires: [] };
}

/** `isBad` if one of its calls is blocked or fails. */
export function bundleWire(
  { selected, apps, isLarge }: AppsContext,
  bundle: Bundled,
  points: readonly Point[],
  isBad: boolean,
): Wire {
  const { from, to, list, hub, others, isJunction } = bundle;
  const app = isLarge ? apps.of(selected) : undefined;
  const isSelected = [hub, ...others].some(({ id }) => id === selected || id === app?.key);
  return {
    ...{ id: list.id, from: from.id, to: (to.ports[0] ?? to).id, points, width: 3.5, end: 'arrow' },
    ...(isJunction && { id: `${list.id}/${hub.id}`, width: isBad || isSelected ? 2.5 : 1.6 }),
    ...(isJunction && bundle.calls.every(isGuess) && { isDashed: true }),
    ...(isJunction && to === list && { end: undefined }),
    colour: isBad ? BAD : isSelected ? INK : app ? OUTLINE : (bundle.hue ?? WIRE),
    tooltip: isBad ? `${sentenceOf(bundle)} ${WORDS.bundle.fails}` : sentenceOf(bundle),
  };
}
