/** One node of the fleet as a card, in a place of its own so that it covers no tile. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Context } from '../../kit/cards/context.ts';
import { podBox, podCells } from '../../kit/cards/pods.ts';
import { BAD, hueOf, INK, SOFT } from '../../kit/colours.ts';
import { acting, button, CARD, DOWN, ground } from '../../kit/drawing/boxes.ts';
import { centred, code, group, icon, optional, pod, row, SMALL, text } from '../../kit/drawing/row.ts';
import { EVICTION_HUE } from '../../kit/evictions.ts';
import { type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { nodeLabel, nodePlate, nodeStatus, statusItem } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import type { FleetNode, Zone } from './census.ts';
import { WHOLE_CARDS } from './layout.ts';
import { plugBox } from './surroundings/plug.ts';
import { WORDS } from './text.ts';
import { shownPods } from './tile.ts';

/** Of a step's objects, so many are asked for their node. */
const MOST_ASKED = 20;

/** The node under the pointer, or else the selected one, the one that the step is about, or the first. */
export function lensNode({ state, focus }: Context, zones: readonly Zone[], lens?: string): FleetNode | undefined {
  const { selection, step, points = [] } = focus;
  const nodeOf = (key: string): string | undefined =>
    key.startsWith('Node//') ? splitKey(key).name : state.object<Pod>(key)?.spec?.nodeName;
  const names = [
    lens,
    selection?.type === 'object' ? nodeOf(selection.key) : undefined,
    ...points.map((name) => name.replace(/^node\//, '')),
    ...(step?.isOfRequests ? [] : (step?.objects.slice(0, MOST_ASKED).map(nodeOf) ?? [])),
  ];
  const name = names.find((one) => one !== undefined && state.machine(one)?.role === 'worker');
  for (const { nodes } of zones) for (const node of nodes) if (node.name === name) return node;
  return zones[0]?.nodes[0];
}

const AGENTS = ['kubelet', 'containerd'] as const;

export function lensBoxes(context: Context, node: FleetNode, countdown: string | undefined, area: Rect): Box[] {
  const { state, hasControls } = context;
  const { name, isOn } = node;
  const id = `node/${name}`;
  const pods = shownPods(context, node);
  const running = state.machine(name)?.running ?? [];
  const agents = AGENTS.map((agent) => {
    const isUp = running.includes(agent);
    const item = group([
      icon(isUp ? agent : 'warning', isUp ? hueOf(agent) : BAD, 13),
      text(agent, { size: SMALL, colour: isUp ? SOFT : BAD }),
    ]);
    return isOn && optional(isUp ? 3 : 1, item);
  });
  const hue = { size: SMALL, colour: EVICTION_HUE, isBold: true };
  const eviction = countdown && optional(1, text(WORDS.lens.evicted(countdown), hue), text(countdown, hue));
  const inside = text(WORDS.lens.inside, { size: SMALL, isBold: true }).width + 18;
  const way = rect(right(area) - inside - 8, area.y + 30, inside, 22);
  const headEnd = area.width - (hasControls ? 34 : 10);
  // A low card has no line for the agents and the way inside.
  const isWhole = area.height >= WHOLE_CARDS;
  const top = isWhole ? 57 : 33;
  const room = rect(area.x + 10, area.y + top, area.width - 20, area.height - top - 5);
  const marks = [
    ground(area, 12, isOn ? acting(CARD, INK) : DOWN),
    ...row(12, headEnd, 17, [nodePlate(state, name, 13)], [statusItem(nodeStatus(state, name), SMALL)]),
    ...row(
      12,
      hasControls ? way.x - area.x - 6 : area.width - 10,
      41,
      isWhole ? [optional(2, text(countOf(pods), { size: SMALL })), eviction, ...agents] : [],
      [],
      10,
    ),
    ...(pods.length === 0
      ? centred(6, area.width - 6, top + room.height / 2, [optional(1, text(TEXT.node.noPods, { size: SMALL }))])
      : []),
  ];
  const card: Box = {
    id,
    layer: 'card',
    ...area,
    marks,
    opens: hasControls && isWhole ? undefined : id,
    label: nodeLabel(state, name),
    handle: rect(0, 0, headEnd, 30),
    selects: { type: 'object', key: `Node//${name}` },
  };
  const controls = [
    plugBox(name, isOn, rect(right(area) - 32, area.y + 4, 24, 24)),
    button(
      'lens/inside',
      way,
      WORDS.lens.inside,
      { do: 'open', view: id },
      { size: SMALL, label: WORDS.lens.insideOf(name) },
    ),
  ];
  return [card, ...(hasControls ? controls.slice(0, isWhole ? 2 : 1) : []), ...podBoxes(context, pods, room, name)];
}

function countOf(pods: readonly Pod[]): string {
  const leaving = pods.filter(({ metadata }) => metadata.deletionTimestamp !== undefined).length;
  if (leaving === 0) return TEXT.pods(pods.length);
  return [leaving < pods.length && TEXT.pods(pods.length - leaving), TEXT.terminating(leaving)]
    .filter(Boolean)
    .join(', ');
}

const NAMED_WIDTH = 64;
const NAMED_HEIGHT = 17;
/** Where there is room for that. */
const ROOMY_WIDTH = 80;
const ROOMY_HEIGHT = 22;
const FEW = 4;

/** A few pods have whole rows, and some more the ends of their names. Many are shapes or a bar, as on any card. */
function podBoxes(context: Context, pods: readonly Pod[], room: Rect, node: string): readonly Box[] {
  const needed = Math.ceil(pods.length / Math.floor(room.height / NAMED_HEIGHT));
  const across = Math.max(needed, Math.floor(room.width / ROOMY_WIDTH), 1);
  const fits = across * NAMED_WIDTH <= room.width;
  if (pods.length <= Math.min(FEW, room.height / 22)) return podCells(context, pods, room, pods.length, node).boxes;
  // The boxes stay when the lens moves to another node, which is much less work for the stage than new ones.
  const numbered = (box: Box, i: number): Box => ({ ...box, id: `lens/pod/${i}` });
  if (!fits) return podCells(context, pods, room, pods.length, node).boxes.map(numbered);
  const width = Math.floor(room.width / across);
  const height = Math.min(ROOMY_HEIGHT, Math.floor(room.height / Math.ceil(pods.length / across)));
  return pods.map((one, i) => {
    const area = rect(room.x + (i % across) * width, room.y + Math.floor(i / across) * height, width - 2, height - 1);
    const { name } = one.metadata;
    const short = code(name.length > 6 ? `…${name.slice(-5)}` : name, { size: SMALL, colour: SOFT });
    const marks = row(1, area.width, area.height / 2, [pod(context.apps.styleOf(one), 14), short], [], 3);
    return numbered(podBox(context, one, area, marks), i);
  });
}
