/** A node, from the top: its name and status, its kubelet and runtime, its pods, and its packet filter. */
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { isSystemNamespace } from '../../../model/keys.ts';
import { podState } from '../../../model/pod-status.ts';
import { viewOf } from '../../../model/views/components.ts';
import { byAge } from '../../kit/apps.ts';
import type { Context } from '../../kit/cards/context.ts';
import { type PodCells, podCells } from '../../kit/cards/pods.ts';
import { BAD, FAINT, hueOf, INK, SOFT, SURFACE, WARN, WIRE } from '../../kit/colours.ts';
import { acting, CARD, DOWN, ground, INSET } from '../../kit/drawing/boxes.ts';
import {
  centred,
  code,
  either,
  type Item,
  icon,
  optional,
  row,
  SMALL,
  stepNumber,
  text,
  title,
} from '../../kit/drawing/row.ts';
import { bottom, centre, columns, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { nodeLabel, nodeStatus, statusItem } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import type { Card } from './grid.ts';
import { type Filter, packetFilter } from './packet-filter.ts';

/** A drawn node, with the places at which requests pass it. */
export interface NodeDrawing {
  readonly card: Card;
  readonly boxes: readonly Box[];
  readonly wires: readonly Wire[];
  readonly pods: PodCells;
  readonly filter: Filter | undefined;
  /** Requests run between the pods and the filter at this level, and up to the pods in this column. */
  readonly laneY: number;
  readonly laneX: number;
}

type Agent = 'kubelet' | 'containerd' | 'cni';

/** The pods that a node's card draws, oldest first. */
export const podsOn = ({ state, showsSystem }: Context, node: string): Pod[] =>
  objectsOf<Pod>(state, state.podsOnNode(node))
    .filter(({ metadata }) => showsSystem || !isSystemNamespace(metadata.namespace ?? ''))
    .sort(byAge);

export function nodeCard(context: Context, card: Card, pods: readonly Pod[], mostPods: number): NodeDrawing {
  const { has, shows } = context;
  const { name, width, height } = card;
  const pad = width >= 220 && height >= 200 ? 12 : height >= 70 ? 7 : 4;
  const head = height >= 230 ? 40 : height >= 110 ? 28 : height >= 70 ? 24 : 19;
  const agents = (['kubelet', 'containerd', 'cni'] as const).filter(has);
  const agentsHeight = agents.length === 0 ? 0 : height >= 280 && width >= 240 ? 48 : height >= 150 ? 24 : 0;
  const filterHeight = !has('kube-proxy') ? 0 : height >= 280 ? 58 : height >= 190 ? 46 : height >= 80 ? 20 : 5;
  const laneHeight = filterHeight === 0 ? 0 : height >= 280 ? 24 : height >= 150 ? 14 : height >= 70 ? 8 : 4;
  const inner = (y: number, high: number): Rect => rect(card.x + pad, y, width - 2 * pad, high);
  const filterArea = inner(bottom(card) - Math.min(pad, height >= 280 ? 12 : 6) - filterHeight, filterHeight);
  const top = card.y + head + (agentsHeight > 0 ? agentsHeight + (agentsHeight > 24 ? 10 : 5) : 0);
  const channel = has('users') ? (width >= 220 ? 18 : 8) : 0;
  const room = { ...inner(top, filterArea.y - laneHeight - top), width: width - 2 * pad - channel };
  // A low card has its agents beside its name, if it is wide enough for both.
  const beside = agentsHeight === 0 && height >= 70 && width >= 150 ? agents.length * (width >= 320 ? 78 : 24) : 0;
  const hasPlug = context.hasControls && width >= 150 && height >= 70;
  const headEnd = width - pad - (hasPlug ? 24 : 0);
  const agentsArea =
    beside > 0 ? rect(card.x + headEnd - beside, card.y + 3, beside - 2, head - 5) : inner(card.y + head, agentsHeight);
  const drawn =
    agentsArea.height === 0
      ? { boxes: [], wires: [] }
      : agentBoxes(context, name, pods, agents, agentsArea, beside === 0);
  const cells = podCells(context, pods, room, mostPods, name);
  const filter = filterHeight > 0 && shows('kube-proxy') ? packetFilter(context, name, filterArea) : undefined;
  const isOn = context.state.machine(name)?.powered === true;
  const plug = hasPlug ? [plugBox(name, isOn, rect(card.x + headEnd + 2, card.y + head / 2 - 12, 24, 24))] : [];
  const empty = pods.length === 0 && room.height >= 30 && isOn ? room : undefined;
  return {
    ...{ card, pods: cells, filter, wires: drawn.wires },
    boxes: [
      machineBox(context, card, rect(pad, 0, headEnd - beside - pad - 3, head), empty),
      ...plug,
      ...drawn.boxes,
      ...cells.boxes,
      ...(filter?.boxes ?? []),
    ],
    laneY: filterArea.y - Math.round(laneHeight / 2),
    laneX: right(card) - pad - (channel >= 18 ? 3 : 1),
  };
}

function machineBox({ state, roles }: Context, card: Card, head: Rect, empty: Rect | undefined): Box {
  const { name, x, y, width, height } = card;
  const id = `node/${name}`;
  const machine = state.machine(name);
  const status = nodeStatus(state, name);
  const size = head.height >= 40 && width >= 260 ? 15 : head.height >= 28 ? 13 : SMALL;
  const isConcerned = roles.concerns(id);
  const paint = !machine?.powered
    ? DOWN
    : status.colour === BAD
      ? { ...CARD, stroke: BAD, strokeWidth: 1.5 }
      : isConcerned
        ? acting(CARD, INK)
        : CARD;
  const [version, usual] = [name, state.machineNames()[0]].map(
    (one) => state.object<Node>(`Node//${one}`)?.status?.nodeInfo?.kubeletVersion,
  );
  const widthOf = (one: string): number => text(one, { size, isBold: true }).width;
  const peers = state.machineNames().filter((one) => state.machine(one)?.role === machine?.role);
  const shorterBy = Math.max(...peers.map(widthOf)) - widthOf(name);
  const heading = [
    optional(5, icon('machine', SOFT, size + 3)),
    text(name, { size, colour: INK, isBold: true, isName: true }),
    // During an upgrade its kubelet has another version than that of the first node.
    version !== undefined &&
      usual !== undefined &&
      version !== usual &&
      optional(3, code(version, { colour: WARN, size: SMALL })),
    // It takes the room that the node with the longest name has, so that all cards show an address or none does.
    optional(6, padded(code(machine?.internalIP ?? '', { colour: FAINT, size: Math.min(size, 13) }), shorterBy)),
    machine?.zone !== undefined && optional(7, text(machine.zone, { size: SMALL })),
  ];
  const sign = statusItem(status, Math.min(size, 13));
  const marks = [
    ground(card, height >= 110 ? 12 : 8, paint),
    ...row(
      head.x,
      right(head),
      head.height / 2 + 1,
      heading,
      [status.colour === FAINT && width < 130 ? optional(1, sign) : sign],
      size > 13 ? 7 : 4,
    ),
    ...(empty ? centred(0, width, centre(empty).y - y, [optional(1, text(TEXT.node.noPods, { size: SMALL }))]) : []),
  ];
  return {
    ...{ id, layer: 'card', x, y, width, height, marks, opens: id, isActive: isConcerned },
    label: nodeLabel(state, name),
    handle: rect(0, 0, right(head), head.height),
    selects: { type: 'object', key: `Node//${name}` },
  };
}

const padded = (item: Item, by: number): Item => ({ ...item, width: item.width + Math.max(0, by) });

/** The plug of a machine cuts its power, and gives it back. */
export function plugBox(machine: string, isOn: boolean, area: Rect): Box {
  const label = isOn ? TEXT.node.pullPlug(machine) : TEXT.node.plugIn(machine);
  const marks = centred(0, area.width, area.height / 2, [icon('plug', isOn ? WIRE : BAD)]);
  return {
    id: `plug/${machine}`,
    layer: 'control',
    ...area,
    marks,
    label,
    tooltip: label,
    action: { do: 'power', machine, isOn: !isOn },
  };
}

const TERMS: Readonly<Record<Agent, string>> = { kubelet: 'kubelet', containerd: 'containerd', cni: 'CNI' };

/** The kubelet asks the runtime, and the runtime asks the CNI plugin. */
function agentBoxes(
  context: Context,
  node: string,
  pods: readonly Pod[],
  agents: readonly Agent[],
  area: Rect,
  hasWires: boolean,
): { boxes: Box[]; wires: Wire[] } {
  const gap = !hasWires ? 2 : area.width >= 240 ? 20 : 10;
  const cells = columns(area, agents.length, gap);
  const activityOf = activitiesOn(context, node, pods);
  const boxes = agents.flatMap((agent, i) =>
    context.shows(agent) ? agentBox(context, agent, node, activityOf(agent), cells[i] as Rect) : [],
  );
  const wires = boxes.slice(1).flatMap((to, i): Wire[] => {
    const from = boxes[i] as Box;
    const { y } = centre(to);
    const points = [point(right(from), y), point(to.x, y)];
    return hasWires
      ? [
          {
            id: `${from.id} ${to.id}`,
            from: from.id,
            to: to.id,
            points,
            carries: 'control',
            colour: WIRE,
            width: 1.25,
            end: 'arrow',
          },
        ]
      : [];
  });
  return { boxes, wires };
}

function agentBox(context: Context, agent: Agent, node: string, activity: readonly string[], area: Rect): Box {
  const { state, roles, focus } = context;
  const address = `${agent}@${node}`;
  const machine = state.machine(node);
  // The CNI plugin is a program that containerd starts for each pod, not a process that waits.
  const isRunning = machine?.powered === true && (agent === 'cni' || machine.running.includes(agent));
  const acts = isRunning && roles.agentActs(address, focus);
  const hue = isRunning ? hueOf(agent) : BAD;
  const number = acts ? roles.numberOf(agent) : undefined;
  const isTall = area.height >= 40;
  const sign = icon(isRunning ? agent : 'warning', hue, isTall ? 16 : 13);
  const name = title(TERMS[agent], isTall ? 13 : SMALL, isRunning ? INK : BAD);
  const badge = number !== undefined && optional(3, stepNumber(number, hue, undefined, 16));
  const says = isRunning ? activity : [TEXT.notRunning, TEXT.down];
  const [long, short] = says.map((one) =>
    text(one, { size: area.width >= 150 ? 13 : SMALL, colour: isRunning ? FAINT : BAD }),
  );
  const words = isTall
    ? [
        ...row(9, area.width - 6, 15, [optional(1, sign), name], [badge]),
        ...row(9, area.width - 4, 34, [long && optional(1, long, short ?? long)]),
      ]
    : centred(
        2,
        area.width - 2,
        area.height / 2,
        name.width + 4 <= area.width ? [optional(2, sign), name, badge] : [either(1, sign)],
        4,
      );
  const paint = !isRunning ? { ...DOWN, fill: SURFACE, strokeWidth: 1 } : acts ? acting(INSET, hue) : INSET;
  const label = `${TEXT.on(TERMS[agent], node)}, ${says[0]}`;
  return {
    ...{ id: address, layer: 'item', ...area, label, term: TERMS[agent], isActive: acts, opens: `node/${node}` },
    marks: [ground(area, isTall ? 8 : 6, paint), ...words],
    selects: { type: 'component', address },
  };
}

/** What each agent is doing for the pods that the card shows, in a long and a short wording. */
function activitiesOn({ state }: Context, node: string, pods: readonly Pod[]): (agent: Agent) => readonly string[] {
  const kubelet = viewOf(state.component(`kubelet@${node}`), 'kubelet');
  const keys = new Set(pods.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`));
  const own = kubelet?.pods.filter(({ key, stage }) => keys.has(key) && stage !== 'terminated') ?? [];
  const stopping = own.filter(({ stage }) => stage === 'terminating').length;
  const { agents: words } = TEXT;
  return (agent) => {
    if (agent === 'cni')
      return [words.addresses(pods.filter(({ status, spec }) => status?.podIP && !spec.hostNetwork).length)];
    if (agent === 'kubelet') {
      const starting = pods.filter((pod) => ['pending', 'starting'].includes(podState(pod).look)).length;
      if (stopping > 0) return [words.stops(stopping)];
      return starting > 0 && own.length > 0
        ? [words.starts(starting)]
        : [words.looksAfter(own.length), TEXT.pods(own.length)];
    }
    if (kubelet === undefined) return [TEXT.running];
    if (kubelet.pulls.some(({ pod }) => keys.has(pod))) return [words.pulls];
    const running = own.flatMap(({ containers }) => containers).filter((one) => one.state === 'RUNNING').length;
    return [words.runs(running), words.containers(running)];
  };
}
