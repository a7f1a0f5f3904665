/** The picture of a figure: only the parts that its author names, in their order, joined where they are related. */
import type { Pod } from '../../model/api/generated/types.ts';
import type { ClusterState } from '../../model/cluster-state.ts';
import { heightOfPart, isStrip } from '../../model/figures/size.ts';
import { Apps, keyOfObject } from '../apps.ts';
import { BAD, INVERSE } from '../colours.ts';
import { icon } from '../drawing/row.ts';
import type { Focus } from '../focus.ts';
import { type Point, rect, type Size } from '../geometry.ts';
import { Questions } from '../questions.ts';
import type { Box, Scene, Wire } from '../scene.ts';
import { heading } from './card.ts';
import type { Card, FigureColumn, FigureContext, FigureSight } from './context.ts';
import { LEAST_CARD_HEIGHT, layoutOf } from './layout.ts';
import {
  absentCard,
  clockCard,
  componentCard,
  counterCard,
  isComponent,
  kindNamed,
  objectCard,
  objectsNamed,
  plainCard,
  usersCard,
} from './objects.ts';
import { containerCards, lonePodCard, probeCards } from './one-pod.ts';
import { nodeCards, podCards } from './pods.ts';
import { stripCard } from './strips.ts';
import { WORDS } from './text.ts';

/** The words of `show` that are not kinds. */
export const PART_WORDS = [
  ...['users', 'pods', 'nodes', 'pod', 'probes', 'containers', 'output', 'logs', 'events', 'clock', 'counter'],
  ...Object.keys(WORDS.components),
];

export interface FigureScene extends Scene {
  /** The id of the card that holds each pod, by the pod's key. */
  readonly cardOfPod?: Readonly<Record<string, string>>;
  /** The parts that have nothing to show. */
  readonly empty?: readonly string[];
}

export function figureScene(state: ClusterState, focus: Focus, size: Size, sight: FigureSight): FigureScene {
  const context = { ...sight, state, apps: new Apps(state), questions: new Questions(focus) };
  const seen = new Set<string>();
  const parts = new Map(
    sight.parts.map((name) => {
      const { cards, weight } = partOf(context, name);
      // The same thing may be named twice, as in `services` and `service/web`.
      const own = fitted(context, name, cards).map((card) =>
        seen.has(card.id) ? { ...card, id: `${name}:${card.id}` } : card,
      );
      for (const { id } of own) seen.add(id);
      return [name, { cards: own, weight }];
    }),
  );
  const { places, routes } = layoutOf(context, parts, size);
  const boxes = new Map<string, Box>();
  for (const [card, area] of places)
    for (const [i, box] of card.draw(area).entries()) {
      const id = i === 0 ? card.id : boxes.has(box.id) ? `${card.id}:${box.id}` : box.id;
      boxes.set(id, { ...box, id });
    }
  const wires = routes.map(
    ({ link: { from, to, style }, points }): Wire => ({
      id: `${from.id}>${to.id}`,
      from: from.id,
      to: to.id,
      points,
      ...style,
    }),
  );
  const crosses = routes.flatMap(({ link, points }) =>
    link.isFailing ? cross(`${link.from.id}>${link.to.id}/fails`, points) : [],
  );
  const pods = [...places.keys()].flatMap(({ id, objects }) =>
    objects.flatMap((object) => (object.kind === 'Pod' ? [[keyOfObject(object), id]] : [])),
  );
  return {
    ...size,
    boxes: [...boxes.values(), ...crosses],
    // A wire that requests take lies above one that shares its trunk.
    wires: wires.sort((one, other) => one.width - other.width),
    queries: context.questions.queries,
    cardOfPod: Object.fromEntries(pods),
    empty: sight.parts.filter(
      (name) =>
        /\/|s$/.test(name) &&
        !/^(users|probes|containers|logs|events)$/.test(name) &&
        parts.get(name)?.cards.every(({ objects }) => objects.length === 0),
    ),
  };
}

function partOf(context: FigureContext, part: string): FigureColumn {
  const { state, namespace } = context;
  const [word = '', wanted] = part.split('/');
  const pod = state.object<Pod>(context.pod ?? '');
  const one = (card: Card, weight: number): FigureColumn => ({ cards: [card], weight });
  if (isStrip(part)) return one(stripCard(context, part as 'output', pod), 1);
  if (isComponent(part)) return one(componentCard(context, part), 140);
  switch (word) {
    case 'users':
      return one(usersCard(context), 126);
    case 'counter':
      return one(counterCard(context), 126);
    case 'clock':
      return one(clockCard(context), 100);
    case 'pods':
      return { cards: podCards(context, wanted), weight: 262 };
    case 'nodes':
    case 'node': {
      const cards = nodeCards(context, wanted);
      return { cards: cards.length > 0 ? cards : [absentCard(part, 'Node', wanted)], weight: 290 };
    }
    case 'pod':
      return one(
        lonePodCard(context, wanted ? (objectsNamed(state, namespace, 'Pod', wanted)[0] as Pod) : pod, part),
        270,
      );
    case 'probes':
      return { cards: probeCards(context, pod), weight: 215 };
    case 'containers':
      return { cards: containerCards(pod), weight: 280 };
  }
  const kind = kindNamed(word, state.kinds()) ?? word;
  const cards = objectsNamed(state, namespace, kind, wanted).map((object) => objectCard(context, object));
  return {
    cards: cards.length > 0 ? cards : [absentCard(part, kind, wanted)],
    weight: kind === 'Service' ? 146 : wanted ? 180 : 230,
  };
}

/** As many cards as the part has room for. The last one counts the rest. */
function fitted({ workers }: FigureContext, part: string, cards: readonly Card[]): readonly Card[] {
  const most = Math.max(1, Math.floor((heightOfPart(part, false, workers, false) + 8) / (LEAST_CARD_HEIGHT + 4)));
  if (cards.length <= most) return cards;
  if (most === 1 || part === 'probes') return cards.slice(0, most);
  const rest = cards.slice(most - 1);
  const label = WORDS.more(rest.length);
  const face = { icon: icon('plus'), titles: [heading(label)] as const, notes: [], label };
  return [
    ...cards.slice(0, most - 1),
    plainCard(
      `${part}/more`,
      rest.flatMap(({ objects }) => objects),
      face,
    ),
  ];
}

/** A red disc where a wire's requests fail. */
function cross(id: string, points: readonly Point[]): Box {
  const [from, end] = points.slice(-2) as [Point, Point];
  const [x, y] = [end.x - 11 * Math.sign(end.x - from.x), end.y - 11 * Math.sign(end.y - from.y)];
  return {
    ...{ id, layer: 'control', ...rect(x - 10, y - 10, 20, 20) },
    marks: [
      { type: 'rect', ...rect(0, 0, 20, 20), radius: 10, fill: BAD },
      { type: 'path', d: 'M6.5 6.5l7 7m0-7-7 7', stroke: INVERSE, strokeWidth: 2 },
    ],
  };
}
