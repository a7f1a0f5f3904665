/** What the cards of workloads have in common, and the cards of other objects. Below a card stands only what guards it or is wrong. */

import type { Ingress, Role, Service } from '../../../model/api/generated/types.ts';
import { roleOf } from '../../../model/apps/app-roles.ts';
import { dataPlaceOf, isFragile } from '../../../model/apps/workload-data.ts';
import { isAssumed } from '../../../model/assumed.ts';
import { isGateway, isHttpRoute } from '../../../model/gateways.ts';
import { keyIn } from '../../../model/keys.ts';
import { podTemplateOf } from '../../../model/references.ts';
import { rulesOf } from '../../../model/route-rules.ts';
import type { App } from '../../kit/apps.ts';
import { BAD, FAINT, INK, mix, WARN } from '../../kit/colours.ts';
import { isUnattended } from '../../kit/custom-resources.ts';
import { acting, CARD, ground } from '../../kit/drawing/boxes.ts';
import { code, either, group, type Item, optional, row, SMALL, text } from '../../kit/drawing/row.ts';
import { bottom, clamp, type Rect, rect } from '../../kit/geometry.ts';
import type { Box, Colour, Mark, Paint } from '../../kit/scene.ts';
import type { Summary } from '../../kit/summaries.ts';
import { isDown, troubleOf } from '../../kit/trouble.ts';
import { BY_ROLE, glyph, PINK, signOf } from '../diagram/cards.ts';
import type { Row } from '../diagram/parts.ts';
import { volumesOf } from '../diagram/volumes.ts';
import { type CallGraph, callText, isServed, ROUTE, routesOf } from './calls.ts';
import type { Change } from './changes.ts';
import { type AppsContext, summaryIn } from './context.ts';
import { type Fragment, LINE_HEIGHT, note, objectBox, ownNameOf, paintOf, problemBoxes, tileBox } from './figure.ts';
import { gatewayCard, gatewayProblems, routeCard, routeProblems } from './gateway-cards.ts';
import { missingOf, problemsOf, type Tile } from './notes.ts';
import { isOpenToOutside, portBox, portText, typeOf } from './ports.ts';
import { WORDS } from './text.ts';
import type { Port, Unit } from './units.ts';

/** The widths of a closed card and its ports. */
export interface CardSize {
  readonly card: number;
  readonly port: number;
  readonly namedPort: number;
}

export const USUAL_CARD: CardSize = { card: 196, port: 64, namedPort: 124 };

/** From roomy to tight. */
export const CARD_SIZES: readonly CardSize[] = [
  { card: 236, port: 64, namedPort: 150 },
  USUAL_CARD,
  { card: 172, port: 58, namedPort: 120 },
  { card: 164, port: 58, namedPort: 84 },
  { card: 164, port: 26, namedPort: 26 },
  { card: 132, port: 26, namedPort: 26 },
];

const MISSING_HEIGHT = 38;

export const needsName = ({ ports, object }: Unit): boolean =>
  ports.length > 1 ||
  ports.some(({ service }) => service.metadata.name !== object.metadata.name || isOpenToOutside(service));

export const portWidthOf = (unit: Unit, size: CardSize): number =>
  unit.ports.length === 0 ? 0 : needsName(unit) ? size.namedPort : size.port;

/** An import also assumes add-ons, which are the real ones. */
export const standsForChart = ({ object }: App): boolean => object.kind === 'StatefulSet' && isAssumed(object);

/** What the closed and the open card have in common. It is red while it has a pod in trouble and none that is ready. */
export function workloadBox(
  context: AppsContext,
  unit: Unit,
  app: App,
  graph: CallGraph,
  area: Rect,
  words: Box['marks'],
): Box {
  const summary = summaryIn(context, app.object);
  const trouble = troubleOf(context, app);
  const paint: Paint = isDown(summary, trouble)
    ? { ...acting(CARD, BAD), strokeWidth: 1.5 }
    : paintOf(context, app.key, standsForChart(app) ? { ...CARD, stroke: FAINT, isDashed: true } : CARD);
  const calls = graph.calls.filter(({ from }) => from === unit).map(callText);
  const volumes = standsForChart(app)
    ? [WORDS.card.standsIn]
    : volumesOf(context.store, app.object).map((one) => {
        const [volume, others] = [WORDS.card.volume(one.name, one.note), sharersOf(context, app, one)];
        return others ? WORDS.card.sharedWith(volume, others) : volume;
      });
  const box = objectBox(
    context,
    app.key,
    area,
    [ground(area, 10, paint), ...words],
    [summary?.long, trouble, ...volumes],
  );
  return { ...box, id: unit.id, label: [box.label, ...calls].join('. '), handle: rect(0, 0, area.width - 26, 40) };
}

