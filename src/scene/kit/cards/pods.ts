/** Pods in the room that a node or a queue has for them: as rows with names, as shapes alone, or counted. */
import { conditionOf } from '../../../model/api/conditions.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { BAD, FAINT, INK, LINE, OUTLINE, SURFACE, WARN } from '../colours.ts';
import { ground } from '../drawing/boxes.ts';
import {
  code,
  either,
  group,
  type Item,
  icon,
  optional,
  pod as podItem,
  row,
  SMALL,
  text,
  versionTag,
} from '../drawing/row.ts';
import { columns, type Rect, rect } from '../geometry.ts';
import type { Box, Colour, Mark } from '../scene.ts';
import { podLabel } from '../status.ts';
import { TEXT } from '../text.ts';
import type { Context } from './context.ts';

const SHAPES = [26, 22, 18, 14, 10];
/** Below each line of shapes there is room for the requests that reach them. */
export const SHAPE_GAP = 6;
/** In a wide and low room, pods with their names stand side by side. */
const NAMED_WIDTH = 104;
const NAMED_PITCH = 26;

export function podCells(context: Context, pods: readonly Pod[], room: Rect, owner: string): Box[] {
  if (pods.length === 0 || room.height < 8 || room.width < 10) return [];
  const pitch = rowPitch(pods.length, room);
  if (pitch !== undefined) {
    const height = pitch - (pitch >= 44 ? 6 : 2);
    return pods.map((pod, i) => podRow(context, pod, rect(room.x, room.y + i * pitch, room.width, height)));
  }
  const across = [2, 3, 4].find(
    (count) =>
      room.width / count >= NAMED_WIDTH && Math.ceil(pods.length / count) * NAMED_PITCH <= room.height + SHAPE_GAP,
  );
  if (across !== undefined) {
    const cells = columns({ ...room, height: NAMED_PITCH - SHAPE_GAP }, across, 4);
    const place = (i: number): Rect => ({
      ...(cells[i % across] as Rect),
      y: room.y + Math.floor(i / across) * NAMED_PITCH,
    });
    return pods.map((pod, i) => podRow(context, pod, place(i)));
  }
  const perLine = (size: number): number => Math.floor((room.width + 3) / (size + 3));
  const holds = (size: number): number =>
    perLine(size) * Math.floor((room.height + SHAPE_GAP - 2) / (size + SHAPE_GAP));
  const size = SHAPES.find((one) => holds(one) >= pods.length);
  if (size === undefined) return [countedPods(context, pods, room, owner)];
  return pods.map((pod, i) => {
    const column = i % perLine(size);
    const line = Math.floor(i / perLine(size));
    const area = rect(room.x + column * (size + 3), room.y + line * (size + SHAPE_GAP), size, size);
    const { roles, apps } = context;
    const ring: Mark[] =
      roles.concerns(keyIn(pod)) && size >= 14
        ? [{ type: 'rect', ...rect(-1.5, -1.5, size + 3, size + 3), radius: size / 2.8, stroke: INK }]
        : [];
    return podBox(context, pod, area, [...ring, ...podItem(apps.styleOf(pod), size).draw(0, size / 2)]);
  });
}

function rowPitch(count: number, { width, height }: Rect): number | undefined {
  if (width < 130) return undefined;
  const each = Math.floor((height + 4) / count);
  if (each >= 44 && width >= 150) return Math.min(54, each);
  return each >= 22 ? Math.min(30, each) : undefined;
}

export function podBox({ state, roles, hasControls }: Context, pod: Pod, area: Rect, marks: readonly Mark[]): Box {
  const key = keyIn(pod);
  const label = podLabel(state, pod);
  return {
    id: key,
    layer: 'item',
    ...area,
    marks,
    label,
    tooltip: label,
    selects: { type: 'object', key },
    // Only a stage with controls has the button that leads on from the plain picture to the details.
    opens: hasControls ? `idea/pod/${key}` : `p${key.slice(1)}`,
    isActive: roles.concerns(key),
  };
}

