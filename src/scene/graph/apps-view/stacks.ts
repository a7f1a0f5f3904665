/** One card for many of a kind, which opens to show them: the twins of a large app, and Ingresses that share a host. */
import type { Ingress } from '../../../model/api/generated/types.ts';
import { rulesOf } from '../../../model/route-rules.ts';
import type { App } from '../../kit/apps.ts';
import { podBox } from '../../kit/cards/pods.ts';
import { BAD, FAINT, mix, SOFT, WARN } from '../../kit/colours.ts';
import { CARD, ground } from '../../kit/drawing/boxes.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { code, optional, pod, row, SMALL, title } from '../../kit/drawing/row.ts';
import { clamp, point, rect, type Size } from '../../kit/geometry.ts';
import type { Box, Mark, Paint } from '../../kit/scene.ts';
import { placed } from '../../kit/sheet/marks.ts';
import { troubleOf } from '../../kit/trouble.ts';
import { PINK } from '../diagram/cards.ts';
import { twinsAmong } from '../layers/twins.ts';
import type { Attachment } from './attachments.ts';
import { type Call, type CallGraph, isServed, ROUTE } from './calls.ts';
import { bandOf, signOfRole, withFlaws } from './cards.ts';
import { INDENT } from './closed-card.ts';
import { type AppsContext, summaryIn } from './context.ts';
import { imageOf } from './facts.ts';
import { type Fragment, moved, note, paintOf, toggle } from './figure.ts';
import { WORDS } from './text.ts';
import { trayIdOf } from './twins.ts';
import { namespaceOf, type Unit } from './units.ts';

export interface Stack {
  /** While the stack is closed, the first stands for all in the layout, and has the lines. */
  readonly members: readonly Unit[];
  /** The name of the reader's choice to open it. */
  readonly choice: string;
  readonly isOpen: boolean;
}

/** With up to so many workloads, each has a card. */
const MOST_UNSTACKED = 20;
const LEAST_ROUTES = 3;

export function stacksOf(
  context: AppsContext,
  units: readonly Unit[],
  twins: CallGraph['twins'],
  attachments: readonly Attachment[],
): Stack[] {
  const { focus, selected, previewed, wayIn } = context;
  const stack = (members: readonly Unit[], name: string): Stack => {
    const choice = `open/${name}`;
    const isWanted = members.some(({ id, ports }) => id === selected || ports.some(({ key }) => key === selected));
    const isPreviewed = members.some(({ id }) => previewed.has(id));
    return { members, choice, isOpen: (focus.choices?.[choice] ?? (isWanted || isPreviewed ? 'yes' : 'no')) === 'yes' };
  };
  const isCrowded = units.filter(({ app }) => app).length > MOST_UNSTACKED;
  const isAttached = (unit: Unit): boolean => attachments.some(({ from, to }) => from === unit || to === unit);
  const siteOf = (unit: Unit): string | undefined =>
    unit.object.kind === 'Ingress' && isServed(unit.object as Ingress) && !isAttached(unit)
      ? `routes/${namespaceOf(unit)}/${hostsOf(unit)}`
      : undefined;
  const entranceFirst = units.toSorted((one, other) => Number(other.id === wayIn) - Number(one.id === wayIn));
  return [
    ...(isCrowded ? twins : []).map((all) => stack(all, trayIdOf(all[0] as Unit))),
    ...twinsAmong(entranceFirst, siteOf, LEAST_ROUTES).map((all) => stack(all, siteOf(all[0] as Unit) ?? '')),
  ];
}

const hostsOf = ({ object }: Unit): string => [...new Set(rulesOf(object).map(({ host }) => host || '*'))].join(' ');

/** A closed stack has one line to each Service that any of its members calls. */
export function stackedCalls(stacks: readonly Stack[], calls: readonly Call[]): Call[] {
  const closed = stacks.flatMap(({ members, isOpen }) => (isOpen || members[0]?.app ? [] : [members]));
  const all = calls.map((call) => {
    const from = closed.find((members) => members.includes(call.from))?.[0];
    return from ? { ...call, from } : call;
  });
  return all.filter(
    (call, i) => call === calls[i] || all.findIndex(({ from, port }) => from === call.from && port === call.port) === i,
  );
}

const [WIDTH, EDGE, PAD, BAND, TOGGLE] = [268, 3, 7, 22, 24];
const [GLYPH, GLYPH_PITCH] = [12, 13];
/** The two cards behind it show their upper and right edges. */
const FRONT = rect(0, 2 * EDGE, WIDTH - 2 * EDGE, 0);

/** What is missing for any member hangs below the card. */
export function stackCard(
  context: AppsContext,
  graph: CallGraph,
  stack: Stack,
  names?: ReadonlyMap<App, string>,
): Fragment {
  const apps = stack.members.flatMap(({ app }) => app ?? []);
  const boxes = apps.length > 0 ? workloadBoxes(context, stack, apps, names) : routeBoxes(context, stack);
  const { width, height } = boxes[0] as Box;
  const start: Fragment = { width: width - INDENT, height, boxes: [], wires: [] };
  const all = stack.members.reduce((above, unit) => {
    const below = withFlaws(context, unit, graph, above);
    const added = below.boxes.slice(above.boxes.length);
    return added.every(({ id }) => above.boxes.some((box) => box.id === id)) ? above : below;
  }, start);
  const button = stackToggle(stack, width - 2 * EDGE - TOGGLE, FRONT.y);
  return { ...all, width, boxes: [...boxes, button, ...moved(all, INDENT, 0).boxes] };
}

