/** The card of one part of the control plane: its heading, what it holds, and its replicas if it has several. */
import { type ComponentView, isLeader, viewOf } from '../../../model/views/components.ts';
import { BAD, FAINT, hueOf, INK, SOFT, SURFACE, WARN } from '../colours.ts';
import { acting, CARD, DOWN, ground, INSET } from '../drawing/boxes.ts';
import type { IconName } from '../drawing/icons.ts';
import { textWidth, wrap } from '../drawing/measure.ts';
import { centred, either, type Items, icon, optional, row, SMALL, stepNumber, text, title } from '../drawing/row.ts';
import { columns, type Rect, rect } from '../geometry.ts';
import type { Box, Mark } from '../scene.ts';
import { foremost, replicasOf } from '../status.ts';
import { TEXT } from '../text.ts';
import type { Context } from './context.ts';

export interface ComponentTile {
  readonly component: string;
  readonly name: string;
  readonly icon: IconName;
  readonly term: string;
  /** How it is, for its spoken name. */
  readonly says: string;
  /** After its name, and at the right end of its heading. */
  readonly note?: Items;
  readonly end?: Items;
  /** Draws what it holds into the room below its heading, in the card's own coordinates. */
  content(room: Rect): Mark[];
  /** What takes the place of that content and can be selected by itself, in the scene's coordinates. */
  boxes?(room: Rect): readonly Box[];
}

const REPLICAS_HEIGHT = 24;

export function partBoxes(context: Context, area: Rect, part: ComponentTile): Box[] {
  const { state, roles } = context;
  const { component, name } = part;
  const replicas = replicasOf(state, component);
  const shown = foremost(replicas);
  const hue = hueOf(component);
  const isDown = shown?.running !== true;
  const acts = roles.acts(component);
  const number = roles.numberOf(component);
  const pad = area.width >= 240 ? 13 : 8;
  const strip = replicas.length > 1 && area.height >= 56 ? replicaStrip(area, replicas.length) : undefined;
  const heading = headingOf(
    part,
    area,
    pad,
    isDown,
    number && stepNumber(number, hue, undefined, area.height < 90 ? 18 : 22),
  );
  const end = strip === undefined ? area.height - 6 : strip.y - area.y - 3;
  const room = rect(pad, heading.height, area.width - 2 * pad, end - heading.height);
  const isDownSaid = [icon('warning', BAD, 14), text(TEXT.notRunning, { colour: BAD, isBold: true, size: SMALL })];
  const inside = room.height < 8 ? [] : (part.boxes?.({ ...room, x: area.x + room.x, y: area.y + room.y }) ?? []);
  const content =
    room.height < 16 || inside.length > 0
      ? []
      : isDown
        ? row(pad, area.width - pad, room.y + 9, isDownSaid)
        : part.content(room);
  const card: Box = {
    id: component,
    layer: 'card',
    ...area,
    term: part.term,
    isActive: acts,
    opens: 'control-plane',
    marks: [ground(area, 12, isDown ? DOWN : acts ? acting(CARD, hue) : CARD), ...heading.marks, ...content],
    label: `${name}, ${isDown ? TEXT.down : part.says}`,
    selects: shown && { type: 'component', address: shown.address },
    handle: strip || inside.length > 0 ? rect(0, 0, area.width, heading.height) : undefined,
  };
  return [card, ...inside, ...(strip === undefined ? [] : replicaBoxes(name, replicas, strip))];
}

function headingOf(
  part: ComponentTile,
  area: Rect,
  pad: number,
  isDown: boolean,
  number: Items[number] | 0,
): { marks: Mark[]; height: number } {
  const sign = icon(part.icon, isDown ? BAD : hueOf(part.component), area.width >= 240 ? 18 : 14);
  const size = area.width >= 240 ? 14 : area.width >= 170 ? 13 : SMALL;
  const type = { size, isBold: true };
  const to = area.width - pad;
  const y = area.height >= 90 ? 20 : Math.min(16, area.height / 2);
  if (textWidth(part.name, type) <= to - pad - sign.width - 6 || area.height < 38) {
    const left = [optional(1, sign), title(part.name, size), ...(part.note ?? [])];
    return {
      marks: row(pad, to, y, left, [...(part.end ?? []), number ? optional(2, number) : undefined]),
      height: y + 11,
    };
  }
  // A name is never cut, so on a phone it takes two lines.
  const lines = wrap(part.name, type, to - pad, 2);
  const marks = lines.flatMap((line, i) =>
    row(pad, to, 13 + 14 * i, [title(line, size)], i === 0 ? [optional(1, number || sign)] : []),
  );
  return { marks, height: 8 + 14 * lines.length };
}

