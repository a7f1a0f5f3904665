/** A namespace's frame, and its heading. */

import { LEAST_CALLING } from '../../../model/apps/app-map.ts';
import { ADDED_CALLS } from '../../../model/apps/calls.ts';
import { countOf } from '../../../model/workload-count.ts';
import { INK, LINE, SOFT } from '../../kit/colours.ts';
import { button, ground } from '../../kit/drawing/boxes.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { centred, either, optional, row, SMALL, TEXT_SIZE, text, title } from '../../kit/drawing/row.ts';
import { rect, type Size } from '../../kit/geometry.ts';
import { isScraped } from '../../kit/operated.ts';
import { prefixOf } from '../../kit/prefix.ts';
import type { Box } from '../../kit/scene.ts';
import type { CallGraph } from './calls.ts';
import { callsSwitch } from './calls-switch.ts';
import type { AppsContext } from './context.ts';
import { editButton } from './edit-calls.ts';
import { type Fragment, moved, nameOf, note, objectBox, toggle } from './figure.ts';
import { legendOf } from './legend.ts';
import type { OpenNamespace } from './namespaces.ts';
import { isUnframed } from './remote.ts';
import { WORDS } from './text.ts';
import { namespaceOf, type Unit } from './units.ts';

export const FRAME_PAD = 14;
export const FRAME_HEAD = 44;
/** Above the first row of a larger app runs the line from its users. */
export const HEADROOM = 12;
/** Between a frame and the cards of what is outside it. */
export const BELOW_FRAME = 14;
/** A low app moves towards the middle in such steps, so that a warning below a card seldom moves it. */
const STEP = 36;
export const LEAST_FRAME = 260;

/** The content stands in the middle of a frame that is wider than it. The heading keeps within `clear`. */
export function framed(
  context: AppsContext,
  namespace: OpenNamespace,
  graph: CallGraph,
  content: Fragment,
  least: Size,
  clear?: readonly [from: number, to: number],
): Fragment {
  const { name, apps, services, units, loose, showsLoose } = namespace;
  const calls = graph.calls.filter(({ from }) => namespaceOf(from) === name);
  const width = Math.max(least.width, content.width + 2 * FRAME_PAD);
  const { isLarge } = context;
  const says = isLarge && !clear && unknownCalls(context, namespace, graph);
  const hint = says ? wrap(says, { size: TEXT_SIZE }, width - 2 * FRAME_PAD, 4) : [];
  const outside = content.boxes.filter(({ id }) => graph.units.some((unit) => unit.id === id && isUnframed(unit)));
  const spare = least.height - FRAME_HEAD - HEADROOM - content.height - 18 * hint.length - 2 * FRAME_PAD;
  const lowered = STEP * Math.max(0, Math.floor(spare / 2 / STEP));
  // The fork of the users' lines takes the place of the headroom.
  const isEntered = content.boxes.some(({ id }) => id === context.wayIn);
  const headroom = isEntered && !content.wires.some((wire) => wire.from === 'users') ? HEADROOM : -4;
  const top = FRAME_HEAD + (isLarge && !clear ? headroom + lowered : 0);
  const foot = top + Math.max(content.height, 20) + (says ? 12 : 0);
  const height = Math.max(least.height, foot + 18 * hint.length + (outside.length > 0 ? 0 : FRAME_PAD));
  const edge = Math.min(height, ...outside.map(({ y }) => top + y - BELOW_FRAME - 4));
  const area = rect(0, 0, width, height);
  const [from, to] = clear ?? [0, width];
  const caption = WORDS.namespace.objects(loose);
  const key = rect(to - 36 - title(caption, SMALL).width - 16, 5, title(caption, SMALL).width + 16, 24);
  const hasKey = loose > 0 && key.x - from > 100;
  const choose = { do: 'choose', name: `objects/${name}`, value: showsLoose ? 'no' : 'yes' } as const;
  const { isNarrowed } = context.focus;
  const holds = isNarrowed
    ? WORDS.namespace.narrowed
    : WORDS.namespace.holds({ ...countOf(apps.map(({ key }) => key)), services: services.length });
  // A larger app has one legend for all of its frames.
  const legend = isLarge
    ? []
    : legendOf(
        context,
        graph.single.filter(({ from }) => namespaceOf(from) === name),
        graph.bundles.filter(({ list }) => namespaceOf(list) === name),
      );
  const end = hasKey ? key.x : to - 30;
  const following = callsSwitch(context, name, calls, from, end - 8);
  const editing = apps.length > 0 ? editButton(context, name, from, (following[0]?.x ?? end) - 8) : [];
  const switches = [...editing, ...following];
  const prefix = isLarge && prefixOf(apps);
  const heading = [
    optional(2, note(WORDS.namespace.kind)),
    nameOf(name),
    prefix && either(1.5, note(WORDS.namespace.prefix(prefix), INK), note(`${prefix}…`, INK)),
    optional(3, note(holds)),
  ];
  const marks = [
    ground({ width, height: edge }, 14, { stroke: LINE, strokeWidth: 1.5 }),
    ...row(from + FRAME_PAD, (switches[0]?.x ?? end) - 10, 17, heading, legend, 8),
    ...hint.flatMap((line, i) => centred(0, width, foot + 9 + 18 * i, [text(line, { colour: SOFT })])),
    ...(units.length === 0 && name === 'default'
      ? row(FRAME_PAD, width - FRAME_PAD, FRAME_HEAD + 10, [note(isNarrowed ? WORDS.emptyStep : WORDS.empty)])
      : []),
  ];
  const frame = objectBox(context, `Namespace//${name}`, area, marks, [holds]);
  const inside = moved(content, Math.round((width - content.width) / 2), top);
  const boxes: Box[] = [
    {
      ...frame,
      layer: 'frame',
      isActive: false,
      tooltip: undefined,
      handle: rect(0, 0, Math.min(200, switches[0]?.x ?? end), 30),
    },
    ...(hasKey ? [button(`objects/${name}`, key, caption, choose, { size: SMALL })] : []),
    toggle(`namespace/${name}`, 'folded', 'up', WORDS.namespace.fold(name), to - 30, 5),
    ...switches,
    ...inside.boxes,
  ];
  return { width, height, boxes, wires: inside.wires };
}

/** Says where the picture lacks calls, and how to add them. Addresses in an app's own code cannot be found. */
function unknownCalls(
  context: AppsContext,
  { name, apps, units }: OpenNamespace,
  { calls }: CallGraph,
): string | false {
  const list = context.doubts?.lists.find((one) => context.store.get('ConfigMap', name, one));
  if (list !== undefined) return WORDS.call.shared(list);

  const isEntered = ({ ports }: Unit): boolean =>
    ports.some(({ key }) => key === context.entrance || context.ways.some((way) => way.key === key));
  const servers = units.filter((unit) => unit.app && unit.ports.length > 0 && !isEntered(unit));
  const uncalled = servers.filter(
    (unit) =>
      !calls.some(({ from, to }) => to === unit || (from === unit && to.remote?.is === 'api')) &&
      !isScraped(context.store, unit.object),
  ).length;
  if (apps.length >= LEAST_CALLING && uncalled > 0 && !calls.some(({ from }) => from.app))
    return WORDS.call.none(ADDED_CALLS);
  return uncalled >= LEAST_CALLING && uncalled > servers.length / 2 && WORDS.call.few(uncalled, ADDED_CALLS);
}