export function stackToggle({ members, choice, isOpen }: Stack, x: number, y: number): Box {
  const label = (isOpen ? WORDS.stack.close : WORDS.stack.open)(members.length);
  return toggle(choice, isOpen ? 'no' : 'yes', isOpen ? 'up' : 'down', label, x, y);
}

function workloadBoxes(
  context: AppsContext,
  stack: Stack,
  apps: readonly App[],
  names?: ReadonlyMap<App, string>,
): Box[] {
  const first = apps[0] as App;
  const nameOf = (app: App): string => names?.get(app) ?? app.object.metadata.name;
  const troubled = apps.filter((app) => troubleOf(context, app) !== undefined);
  const trouble = troubled[0] && troubleOf(context, troubled[0]);
  const counts = apps.map(({ object }) => summaryIn(context, object)?.counts ?? { actual: 0, desired: 0 });
  const [actual, desired] = (['actual', 'desired'] as const).map((which) =>
    counts.reduce((sum, one) => sum + (one[which] ?? 0), 0),
  ) as [number, number];
  const count = note(`${actual}/${desired}`, actual < desired ? WARN : FAINT);
  const images = new Set(apps.map(imageOf));
  const image = images.size === 1 && imageOf(first);
  const list = trouble
    ? `${trouble}: ${troubled.map(nameOf).join(', ')}`
    : apps
        .map(nameOf)
        .toSorted((one, other) => one.length - other.length)
        .join(', ');
  const end = FRONT.width - PAD;
  const shown = [...new Set([...troubled, ...apps])]
    .flatMap(({ pods }) => pods)
    .slice(0, Math.floor((end - PAD - count.width - 2) / GLYPH_PITCH));
  const head = [
    signOfRole(first),
    title(WORDS.stack.workloads(apps.length), 13),
    image && optional(1, note(image, SOFT)),
  ];
  const marks = [
    ...bandOf(first, FRONT.width, BAND, trouble),
    ...row(PAD, FRONT.width - TOGGLE, BAND / 2 + 1, head, [], 5),
    ...row(PAD + shown.length * GLYPH_PITCH + 2, end, BAND + 11, [count]),
    ...wrap(list, { size: SMALL, isBold: trouble !== undefined }, end - PAD, 1).flatMap((line) =>
      note(line, trouble ? BAD : FAINT).draw(PAD, BAND + 29),
    ),
  ];
  const says = [WORDS.large.twins(apps.length), trouble && list];
  const card = cardsOf(context, stack, { ...FRONT, height: BAND + 40 }, CARD, marks, says);
  const pods = shown.map((one, i) => {
    const area = rect(PAD + i * GLYPH_PITCH, FRONT.y + BAND + 5, GLYPH, GLYPH);
    return podBox(context, one, area, pod(context.apps.styleOf(one), GLYPH).draw(0, GLYPH / 2));
  });
  return [{ ...card, id: trayIdOf(stack.members[0] as Unit) }, ...pods];
}

function routeBoxes(context: AppsContext, stack: Stack): Box[] {
  const { members } = stack;
  const first = members[0] as Unit;
  const name = WORDS.stack.routes(members.length);
  const hosts = code(hostsOf(first), { size: SMALL, isName: false });
  const width = clamp(2 * Math.ceil(hosts.width / 2) + 20, 132, FRONT.width);
  const marks = [...row(10, width - TOGGLE, 13, [title(name, 13)]), ...row(10, width - PAD, 31, [hosts])];
  const paint = paintOf(context, first.id, { ...CARD, fill: mix(PINK, 8), stroke: ROUTE });
  return [cardsOf(context, stack, { width, height: 44 }, paint, marks, [`${name}:`])];
}

/** `marks` are in the coordinates of the card in front. */
function cardsOf(
  { roles }: AppsContext,
  { members, choice }: Stack,
  front: Size,
  paint: Paint,
  marks: readonly Mark[],
  says: readonly (string | undefined)[],
): Box {
  const sheet = (behind: number): Mark[] =>
    [ground(front, 10, paint), ...(behind === 0 ? marks : [])].map((mark) =>
      placed(mark, point(-behind * EDGE, behind * EDGE - FRONT.y), 1),
    );
  const label = [says[0], `${members.map(({ object }) => object.metadata.name).join(', ')}.`, ...says.slice(1)]
    .filter(Boolean)
    .join(' ');
  return {
    ...{
      id: members[0]?.id ?? '',
      layer: 'card',
      ...rect(0, 0, front.width + 2 * EDGE, FRONT.y + front.height),
      label,
      tooltip: label,
    },
    marks: [2, 1, 0].flatMap(sheet),
    action: { do: 'choose', name: choice, value: 'yes' },
    isActive: members.some(({ id }) => roles.concerns(id)),
  };
}