/** Where the replicas of a part stand, at the foot of its card. */
export function replicaStrip({ x, y, width, height }: Rect, count: number): Rect {
  const rows = count > 3 && height >= 130 && (width - 16) / count < 60 ? 2 : 1;
  const high = rows * (REPLICAS_HEIGHT + 3) - 3;
  return rect(x + 8, y + height - 7 - high, width - 16, high);
}

/** One chip for each process, in the order of the machines in the frame's heading. */
export function replicaBoxes(name: string, replicas: readonly ComponentView[], strip: Rect): Box[] {
  const perRow = strip.height > REPLICAS_HEIGHT ? Math.ceil(replicas.length / 2) : replicas.length;
  const cells = columns({ ...strip, height: REPLICAS_HEIGHT }, perRow, 3);
  const members = viewOf(foremost(replicas), 'etcd')?.members;
  return replicas.map((replica, i): Box => {
    const { address, component, host, running } = replica;
    const area = { ...(cells[i % perRow] as Rect), y: strip.y + Math.floor(i / perRow) * (REPLICAS_HEIGHT + 3) };
    const isRemoved = !running && members?.every((member) => member.host !== host) === true;
    const role = isRemoved ? TEXT.replica.removed : roleOf(replica);
    const leads = isLeader(replica) === true;
    const isElecting = viewOf(replica, 'etcd')?.role.endsWith('candidate') === true;
    const colour = !running ? BAD : leads ? hueOf(component) : isElecting ? WARN : SOFT;
    const word = text(role, { size: SMALL, colour, isBold: leads || !running });
    const sign = icon(
      !running ? 'cross' : isElecting ? 'warning' : isLeader(replica) === false ? 'pause' : 'check',
      colour,
      12,
    );
    const place = text(shortHost(host), { size: SMALL, colour: leads ? INK : FAINT });
    const paint = !running ? DOWN : leads ? { fill: SURFACE, stroke: hueOf(component), strokeWidth: 1.5 } : INSET;
    const marks = [
      ground(area, 6, paint),
      ...centred(2, area.width - 2, 12, [optional(2, place), either(1, word, sign)], 4),
    ];
    const term = viewOf(replica, 'etcd')?.term;
    const label = [TEXT.on(component === 'etcd' ? TEXT.etcd.member : name, host), role, term && TEXT.etcd.term(term)];
    const spoken = label.filter(Boolean).join(', ');
    return {
      id: address,
      layer: 'item',
      ...area,
      marks,
      label: spoken,
      tooltip: spoken,
      selects: { type: 'component', address },
    };
  });
}

export function roleOf(replica: ComponentView): string {
  if (!replica.running) return TEXT.down;
  if (replica.component === 'etcd') return TEXT.replica[replica.view.role];
  const leads = isLeader(replica);
  return leads === undefined ? TEXT.running : leads ? TEXT.replica.leader : TEXT.replica.standby;
}

/** `…plane2` for `kind-control-plane2`. */
const shortHost = (host: string): string => host.replace(/^.*-(?=[^-]*[a-z])/, '…');

/** A sentence in as many lines as the room has. */
export const paragraph = (sentence: string, room: Rect, size = SMALL): Mark[] => {
  const most = Math.floor(room.height / 16);
  const lines = wrap(sentence, { size }, room.width, most);
  if (lines.join(' ') !== sentence) return [];
  return lines.flatMap((line, i) => row(room.x, room.x + room.width, room.y + 9 + 16 * i, [text(line, { size })]));
};
