/** The card of one component: folded to its name, or open with its inside. A component that is down says so. */
import type { Lease } from '../../../model/api/generated/types.ts';
import { isLeader } from '../../../model/views/components.ts';
import { BAD, BRAND, FAINT, INK, SOFT } from '../../kit/colours.ts';
import { ABSENT, acting, CARD, DOWN, ground } from '../../kit/drawing/boxes.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { either, type Items, icon, optional, row, stepNumber, title } from '../../kit/drawing/row.ts';
import { bottom, type Rect, rect } from '../../kit/geometry.ts';
import type { Box, Mark, Paint } from '../../kit/scene.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { addressOfPart, type Context, type ControlPlaneComponent } from './context.ts';
import { type ComponentArea, REPLICAS_HEIGHT } from './layout.ts';
import { type Line, linesIn, sentence, small } from './lines.ts';
import { replicaBoxes } from './replicas.ts';
import { WORDS } from './text.ts';

export interface Card {
  readonly part: ControlPlaneComponent;
  /** How it is, in a few words. */
  readonly summary: string;
  readonly isBad?: boolean;
  /** After its name, while it is open. */
  readonly note?: Items;
  /** Its inside, in the scene's coordinates. */
  inside(room: Rect): Box[];
}

const ABOUT: Readonly<
  Record<ControlPlaneComponent, { name: string; icon: IconName; term: string; does: string; lease?: string }>
> = {
  apiserver: { name: TEXT.apiServer.title, icon: 'apiserver', term: 'API server', does: TEXT.apiServer.idle },
  etcd: { name: 'etcd', icon: 'etcd', term: 'etcd', does: TEXT.etcd.does },
  scheduler: {
    name: TEXT.scheduler.title,
    icon: 'scheduler',
    term: 'scheduler',
    does: TEXT.scheduler.does,
    lease: 'kube-scheduler',
  },
  'controller-manager': {
    name: TEXT.controllers.title,
    icon: 'controller-manager',
    term: 'controller manager',
    does: TEXT.controllers.does,
    lease: 'kube-controller-manager',
  },
  'cloud-controller-manager': {
    name: TEXT.cloudController.title,
    icon: 'cloud',
    term: 'cloud controller manager',
    does: TEXT.cloudController.does,
    lease: 'cloud-controller-manager',
  },
};

export const nameOfPart = (part: ControlPlaneComponent): string => ABOUT[part].name;

const HEADING = 36;
const PAD = 10;

export function cardBoxes(context: Context, { area, isFolded }: ComponentArea, card: Card): Box[] {
  const { state, roles } = context;
  const { part } = card;
  const { name, term } = ABOUT[part];
  const replicas = replicasOf(state, part);
  const shown = foremost(replicas);
  if (shown === undefined) return [absentBox(part, area)];
  const isDown = !shown.running;
  const summary = isDown ? TEXT.notRunning : card.summary;
  const acts = roles.acts(part);
  const paper = ground(area, 12, isDown ? DOWN : paintOf(part, acts));
  const box = { id: part, layer: 'card', ...area, term, label: `${name}, ${summary}` } as const;
  if (isFolded) {
    const marks = [paper, ...foldedMarks(context, part, area, summary, isDown || card.isBad === true)];
    return [{ ...box, marks, tooltip: WORDS.open(name), action: { do: 'open', view: addressOfPart(part) } }];
  }
  // The members of etcd are its inside, and not only replicas.
  const foot = replicas.length > 1 && part !== 'etcd' ? (ABOUT[part].lease ? REPLICAS_HEIGHT : 30) : 0;
  const room = rect(PAD, HEADING, area.width - 2 * PAD, area.height - HEADING - PAD - foot);
  const isIdle = !isDown && part !== 'etcd' && isLeader(shown) === false;
  const why = isDown ? [replicas.length > 1 ? WORDS.allDown : WORDS.downOn(shown.host), WORDS.without[part]] : [];
  const notice = [
    ...why.flatMap((words, i) =>
      sentence(words, room.width, { size: 13, colour: i === 0 ? BAD : INK, isBold: i === 0 }),
    ),
    ...(isIdle ? sentence(WORDS.lease.standby, room.width, { size: 13, colour: INK }) : []),
  ];
  const marks = [
    paper,
    ...headingMarks(context, part, area, 19, isDown, isDown ? [] : (card.note ?? [])),
    ...linesIn(room, notice, 20),
    ...(foot > 0 ? linesIn({ ...room, y: bottom(room) + 5, height: 18 }, leaseLines(context, part)) : []),
  ];
  const strip = rect(area.x + PAD, bottom(area) - 32, room.width, 24);
  return [
    {
      ...box,
      marks,
      opens: addressOfPart(part),
      isActive: part === context.open,
      label: [box.label, ...why].join('. '),
      selects: { type: 'component', address: shown.address },
      handle: rect(0, 0, area.width, HEADING),
    },
    ...(notice.length > 0 ? [] : card.inside({ ...room, x: area.x + room.x, y: area.y + room.y })),
    ...(foot > 0 ? replicaBoxes(name, replicas, strip) : []),
  ];
}

