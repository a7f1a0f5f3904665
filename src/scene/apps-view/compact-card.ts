/** A workload of a larger app: a low card that is as wide as its name. Its Services lie along its top, where calls arrive. */

import type { CronJob, Deployment } from '../../model/api/generated/types.ts';
import { roleOf } from '../../model/app-roles.ts';
import { splitKey } from '../../model/keys.ts';
import type { App } from '../apps.ts';
import { BAD, FAINT, INK, mix, WARN } from '../colours.ts';
import { BY_ROLE, glyph, PINK } from '../diagram/cards.ts';
import { nodePortText, portsOf } from '../diagram/ports.ts';
import { scheduleText } from '../diagram/schedule.ts';
import { ground } from '../drawing/boxes.ts';
import { centred, code, group, optional, pod as podItem, row, SMALL, text } from '../drawing/row.ts';
import { bottom, clamp, rect } from '../geometry.ts';
import { podBox } from '../machines/pods.ts';
import type { Box, Colour, Mark } from '../scene.ts';
import { troubleOf } from '../trouble.ts';
import { type CallGraph, isSilent } from './calls.ts';
import { changeOn, standsForChart, storageOf, withFlaws, withTiles, workloadBox } from './cards.ts';
import { type AppsContext, summaryIn } from './context.ts';
import { factsOf } from './facts.ts';
import { type Figure, moved, nameAmong, note, toggle } from './figure.ts';
import { guardsOf, missingOf, problemsOf } from './notes.ts';
import { isOpenToOutside, portBox, typeOf } from './ports.ts';
import { WORDS } from './text.ts';
import type { Port, Unit } from './units.ts';

const [LID, BAND, HEIGHT, PAD, FACT] = [4, 22, 46, 7, 14];
const [GLYPH, GLYPH_PITCH, MOST_GLYPHS] = [16, 18, 4];
const [LEAST_WIDTH, WIDEST, WITH_TILES, WITH_SENTENCES] = [124, 340, 200, 270];
const [COUNT_ROOM, TOGGLE] = [26, 24];
/** Where calls leave a card that has tiles below it. */
export const PASSAGE = 10;
const INDENT = 36;

