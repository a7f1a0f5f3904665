/** What lies around the components: the frame, kubectl above it, the workers below it, and the wires. */
import { componentOf, programAt } from '../../../model/machines/address.ts';
import { machinesOf } from '../../kit/cards/context.ts';
import { BRAND, IDLE_WIRE, INK, SOFT } from '../../kit/colours.ts';
import { CARD, ground } from '../../kit/drawing/boxes.ts';
import { centred, group, icon, optional, row, text, title } from '../../kit/drawing/row.ts';
import { Roles } from '../../kit/focus.ts';
import { bottom, centre, clamp, point, type Rect, right } from '../../kit/geometry.ts';
import { programBoxes } from '../../kit/outside-programs.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { TRAY } from '../../kit/sheet/colours.ts';
import { secretsIn } from '../../kit/staging.ts';
import { nodePlate, nodeStatus, replicasOf, statusItem } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import type { Context, ControlPlaneComponent } from './context.ts';
import type { Layout } from './layout.ts';
import { mono } from './lines.ts';

const MOST_NAMED = 6;

export function surroundingBoxes(context: Context, { frame, kubectl, workers, isNarrow }: Layout): Box[] {
  const { state, focus, request } = context;
  const hosts = replicasOf(state, 'apiserver').map(({ host }) => host);
  const machine = (name: string, i: number) =>
    optional(5 + i, group([nodePlate(state, name, 13), statusItem(nodeStatus(state, name))]));
  // The wire from kubectl crosses the heading, so the machines stand to the right of it.
  const wire = centre(kubectl).x - frame.x;
  const name = title(TEXT.controlPlane.title, 16);
  const heading = [
    ...row(name.width + 24 < wire ? 14 : wire + 14, frame.width - 14, 18, [name], []),
    ...row(Math.max(wire, 0) + name.width + 40, frame.width - 14, 18, [], hosts.map(machine), 16),
  ];
  const paint = { fill: TRAY };
  // Later commands have nothing to do with the request that is shown.
  const earlier = state.marks.filter(({ messageId = 0 }) => !request || messageId <= request.id);
  const [command] = earlier
    .flatMap(({ fact, at }) =>
      fact.say === 'command' && at >= (secretsIn(context.focus).before ?? 0) ? [fact.command] : [],
    )
    .slice(-1);
  const before = kubectl.x - frame.x - 10;
  const after = right(frame) - right(kubectl) - 10;
  const isBefore = before > 2 * after;
  const typed = isBefore
    ? { ...kubectl, x: frame.x, width: before }
    : { ...kubectl, x: right(kubectl) + 10, width: after };
  const programs = programBoxes(
    state.addresses(),
    new Roles(focus),
    isBefore ? { ...typed, x: right(typed) - Math.min(200, typed.width), width: Math.min(200, typed.width) } : typed,
  );
  const line = [programs.length === 0 && command && mono(`$ ${command}`, { colour: SOFT })];
  const boxes: Box[] = [
    { id: 'control-plane', layer: 'frame', ...frame, marks: [ground(frame, 16, paint), ...(isNarrow ? [] : heading)] },
    {
      id: 'kubectl',
      layer: 'control',
      ...kubectl,
      term: 'kubectl',
      marks: [
        ground(kubectl, 8, CARD),
        ...centred(4, kubectl.width - 4, kubectl.height / 2, [icon('terminal', INK, 15), title('kubectl', 13)]),
      ],
      ...(focus.hasControls ? { label: TEXT.you.terminal, action: { do: 'terminal' } } : { label: TEXT.you.kubectl }),
    },
    ...programs,
    {
      id: 'command',
      layer: 'item',
      ...typed,
      marks: row(0, typed.width, typed.height / 2, isBefore ? [] : line, isBefore ? line : []),
    },
  ];
  if (workers === undefined) return boxes;
  const names = machinesOf(state, 'worker');
  const ready = names.filter((one) => nodeStatus(state, one).isReady).length;
  const left = [title(TEXT.workers.title, 14), ...names.slice(0, MOST_NAMED).map(machine)];
  const marks = row(
    14,
    workers.width - 14,
    workers.height / 2,
    left,
    [text(TEXT.workers.ready(ready, names.length))],
    18,
  );
  return [
    ...boxes,
    { id: 'workers', layer: 'frame', ...workers, marks: [ground(workers, 12, { fill: TRAY }), ...marks] },
  ];
}

/** Every component's wire ends at the API server. A watch that has delivered the request's write gets one of its own. */
export function wiresOf(context: Context, { places, kubectl, isNarrow }: Layout, boxes: readonly Box[]): Wire[] {
  const hub = places.get('apiserver')?.area;
  if (isNarrow || hub === undefined) return [];
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const middleOf = (id: string): number | undefined => byId.get(id) && centre(byId.get(id) as Rect).y;
  const addresses = (part: ControlPlaneComponent): string[] =>
    replicasOf(context.state, part).map(({ address }) => address);
  const plain = { carries: 'control', colour: IDLE_WIRE, width: 1.8, to: 'apiserver' } as const;
  const { x } = centre(kubectl);
  const wires: Wire[] = [
    { ...plain, id: 'kubectl', from: 'kubectl', points: [point(x, bottom(kubectl)), point(x, hub.y)] },
  ];
  for (const box of boxes.filter(({ id }) => programAt(id))) {
    const from = centre(box).x;
    const level = bottom(kubectl) + 5;
    const points = [point(from, bottom(box)), point(from, level), point(x, level), point(x, hub.y)];
    wires.push({ ...plain, id: box.id, from: box.id, points });
  }
  for (const [part, { area }] of places) {
    if (part === 'apiserver' || addresses(part).length === 0) continue;
    const [near, far] = area.x < hub.x ? [right(area), hub.x] : [area.x, right(hub)];
    const level = middleOf(part === 'etcd' ? 'stage/storage' : `${part}/write`) ?? area.y + 22;
    const y = Math.round(clamp(level, area.y + 16, bottom(area) - 16));
    const link = { from: addresses(part), to: addresses('apiserver') };
    wires.push({ ...plain, id: part, from: part, points: [point(near, y), point(far, y)], link });
    const watch = byId.get(`watch/${part}`);
    if (watch === undefined || !context.request?.events.some(({ to }) => componentOf(to) === part)) continue;
    const from = centre(watch).y;
    const to = middleOf(`${part}/cache`) ?? bottom(area) - 14;
    const lane = far + (part === 'scheduler' ? 20 : 12);
    const points = [point(right(watch), from), point(lane, from), point(lane, to), point(near, to)];
    wires.push({ id: watch.id, from: watch.id, to: part, points, colour: BRAND, width: 2, end: 'arrow' });
  }
  return wires;
}