/** As on the map, the API server always has a blue outline, and a thicker one while it acts. */
function paintOf(part: ControlPlaneComponent, acts: boolean): Paint {
  if (part === 'apiserver') return { ...acting(CARD), strokeWidth: acts ? 3 : 1.8 };
  return acts ? { ...acting(CARD), strokeWidth: 3 } : CARD;
}

function headingMarks(
  { roles }: Context,
  part: ControlPlaneComponent,
  area: Rect,
  y: number,
  isBad: boolean,
  note: Items,
): Mark[] {
  const number = roles.numberOf(part);
  const name = title(ABOUT[part].name, 14, part === 'apiserver' && !isBad ? BRAND : INK);
  const left = [icon(ABOUT[part].icon, isBad ? BAD : BRAND, 18), name, ...note];
  return row(PAD + 2, area.width - PAD, y, left, [number !== undefined && stepNumber(number)]);
}

function foldedMarks(
  context: Context,
  part: ControlPlaneComponent,
  area: Rect,
  summary: string,
  isBad: boolean,
): Mark[] {
  const style = { colour: isBad ? BAD : FAINT, isBold: isBad };
  if (area.width >= 260 && area.height < 60)
    return headingMarks(context, part, area, area.height / 2, isBad, [optional(1, small(summary, style))]);
  const isTab = area.height < 60;
  const room = isTab ? rect(6, 4, area.width - 12, 36) : rect(PAD, 10, area.width - 2 * PAD, area.height - 16);
  const number = context.roles.numberOf(part);
  const sign = icon(isBad ? 'warning' : ABOUT[part].icon, isBad ? BAD : BRAND, 18);
  const name = isTab && part === 'cloud-controller-manager' ? TEXT.cloudController.short : ABOUT[part].name;
  const names = sentence(name, room.width, { size: isTab ? 12 : 13, colour: isBad ? BAD : INK, isBold: true });
  if (isTab) return linesIn(room, [...names, ...(names.length < 2 ? [{ left: [sign] }] : [])]);
  const head = {
    left: [sign],
    right: [number ? stepNumber(number, 18) : icon('next', FAINT, 14)],
  };
  return linesIn(
    room,
    [
      head,
      ...names,
      ...sentence(summary, room.width, style),
      { left: [], continues: true },
      ...sentence(ABOUT[part].does, room.width),
    ],
    20,
  );
}

function absentBox(part: ControlPlaneComponent, area: Rect): Box {
  const { name, term } = ABOUT[part];
  const { absent, short } = TEXT.cloudController;
  const room = rect(PAD, area.height < 60 ? 4 : 10, area.width - 2 * PAD, area.height - 8);
  const names = area.height < 60 ? [{ left: [either(1, small(name), small(short))] }] : sentence(name, room.width);
  return {
    id: part,
    layer: 'card',
    ...area,
    term,
    label: `${name}, ${absent}`,
    marks: [ground(area, 12, ABSENT), ...linesIn(room, [...names, ...sentence(absent, room.width)])],
    selects: { type: 'ghost', component: part },
  };
}

/** Who the Lease object names, which may be a replica that has died since. */
function leaseLines({ state }: Context, part: ControlPlaneComponent): Line[] {
  const { lease } = ABOUT[part];
  if (lease === undefined) return [];
  const host = state.object<Lease>(`Lease/kube-system/${lease}`)?.spec?.holderIdentity?.split('_')[0];
  const style = { colour: SOFT };
  if (!host) return [{ left: [small(WORDS.lease.free(lease), style)] }];
  return [
    { left: [either(1, small(WORDS.lease.held(lease, host), style), small(WORDS.lease.heldShort(host), style))] },
  ];
}