export function podRow(context: Context, pod: Pod, area: Rect): Box {
  const { apps, roles } = context;
  const { name, namespace = '' } = pod.metadata;
  const style = apps.styleOf(pod);
  const revision = apps.revisionOf(pod);
  const isOver = style.look === 'terminating';
  const isConcerned = roles.concerns(keyIn(pod));
  const { said, colour } = statusOf(context, pod);
  const isTall = area.height >= 38;
  const size = area.width >= 280 && isTall ? 13 : SMALL;
  const paint = {
    fill: SURFACE,
    stroke: isConcerned ? INK : colour === BAD ? BAD : isOver ? OUTLINE : LINE,
    isDashed: isOver,
  };
  const glyph = isTall ? (area.width >= 220 ? 32 : 24) : area.height - 6;
  const called = code(name, { size, isBold: isTall && !isOver, colour: isOver ? FAINT : INK });
  const tag = revision && versionTag(revision.tag, revision.isOld);
  const where = namespace !== 'default' && text(namespace, { size: SMALL });
  const word = text(said, { size, colour, isBold: colour !== FAINT });
  const status = colour === FAINT ? word : either(1, group([icon('warning', colour, 13), word]), word);
  const pad = isTall ? 7 : 4;
  const middle = area.height / 2;
  const from = pad + glyph + (isTall ? 8 : 5);
  const to = area.width - pad;
  const isPlain = style.look === 'running';
  const ip = pod.status?.podIP;
  const words = isTall
    ? [
        ...row(from, to, middle - 9, [called], [tag && area.width >= 280 && tag]),
        ...row(
          from,
          to,
          middle + 9,
          [ip && optional(isPlain ? 2 : 4, code(ip, { size, colour: FAINT })), isPlain ? optional(3, status) : status],
          [where && optional(isPlain ? 1 : 2, where), tag && area.width < 280 && optional(1, tag)],
          8,
        ),
      ]
    : row(
        from,
        to,
        middle,
        [area.width >= 240 || colour === FAINT ? called : optional(1, called)],
        [
          ip && isPlain && optional(6, code(ip, { size, colour: FAINT })),
          where && optional(4, where),
          colour === FAINT ? !isPlain && optional(3, status) : status,
          tag && (area.width >= 170 ? tag : optional(5, tag)),
        ],
      );
  return podBox(context, pod, area, [
    ground(area, isTall ? 10 : 6, paint),
    ...podItem(style, glyph).draw(pad, middle),
    ...words,
  ]);
}

/** A pod's status as `kubectl get pods` words it, and what the API cannot know. */
export function statusOf({ state, apps }: Pick<Context, 'state' | 'apps'>, pod: Pod): { said: string; colour: Colour } {
  const { text: status, look, ready, containers } = podState(pod);
  const shown = apps.styleOf(pod).look;
  const scheduled = conditionOf(pod, 'PodScheduled');
  if (scheduled?.status === 'False') return { said: scheduled.reason ?? status, colour: WARN };
  if (shown === 'unknown') {
    const isOff = state.machine(pod.spec.nodeName ?? '')?.powered === false;
    return look === 'running' && isOff
      ? { said: TEXT.pod.stillListed, colour: BAD }
      : { said: TEXT.pod.unknown, colour: FAINT };
  }
  if (shown === 'pulling') return { said: TEXT.pod.pulling, colour: FAINT };
  if (look === 'crash-loop' || look === 'failed') return { said: status, colour: BAD };
  const count = containers > 1 ? ` ${ready}/${containers}` : '';
  if (look === 'not-ready') return { said: TEXT.pod.notReady + count, colour: FAINT };
  return { said: look === 'running' ? TEXT.pod.ready + count : status, colour: FAINT };
}

const MOST_SAMPLED = 300;

/** Too many to draw: a bar in the colours of their apps, and their number. It opens what holds them. */
function countedPods({ apps, state }: Context, pods: readonly Pod[], room: Rect, owner: string): Box {
  const area = { ...room, height: Math.min(room.height, 30) };
  const shares = new Map<Colour, number>();
  // An even sample gives the same bar.
  const every = Math.ceil(pods.length / MOST_SAMPLED);
  const sample = pods.filter((_, i) => i % every === 0);
  for (const pod of sample) {
    const { colour, look } = apps.styleOf(pod);
    const fill = look === 'crash-loop' || look === 'failed' ? BAD : look === 'running' ? colour : LINE;
    shares.set(fill, (shares.get(fill) ?? 0) + 1);
  }
  const count: Item = either(
    1,
    text(TEXT.pods(pods.length), { size: SMALL, colour: INK }),
    text(`${pods.length}`, { size: SMALL, colour: INK }),
  );
  const hasWords = area.height >= 12 && area.width >= 50;
  const barWidth = hasWords ? area.width - Math.min(count.width, area.width / 2) - 8 : area.width;
  const height = Math.min(12, area.height);
  let x = 0;
  const bar = [...shares].map(([fill, share]): Mark => {
    x += (barWidth * share) / sample.length;
    return {
      type: 'rect',
      x: x - (barWidth * share) / sample.length,
      y: (area.height - height) / 2,
      width: (barWidth * share) / sample.length,
      height,
      fill,
    };
  });
  const isNode = state.machine(owner) !== undefined;
  const scheduler = state.addresses().find((address) => address.startsWith('scheduler@')) ?? '';
  return {
    id: `pods/${owner}`,
    layer: 'item',
    ...area,
    marks: [...bar, ...(hasWords ? row(barWidth + 4, area.width - 3, area.height / 2, [], [count]) : [])],
    label: TEXT.pod.counted(pods.length, owner),
    selects: isNode
      ? { type: 'object', key: `Node//${owner}` }
      : owner === 'scheduler'
        ? { type: 'component', address: scheduler }
        : { type: 'object', key: `Node//${pods[0]?.spec.nodeName}` },
    opens: isNode ? `node/${owner}` : 'control-plane',
  };
}
