/**
 * A workload from afar. Its name, its pods and its data are always there, and lines of details follow where there is room.
 * Its Services lie on the side where calls arrive: as tabs on its left, or as strips along its top in a larger app.
 */
import type { CronJob, Deployment } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/keys.ts';
import type { App } from '../../kit/apps.ts';
import { podBox } from '../../kit/cards/pods.ts';
import { BAD, FAINT, INK, mix, SOFT, WARN } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { centred, code, either, group, type Item, optional, pod, row, SMALL, text } from '../../kit/drawing/row.ts';
import { bottom, clamp, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { isStarting, troubleOf } from '../../kit/trouble.ts';
import { PINK } from '../diagram/cards.ts';
import { nodePortText, portsOf } from '../diagram/ports.ts';
import { scheduleText } from '../diagram/schedule.ts';
import { type CallGraph, isSilent } from './calls.ts';
import {
  bandOf,
  type CardSize,
  changeOn,
  needsName,
  portWidthOf,
  signOfRole,
  standsForChart,
  storageOf,
  withFlaws,
  withTiles,
  workloadBox,
} from './cards.ts';
import { chipIn } from './changes.ts';
import { type AppsContext, summaryIn } from './context.ts';
import { factsOf, whereOf } from './facts.ts';
import { type Fragment, moved, nameAmong, note, ownNameOf, toggle } from './figure.ts';
import { guardsOf, missingOf, problemsOf } from './notes.ts';
import { closedPort, isOpenToOutside, PORT_HEIGHT, portBox, typeOf } from './ports.ts';
import { WORDS } from './text.ts';
import type { Port, Unit } from './units.ts';

const [LID, BAND, HEIGHT, PAD, LINE] = [4, 22, 46, 7, 14];
const [GLYPH, GLYPH_PITCH, MOST_GLYPHS] = [16, 18, 4];
const [LEAST_WIDTH, WIDEST, WITH_TILES, WITH_SENTENCES] = [124, 340, 200, 270];
const [COUNT_ROOM, LONG_COUNT_ROOM, CHIP_ROOM, NODE_ROOM, TOGGLE] = [26, 72, 84, 94, 24];
/** Where calls leave a card that has tiles below it. */
export const PASSAGE = 10;
export const INDENT = 36;

/** From little to much. Each adds to those before it: port numbers, the kind and the nodes, and the image and the requests. */
export const SHOWS = { least: 0, ports: 1, kind: 2, all: 3 } as const;

export interface Look {
  readonly shows: number;
  /** The factor by which the card is enlarged afterwards. Its details stay small. */
  readonly scale: number;
}

export function cardWithTabs(
  context: AppsContext,
  unit: Unit,
  app: App,
  graph: CallGraph,
  size: CardSize,
  look: Look,
): Fragment {
  const left = portWidthOf(unit, size);
  const body = bodyOf(context, unit, app, graph, ownNameOf(context, app.object, 13), look);
  const area = rect(left, 0, size.card, Math.max(body.height, 8 + unit.ports.length * (PORT_HEIGHT + 4)));
  const tabs = unit.ports.map((port, i) =>
    closedPort(context, port, rect(0, 6 + i * (PORT_HEIGHT + 4), left + 1, PORT_HEIGHT), needsName(unit)),
  );
  // Most policies select every pod, so from afar one is named only where it blocks a call, or beside a lesson's tasks.
  const guards = guardsOf(context, app).filter(({ title }) => title !== undefined || context.focus.isNarrowed);
  const figure = { width: right(area), height: bottom(area), boxes: [...tabs, ...body.draw(area)], wires: [] };
  return withFlaws(context, unit, graph, withTiles(context, figure, guards));
}

/** It is as wide as its words. `names` lack the prefix that a frame says once. */
export function cardWithStrips(
  context: AppsContext,
  unit: Unit,
  app: App,
  graph: CallGraph,
  names: ReadonlyMap<App, string>,
  look: Look,
  leastWidth = 0,
): Fragment {
  const name = nameAmong(names.get(app) ?? app.object.metadata.name, () => [...names.values()], 13);
  const [main] = unit.ports.toSorted((a, b) => rankOf(a, unit, graph) - rankOf(b, unit, graph));
  const isPublished = main !== undefined && isOpenToOutside(main.service);
  const numbers = main && (isPublished || look.shows >= SHOWS.ports) && portsText(context, main, graph);
  const ports = numbers
    ? text(numbers, { size: SMALL, colour: isPublished ? INK : SOFT, isBold: isPublished })
    : undefined;
  const chipWidth = ports ? ports.width + 8 : 0;
  const body = bodyOf(context, unit, app, graph, name, look, chipWidth);
  const wanted = Math.max(body.width, leastWidth, widthOfTiles(context, unit, graph));
  const width = clamp(2 * Math.ceil(wanted / 2), LEAST_WIDTH, WIDEST);
  const area = rect(0, LID, width, body.height);
  const chip = rect(width - chipWidth - 4, area.y + BAND + 3, chipWidth, 18);
  const chips =
    main && ports && troubleOf(context, app) === undefined && changeOn(context, unit, app) === undefined
      ? [portBox(context, { ...main, id: `port/${unit.id}` }, chip, centred(0, chipWidth, 9, [ports]))]
      : [];
  const boxes = [
    ...stripsOf(context, unit, graph, width),
    ...body.draw(area),
    ...chips.map((box): Box => ({ ...box, layer: 'item' })),
  ];
  const guards = guardsOf(context, app).filter(({ isBad, key }) => isBad || key === context.selected);
  // Calls pass beside what hangs below the card, or they would seem to come from there.
  const indent = graph.calls.some(({ from, to }) => from === unit || to === unit) ? INDENT : 0;
  const start = { width: width - indent, height: bottom(area), boxes: [], wires: [] };
  const below = withFlaws(context, unit, graph, withTiles(context, start, guards));
  return { ...below, width, boxes: [...boxes, ...moved(below, indent, 0).boxes] };
}

/** The card itself. Its size follows the manifests, so that the picture stays still while pods come and go. */
function bodyOf(
  context: AppsContext,
  unit: Unit,
  app: App,
  graph: CallGraph,
  name: Item,
  { shows, scale }: Look,
  chipWidth = 0,
): { width: number; height: number; draw(area: Rect): Box[] } {
  const { kind, metadata } = app.object;
  const hasDetails = shows >= SHOWS.kind;
  const head = [signOfRole(app), name];
  const storage = context.focus.guided ? undefined : storageOf(context, app);
  const kindName = standsForChart(app) ? WORDS.card.standIn : kind;
  // Without details, the kind is named only where it would surprise.
  const isPlain = kind === 'Deployment' || (kind === 'StatefulSet' && storage !== undefined);
  const notes = [!hasDetails && !isPlain && note(kindName), storage].flatMap((one) => one || []);
  const schedule = kind === 'CronJob' ? scheduleText((app.object as CronJob).spec) : undefined;
  const detail = (words: string): Item => text(words, { size: Math.ceil((2 * SMALL) / scale) / 2, colour: FAINT });
  const facts = shows >= SHOWS.all ? factsOf(app).map(detail) : [];
  const where = whereOf(context, app);
  const whereabouts = where ? either(1, detail(`${kindName} · ${where}`), detail(kindName)) : detail(kindName);
  const lines = hasDetails ? [whereabouts, ...facts] : [];
  const places =
    kind === 'DaemonSet' ? MOST_GLYPHS - 1 : clamp((app.object as Deployment).spec.replicas ?? 1, 1, MOST_GLYPHS);
  const notesWidth = notes.reduce((sum, one) => sum + one.width + 6, chipWidth);
  const countRoom = schedule ? note(schedule).width : hasDetails ? LONG_COUNT_ROOM : COUNT_ROOM;
  const draw = (area: Rect): Box[] => {
    const summary = summaryIn(context, app.object);
    const trouble = troubleOf(context, app);
    const { actual = 0, desired } = summary?.counts ?? {};
    const colour = actual < (desired ?? 0) ? WARN : FAINT;
    const short = note(desired === undefined ? (schedule ?? summary?.short ?? '') : `${actual}/${desired}`, colour);
    const count = hasDetails && summary && !schedule ? either(3, note(summary.long, colour), short) : short;
    const says = trouble
      ? [desired !== undefined && optional(1, short), note(trouble, BAD)]
      : [count, ...notes.map((one) => optional(2, one))];
    const end = area.width - 4 - (trouble || chipWidth === 0 ? 0 : chipWidth + 2);
    const taken = trouble ? note(trouble, BAD).width : short.width + notesWidth - chipWidth;
    // In a narrow card, what is wrong matters more than the pod's tile.
    const fewest = trouble && !hasDetails ? 0 : 1;
    // A controller's chip takes the place of the count, because names and arrows are close to the card's edge.
    const change = trouble ? undefined : changeOn(context, unit, app);
    const free = change ? area.width - CHIP_ROOM : end - taken;
    const shown = app.pods.slice(0, Math.max(fewest, Math.floor((free - PAD - 2) / GLYPH_PITCH)));
    const start = PAD + shown.length * GLYPH_PITCH + 2;
    const line = rect(area.x + start, area.y + BAND + 3, area.width - start - 4, 18);
    const card = workloadBox(context, unit, app, graph, area, [
      ...bandOf(app, area.width, BAND, trouble),
      ...row(PAD, area.width - TOGGLE, BAND / 2 + 1, head, [], 4),
      ...row(start, end, (BAND + HEIGHT) / 2, change ? [] : says),
      ...lines.flatMap((line, i) => row(PAD, area.width - PAD, HEIGHT + LINE * (i + 0.5) - 1, [line])),
    ]);
    const pods = shown.map((one, i) =>
      podBox(
        context,
        one,
        rect(area.x + PAD + i * GLYPH_PITCH, area.y + BAND + 4, GLYPH, GLYPH),
        pod(context.apps.styleOf(one), GLYPH).draw(0, GLYPH / 2),
      ),
    );
    const open = toggle(`open/${app.key}`, 'yes', 'down', WORDS.card.open(metadata.name), right(area) - TOGGLE, area.y);
    return [card, ...pods, open, ...(change ? [chipIn(change, unit.id, line)] : [])];
  };
  return {
    width: Math.max(
      ...facts.map((one) => one.width + 2 * PAD + 2),
      hasDetails ? detail(kindName).width + NODE_ROOM / scale + 2 * PAD : 0,
      PAD + group(head).width + TOGGLE + 2,
      PAD + places * GLYPH_PITCH + countRoom + notesWidth + 12,
    ),
    height: HEIGHT + (hasDetails ? LINE * lines.length + 4 : 0),
    draw,
  };
}

function stripsOf(context: AppsContext, { app, ports }: Unit, { calls }: CallGraph, width: number): Box[] {
  // A Service that several call needs room for their arrowheads.
  const weights = ports.map((port) => 1 + calls.filter((call) => call.port === port && !call.guess).length);
  const edge = (i: number): number => weights.slice(0, i).reduce((sum, weight) => sum + weight, 0);
  const share = (width - 2 * PAD) / edge(weights.length);
  return ports.map((port, i) => {
    const lid = rect(PAD + edge(i) * share + 1, 0, Math.max(1, (weights[i] ?? 1) * share - 2), LID + 1);
    const fill = isSilent(context, port) && !isStarting(context, app) ? BAD : STRIP_COLOUR;
    return { ...portBox(context, port, lid, []), marks: [ground(lid, 2, { fill })] };
  });
}

export const STRIP_COLOUR = mix(PINK, 45);

/** What hangs below a card needs room for its names and sentences. */
function widthOfTiles(context: AppsContext, unit: Unit, graph: CallGraph): number {
  const names = missingOf(context, unit, graph).map(({ key }) => splitKey(key).name);
  const widths = names.map((name) => Math.max(WITH_TILES, code(name, { size: SMALL }).width + INDENT + 20));
  return Math.max(problemsOf(unit, graph).length > 0 ? WITH_SENTENCES : 0, ...widths);
}

/** The Service that is published comes first, then one that is called, then the one with the workload's name. */
const rankOf = ({ service }: Port, { object }: Unit, { calls }: CallGraph): number =>
  (isOpenToOutside(service) ? 0 : 4) +
  (calls.some(({ port }) => port.service === service) ? 0 : 2) +
  (service.metadata.name === object.metadata.name ? 0 : 1);

function portsText({ ways }: AppsContext, { key, service }: Port, { calls }: CallGraph): string {
  if (service.spec.type === 'NodePort') return nodePortText(service, 1);
  const called = [
    ...calls.map(({ port, inferred }) => (port.key === key ? inferred?.port : undefined)),
    ...ways.map((way) => (way.service === key && way.how === 'route' ? way.port : undefined)),
  ];
  return [isOpenToOutside(service) && typeOf(service), portsOf(service, called, 1)].filter(Boolean).join(' ');
}