/** `names` lack the prefix that a frame says once. */
export function compactCard(
  context: AppsContext,
  unit: Unit,
  app: App,
  graph: CallGraph,
  names: ReadonlyMap<App, string>,
  { leastWidth = 0, factSize = 0 } = {},
): Figure {
  const { kind, metadata } = app.object;
  const summary = summaryIn(context, app.object);
  const trouble = troubleOf(context, app);
  const [sign, hue] = BY_ROLE[roleOf(app.object) ?? (kind.endsWith('Job') ? 'job' : 'app')];
  const head = [glyph(sign, INK, 14), nameAmong(names.get(app) ?? metadata.name, () => [...names.values()], 13)];
  const storage = storageOf(context, app);
  // Most workloads are Deployments, so only the other kinds are named.
  const kindNote = kind === 'Deployment' ? undefined : note(standsForChart(app) ? WORDS.card.standIn : kind);
  const shortKind = kind === 'StatefulSet' && storage && !factSize ? note('sts') : kindNote;
  const [main] = unit.ports.toSorted((a, b) => rankOf(a, unit, graph) - rankOf(b, unit, graph));
  const numbers = main && portsText(context, main, graph);
  const ports = numbers ? text(numbers, { size: SMALL, colour: PINK, isBold: true }) : undefined;
  const chipWidth = ports ? ports.width + 8 : 0;
  // The width follows the manifests, so that the picture stays still while pods come and go.
  const places =
    kind === 'DaemonSet' ? MOST_GLYPHS - 1 : clamp((app.object as Deployment).spec.replicas ?? 1, 1, MOST_GLYPHS);
  const schedule = kind === 'CronJob' ? scheduleText((app.object as CronJob).spec) : undefined;
  const notesWidth = [storage, shortKind].reduce(
    (sum, one) => sum + (one ? one.width + 6 : 0),
    schedule ? note(schedule).width : COUNT_ROOM,
  );
  const facts = factSize ? factsOf(app).map((fact) => text(fact, { size: factSize, colour: FAINT })) : [];
  const wanted = Math.max(
    ...facts.map((one) => one.width + 2 * PAD + 2),
    leastWidth,
    widthOfTiles(context, unit, graph),
    PAD + group(head).width + TOGGLE + 2,
    PAD + places * GLYPH_PITCH + notesWidth + chipWidth + 12,
  );
  const width = clamp(2 * Math.ceil(wanted / 2), LEAST_WIDTH, WIDEST);
  const area = rect(0, LID, width, HEIGHT + (facts.length > 0 ? FACT * facts.length + 4 : 0));
  const hasChip = main !== undefined && ports !== undefined && trouble === undefined;
  const end = width - 4 - (hasChip ? chipWidth + 2 : 0);
  const shown = app.pods
    .slice(0, places + (trouble ? 0 : 1))
    .filter((_, i) => PAD + (i + 1) * GLYPH_PITCH + COUNT_ROOM <= end);
  const { actual = 0, desired } = summary?.counts ?? {};
  const count = desired === undefined ? (schedule ?? summary?.short ?? '') : `${actual}/${desired}`;
  const says = trouble
    ? [note(trouble, BAD)]
    : [
        optional(1, note(count, actual < (desired ?? 0) ? WARN : FAINT)),
        kindNote && optional(3, kindNote, shortKind ?? kindNote),
        storage && optional(2, storage),
      ];
  const card = workloadBox(context, unit, app, graph, area, [
    ...band(width, trouble ? mix(BAD, 18) : mix(hue, 45)),
    ...row(PAD, width - TOGGLE, BAND / 2 + 1, head, [], 4),
    ...row(PAD + shown.length * GLYPH_PITCH + 2, end, (BAND + HEIGHT) / 2, says),
    ...facts.flatMap((one, i) => row(PAD, width - PAD, HEIGHT + FACT * (i + 0.5) - 1, [one])),
  ]);
  const pods = shown.map((pod, i) =>
    podBox(
      context,
      pod,
      rect(PAD + i * GLYPH_PITCH, area.y + BAND + 4, GLYPH, GLYPH),
      podItem(context.apps.styleOf(pod), GLYPH).draw(0, GLYPH / 2),
    ),
  );
  // A Service that several call needs room for their arrowheads.
  const weights = unit.ports.map((port) => 1 + graph.calls.filter((call) => call.port === port && !call.guess).length);
  const edge = (i: number): number => weights.slice(0, i).reduce((sum, weight) => sum + weight, 0);
  const share = (width - 2 * PAD) / edge(weights.length);
  const lids = unit.ports.map((port, i): Box => {
    const lid = rect(PAD + edge(i) * share + 1, 0, Math.max(1, (weights[i] ?? 1) * share - 2), LID + 1);
    const fill = isSilent(context, port) ? BAD : mix(PINK, 60);
    return { ...portBox(context, port, lid, []), marks: [ground(lid, 2, { fill })] };
  });
  const chip = rect(width - chipWidth - 4, area.y + BAND + 3, chipWidth, 18);
  const chips = hasChip
    ? [portBox(context, { ...main, id: `port/${unit.id}` }, chip, centred(0, chipWidth, 9, [ports]))]
    : [];
  const boxes = [
    ...lids,
    card,
    ...pods,
    ...chips.map((box): Box => ({ ...box, layer: 'item' })),
    toggle(`open/${app.key}`, 'yes', 'down', WORDS.card.open(metadata.name), width - TOGGLE, area.y),
    ...changeOn(context, unit, app, area),
  ];
  const guards = guardsOf(context, app).filter(({ isBad, key }) => isBad || key === context.selected);
  // Calls pass beside what hangs below the card, or they would seem to come from there.
  const indent = graph.calls.some(({ from, to }) => from === unit || to === unit) ? INDENT : 0;
  const start = { width: width - indent, height: bottom(area), boxes: [], wires: [] };
  const below = withFlaws(context, unit, graph, withTiles(context, start, guards));
  return { ...below, width, boxes: [...boxes, ...moved(below, indent, 0).boxes] };
}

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

/** Round at the top and square below. */
const band = (width: number, fill: Colour): Mark[] => [
  { type: 'rect', x: 1.5, y: 1.5, width: width - 3, height: BAND - 1.5, radius: 8.5, fill },
  { type: 'rect', x: 1.5, y: BAND / 2, width: width - 3, height: BAND / 2, fill },
];