const lookOfRole = ({ object }: App): readonly [sign: string, hue: Colour] =>
  BY_ROLE[roleOf(object) ?? (object.kind.endsWith('Job') ? 'job' : 'app')];

export const signOfRole = (app: App): Item => glyph(lookOfRole(app)[0], INK, 14);

/** Behind the name, in the colour of the workload's role, which is paler for what runs only once. It is round at the top and square below. */
export function bandOf(app: App, width: number, height: number, trouble: string | undefined): Mark[] {
  const fill = trouble ? mix(BAD, 18) : mix(lookOfRole(app)[1], app.object.kind === 'Job' ? 18 : 45);
  return [
    { type: 'rect', x: 1.5, y: 1.5, width: width - 3, height: height - 1.5, radius: 8.5, fill },
    { type: 'rect', x: 1.5, y: height / 2, width: width - 3, height: height / 2, fill },
  ];
}

/** What a controller does to anything inside a closed card. */
export function changeOn({ state, changes }: AppsContext, unit: Unit, { key, object }: App): Change | undefined {
  const inside = [key, ...state.ownedBy(object.metadata.uid ?? '').toReversed(), ...unit.ports.map((port) => port.key)];
  const made = inside.flatMap((one) => changes.get(one) ?? []);
  return made.find(({ values }) => values) ?? made[0];
}

/** Adds a line for each tile below a figure. */
export function withTiles(context: AppsContext, figure: Fragment, tiles: readonly Tile[]): Fragment {
  const { width, height, boxes } = figure;
  const pitch = LINE_HEIGHT + 3;
  const below = tiles.map((tile, i) => tileBox(context, tile, rect(0, height + 3 + i * pitch, width, LINE_HEIGHT)));
  return { ...figure, height: height + tiles.length * pitch, boxes: [...boxes, ...below] };
}

/** The names of the other workloads that mount the same claim. */
function sharersOf({ apps }: AppsContext, app: App, { name, isObject }: Row): string {
  const mounts = ({ object }: App): boolean =>
    object.metadata.namespace === app.object.metadata.namespace &&
    (podTemplateOf(object)?.spec?.volumes ?? []).some((one) => one.persistentVolumeClaim?.claimName === name);
  const others = isObject ? apps.all.filter((one) => one.key !== app.key && mounts(one)) : [];
  return others.map(({ object }) => object.metadata.name).join(', ');
}

/** The size or the type of the largest volume. Data that stays on a node or goes with its pod stands out. */
export function storageOf(context: AppsContext, app: App): Item | undefined {
  const { store } = context;
  if (standsForChart(app)) return undefined;
  const { object } = app;
  const [first, ...others] = volumesOf(store, object);
  const isAtRisk = isFragile(dataPlaceOf(store, object));
  if (first === undefined) return isAtRisk ? note(WORDS.card.noVolume, WARN) : undefined;
  const size = first.note ?? 'PVC';
  const says = `${sharersOf(context, app, first) ? WORDS.card.shared(size) : size}${others.length > 0 ? ` +${others.length}` : ''}`;
  return group([signOf('volume'), note(says, isAtRisk ? WARN : INK)], 3);
}

/** "3 of 3 ready" is not what is wrong, even while the pods of a new version fail. */
export function colourOfCounts(summary: Summary | undefined, trouble: string | undefined): Colour {
  const { actual = 0, desired = 1 } = summary?.counts ?? {};
  return trouble !== undefined && actual < desired ? BAD : FAINT;
}

/** Adds what is missing and what is wrong below a figure. */
export function withFlaws(
  context: AppsContext,
  unit: Unit,
  graph: CallGraph,
  figure: Fragment,
  problems = problemsOf(unit, graph),
): Fragment {
  const { width, height } = figure;
  const missing = missingOf(context, unit, graph).map((tile, i) =>
    tileBox(context, tile, rect(0, height + 4 + i * (MISSING_HEIGHT + 4), width, MISSING_HEIGHT)),
  );
  const y = height + missing.length * (MISSING_HEIGHT + 4);
  const below = [...missing, ...problemBoxes(context, problems, { x: 0, y: y + 2, width })];
  return { ...figure, height: Math.max(height, ...below.map(bottom)), boxes: [...figure.boxes, ...below] };
}

