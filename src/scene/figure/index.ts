/** The picture of a figure: only the parts that its author names, in their order, joined where they are related. */

import { WIDE_FROM } from '../../model/figures/size.ts';
import { keyIn } from '../../model/objects/keys.ts';
import type { ClusterState } from '../../model/protocol/cluster-state.ts';
import type { Focus } from '../kit/focus.ts';
import { point, rect } from '../kit/geometry.ts';
import type { Box, Mark, Scene } from '../kit/scene.ts';
import { placed } from '../kit/sheet/marks.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL } from '../kit/sheet/type.ts';
import { addArrowLabels } from './arrow-labels.ts';
import { FAILED_CALL } from './calls.ts';
import { SLACK } from './card.ts';
import type { Card, FigureSight } from './context.ts';
import type { FilmFrame, Span, Tinted } from './film.ts';
import { layoutOf, type Paper } from './layout.ts';
import { addLegend, LEGEND_ROW, legendRows } from './legend.ts';
import { addNote } from './notes.ts';
import { partNames, partsOf } from './parts.ts';
import { addRoutes, waysOf } from './pipes.ts';
import { grown, type Plan } from './plan.ts';
import { refusalOf } from './refusals.ts';
import { gaugesOf } from './shares.ts';
import { WORDS } from './text.ts';

/** The words of `show` that are not kinds. */
export const PART_WORDS = [
  'map',
  ...['users', 'pods', 'nodes', 'zones', 'pod', 'probes', 'containers', 'output', 'logs', 'events', 'clock', 'counter'],
  ...Object.keys(WORDS.components),
];

export interface FigureScene extends Scene, Tinted, Pick<FilmFrame, 'ways'> {
  /** The id of the card that holds each pod, by the pod's key. */
  readonly cardOfPod?: Readonly<Record<string, string>>;
  /** The keys of the pods that it draws which were there in the first frame. */
  readonly firstPods?: readonly string[];
  /** The parts that have nothing to show. */
  readonly empty?: readonly string[];
  /** It has placeholders for objects, and none of them exists yet. */
  readonly isBlank?: boolean;
  /** The parts that get requests although no pipe leads to them. */
  readonly unwired?: readonly string[];
  /** With room for this frame and all before it. */
  readonly plan?: Plan;
  /** Of the map: a frame is a step if this has changed. */
  readonly gist?: string;
  /** It says which share of the requests each card gets. */
  readonly isDivided?: boolean;
  /** Of the picture of an idea: the parts of its sheet that it has drawn on, and why it has nothing to show. */
  readonly used?: readonly Span[];
  readonly lack?: string;
}

export interface Planning {
  readonly plan?: Plan;
  /** The plan has been measured in all frames, and stays as it is. */
  readonly isFinal: boolean;
}

/** The player shrinks a wide picture by up to so many pixels before it takes the narrow one. */
const MOST_SHRUNK = 683 - WIDE_FROM;

/** It is drawn on a larger sheet, and scaled so that the kit's smallest type is shown with 14 px or more. */
export function figureScene(
  state: ClusterState,
  focus: Focus,
  size: Paper,
  sight: FigureSight,
  planning: Planning,
): FigureScene {
  const isNarrow = size.width < 500;
  const scale = (14.01 / SMALL) * (isNarrow ? 1 : size.width / (size.width - MOST_SHRUNK));
  const sheet = new Sheet(state, focus, isNarrow);
  const context = { ...sight, sheet, hasWaiting: planning.plan?.hasWaiting };
  const all = partsOf(context, planning.plan?.parts ?? partNames(context));
  const parts = new Map(all.map((part) => [part.name, part]));
  const plan = (planning.isFinal && planning.plan) || grown(context, all, planning.plan);
  const legend = legendRows(plan, size.width / scale);
  const foot = Math.round(legend.length * LEGEND_ROW * scale);
  const paper = { ...size, height: size.height && size.height - foot };
  const { places, routes, height, noteSides } = layoutOf(context, all, plan, paper, scale);
  addLegend(context, legend, point(size.width / scale / 2, height / scale));
  const branches = new Map(
    routes.flatMap(({ to, share, isSampled = false }) =>
      share !== undefined && (to.objects[0]?.kind === 'Pod' || to.id.startsWith('pods/'))
        ? [[to, { share, isSampled }]]
        : [],
    ),
  );
  const gauges = branches.size > 1 ? gaugesOf([...branches.values()]) : [];
  for (const [card, area] of places) {
    card.draw(area, gauges[[...branches.keys()].indexOf(card)]);
    addNote(context, card, area, noteSides.get(card));
  }
  addRoutes(
    sheet,
    routes,
    plan.joins.some(([, , by]) => by === 'call'),
  );
  addArrowLabels(sheet, routes, rect(0, 0, size.width / scale, height / scale));
  const boxes = new Map<string, Box>();
  for (const box of sheet.boxes) {
    // The same thing may be drawn twice, as with `pods` and `zones`.
    let { id } = box;
    while (boxes.has(id)) id += '+';
    const x = box.x * scale;
    const y = box.y * scale;
    const width = box.width * scale;
    const height = box.height * scale;
    const marks = box.marks.map((mark) => placed(widened(mark), box, scale));
    boxes.set(id, { ...box, id, x, y, width, height, marks });
  }
  const pods = [...places.keys()].flatMap(({ id, objects }) =>
    objects.flatMap((object) => (object.kind === 'Pod' ? [[keyIn(object), id]] : [])),
  );
  const ways = waysOf(routes, scale);
  const piped = pods.filter(([, id = '']) => ways[id] !== undefined);
  const owned = [...places.keys()].flatMap(
    ({ id, app }) => (ways[id] && app?.pods.map((pod) => [keyIn(pod), id])) || [],
  );
  const wired = new Set(
    routes.flatMap(({ to, carries, shape }) => (carries || shape === 'thin' ? to.objects : [])).map(keyIn),
  );
  const isUnwired = ({ objects }: Card): boolean =>
    objects.map(keyIn).some((key) => sight.received.has(key) && !wired.has(key));
  return {
    unwired: sight.parts.filter((name) => parts.has('users') && parts.get(name)?.cards.some(isUnwired)),
    isBlank:
      all.some(({ isAbsent }) => isAbsent) &&
      [...places.keys()].every(({ objects }) => objects.every(({ kind }) => /^(Namespace|Node)$/.test(kind))),
    isDivided: branches.size > 1 && sight.received.size > 1,
    width: size.width,
    height: height + foot,
    plan,
    boxes: [...boxes.values()],
    wires: [],
    queries: sheet.questions.queries,
    ways,
    // Of two cards that hold a pod, requests go to the one that has a pipe. Failing that, they go to its workload.
    cardOfPod: Object.fromEntries([...pods, ...owned, ...piped, [FAILED_CALL, FAILED_CALL]]),
    empty: sight.parts.filter(
      (name) =>
        /\/|s$/.test(name) &&
        !/^(users|probes|containers|logs|events)$/.test(name) &&
        parts.get(name)?.cards.every(({ objects, app }) => objects.length === 0 && !refusalOf(app)),
    ),
  };
}

/** A text with the room that a wider font needs. */
function widened(mark: Mark): Mark {
  if (mark.type !== 'text') return mark;
  const more = mark.width * (SLACK - 1);
  return {
    ...mark,
    x: mark.x - more * { start: 0, middle: 0.5, end: 1 }[mark.align ?? 'start'],
    width: mark.width + more,
  };
}