/** A Gateway or an HTTPRoute; undefined for any other unit. */
export function routingCard(context: AppsContext, unit: Unit, graph: CallGraph, size: CardSize): Fragment | undefined {
  const { object, standsIn } = unit;
  const isRoute = isHttpRoute(object);
  if (!isRoute && !isGateway(object)) return undefined;
  const box = isRoute
    ? routeCard(context, unit, object, size.card)
    : gatewayCard(context, unit, object, Math.min(size.card, USUAL_CARD.card));
  const figure = { width: box.width, height: box.height, boxes: [box], wires: [] };
  return standsIn
    ? figure
    : withFlaws(
        context,
        unit,
        graph,
        figure,
        isRoute ? routeProblems(context, object) : gatewayProblems(context, object),
      );
}

/** An Ingress, a Service without a workload, or any other object. */
export function plainCard(context: AppsContext, unit: Unit, graph: CallGraph, size: CardSize): Fragment {
  const { object, ports } = unit;
  const [port] = ports;
  const [kind, says] = port === undefined ? [note(object.kind), objectNote(context, unit)] : serviceNotes(unit, port);
  const name = ownNameOf(context, object, 13);
  // In a larger app it is as low as its neighbours, and as wide as its words.
  const lines = context.isLarge
    ? [[name, optional(1, port ? note('Service') : kind)], [says]]
    : [[name], [kind], [says]];
  const wanted = 2 * Math.ceil(Math.max(...lines.map((line) => group(line, 8).width)) / 2) + 20;
  const area = rect(0, 0, context.isLarge ? clamp(wanted, 124, 300) : size.card, 12 + 16 * lines.length);
  const words = lines.flatMap((line, i) => row(10, area.width - 6, 14 + 16 * i, line));
  const key = keyIn(object);
  const paint = paintOf(context, key);
  const isWayIn = context.isLarge && paint === CARD && routesOf(unit).length > 0;
  const box =
    port === undefined
      ? objectBox(
          context,
          key,
          area,
          [ground(area, 10, isWayIn ? { ...paint, fill: mix(PINK, 8), stroke: ROUTE } : paint), ...words],
          [summaryIn(context, object)?.long],
        )
      : portBox(context, port, area, words);
  return withFlaws(context, unit, graph, { ...area, boxes: [box], wires: [] });
}

/** One line, for an object on a tray whose heading says the rest. */
export function nameCard(context: AppsContext, { id, object }: Unit): Fragment {
  const line = [ownNameOf(context, object, SMALL), optional(1, note(object.kind))];
  const area = rect(0, 0, Math.min(280, Math.ceil(group(line, 8).width) + 18), LINE_HEIGHT + 4);
  const marks = [ground(area, 6, paintOf(context, id)), ...row(8, area.width - 6, area.height / 2, line)];
  return { ...area, boxes: [objectBox(context, id, area, marks, [WORDS.card.unattended])], wires: [] };
}

function objectNote(context: AppsContext, { object }: Unit): Item {
  if (isUnattended(context.state, object)) return either(1, note(WORDS.card.unattended), note(WORDS.card.noController));
  if (object.kind === 'Role') return note(rulesText(object as Role));
  const summary = summaryIn(context, object);
  if (object.kind !== 'Ingress') return note(summary?.long ?? '', summary?.isBad ? BAD : FAINT);
  const hosts = [...new Set(rulesOf(object).flatMap(({ host }) => (context.isLarge && host) || []))];
  return isServed(object as Ingress)
    ? code(hosts.join(' ') || (summary?.long ?? ''), { size: SMALL, isName: false })
    : note(WORDS.ingress.waits);
}

function rulesText({ rules = [] }: Role): string {
  const [first, ...more] = rules;
  if (first === undefined) return WORDS.role.noRules;
  return `${first.verbs.join(', ')}: ${first.resources?.join(', ') ?? ''}${more.length > 0 ? ` +${more.length}` : ''}`;
}

function serviceNotes({ standsIn }: Unit, { service }: Port): [Item, Item] {
  const kind = either(
    1,
    note(`Service · ${typeOf(service)} ${portText(service)}`),
    note(`Service ${portText(service)}`),
  );
  return [kind, standsIn ? note(WORDS.service.elsewhere(service.metadata.namespace ?? '')) : whyAlone(service)];
}

function whyAlone({ spec: { externalName, selector = {} } }: Service): Item {
  if (externalName !== undefined) return note(WORDS.service.alias(externalName));
  const labels = Object.entries(selector).map((label) => label.join('='));
  return labels.length === 0
    ? note(WORDS.service.noSelector)
    : text(WORDS.service.noMatch(labels.join(',')), { size: SMALL, colour: WARN });
}
