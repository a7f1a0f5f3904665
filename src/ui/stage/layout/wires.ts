import { componentOf, hostOf } from '../../session/keys.ts';
import { bottom, centre, type Point, type Rect, right } from '../geometry.ts';
import { cloudWires } from './cloud.ts';
import { AGENTS, type Edge, type EdgeKind, type Layout, type MachineBox, type Part } from './types.ts';

type Placed = Omit<Layout, 'edges'>;

/**
 * Every line: short and vertical where things hang below each other, else in the gaps between cards, so that none runs
 * through words. What hangs from the API server in a single row is drawn; other ways show only what is on them.
 */
export function wiresOf(layout: Placed): Edge[] {
  const isSeveral = layout.cards.quorum !== undefined;
  const isGrid =
    new Set(layout.machines.filter(({ role }) => !isSeveral || role === 'worker').map(({ rect }) => rect.y)).size > 1;
  return [
    ...kubectlWire(layout, isSeveral),
    ...cloudWires(layout),
    ...(isSeveral ? machineWires(layout) : partWires(layout)),
    ...layout.machines.flatMap((machine) => [...nodeWires(layout, machine, isGrid, isSeveral), ...agentWires(machine)]),
  ];
}

/** What all others talk to: the load balancer, else the API server. */
export const hubOf = ({ loadBalancer, apiservers }: Pick<Layout, 'loadBalancer' | 'apiservers'>): Part =>
  loadBalancer ?? apiservers[0]!;

/** Straight down to the bar; around the parts when they are between. */
function kubectlWire(layout: Placed, isSeveral: boolean): Edge[] {
  const hub = hubOf(layout);
  const client = layout.cards.kubectl;
  if (client === undefined) return [];
  if (isSeveral) return [edge('kubectl', hub.id, 'user', 'kubectl', drop(client, hub.rect, layout))];
  const side = client.x - layout.measures.margin / 2;
  const [from, to] = [centre(client).y, centre(hub.rect).y];
  const points = [
    { x: client.x, y: from },
    { x: side, y: from },
    { x: side, y: to },
    { x: hub.rect.x, y: to },
  ];
  return [edge('kubectl', hub.id, 'user', 'kubectl', points)];
}

/** From one thing straight down to another, where wires run in its column. */
function drop(upper: Rect, lower: Rect, { measures }: Placed): Point[] {
  const x = Math.max(upper.x, lower.x) + measures.wire;
  return [
    { x, y: bottom(upper) },
    { x, y: lower.y },
  ];
}

const PARTS = [
  ['etcd', 'etcd'],
  ['scheduler', 'scheduler'],
  ['controller-manager', 'controller-manager'],
  ['cloud', 'cloud-controller-manager'],
] as const;

function partWires(layout: Placed): Edge[] {
  const { cards, apiservers, measures } = layout;
  const bar = apiservers[0]!;
  const parts = PARTS.flatMap(([id, component]) =>
    cards[id] === undefined ? [] : [{ id, component, card: cards[id] }],
  );
  const lowest = Math.max(...parts.map(({ card }) => bottom(card)));
  return parts.map(({ id, component, card }) => {
    if (bottom(card) === lowest) return edge(id, bar.id, 'api', component, drop(card, bar.rect, layout));
    // Two by two: down through the gap between the two below.
    const x = card.x + measures.wire;
    const gap = centre(bar.rect).x;
    const y = bottom(card) + measures.rise / 2;
    const points = [
      { x, y: bottom(card) },
      { x, y },
      { x: gap, y },
      { x: gap, y: bar.rect.y },
    ];
    return edge(id, bar.id, 'api', component, points);
  });
}

/** Inside of and between the machines of several control planes. */
function machineWires(layout: Placed): Edge[] {
  const { apiservers, loadBalancer, machines } = layout;
  const planes = machines.filter(({ look, role }) => look === 'full' && role !== 'worker');
  const edges: Edge[] = [];
  for (const plane of planes) {
    const way = drop(hubOf(layout).rect, plane.rect, layout);
    const own = apiservers.find(({ id }) => hostOf(id) === plane.name);
    if (loadBalancer !== undefined && own !== undefined) {
      edges.push(edge(own.id, loadBalancer.id, 'api', 'apiserver', way.toReversed()));
    }
    for (const { id, rect } of plane.processes) {
      const x = rect.x + 4;
      for (const server of apiservers) {
        const isOwn = server === own && loadBalancer !== undefined;
        const points = isOwn
          ? [
              { x, y: bottom(rect) },
              { x, y: server.rect.y },
            ]
          : way.toReversed();
        edges.push(edge(id, server.id, 'api', componentOf(id), points, true));
      }
      if (loadBalancer !== undefined)
        edges.push(edge(id, loadBalancer.id, 'api', componentOf(id), way.toReversed(), true));
    }
  }
  return [...edges, ...memberWires(layout)];
}

/** From API servers to etcd's members, and from each member to the others. */
function memberWires(layout: Placed): Edge[] {
  const { apiservers, members, loadBalancer } = layout;
  const edges: Edge[] = [];
  for (const [i, member] of members.entries()) {
    for (const server of apiservers) {
      const isOwn = hostOf(server.id) === hostOf(member.id);
      const way = isOwn ? intoBand(layout, server, member) : across(server, member);
      const points = loadBalancer === undefined ? drop(server.rect, machineOf(layout, member).rect, layout) : way;
      edges.push(edge(member.id, server.id, 'api', 'etcd', points.toReversed(), !isOwn || loadBalancer === undefined));
    }
    for (const other of members.slice(i + 1)) {
      edges.push(edge(member.id, other.id, 'etcd', 'etcd', alongBand(member.rect, other.rect), true));
    }
  }
  return edges;
}

const machineOf = ({ machines }: Placed, { id }: Part): MachineBox => machines.find(({ name }) => name === hostOf(id))!;

/** In the machine's own column, down to the mark of its member. */
function intoBand(layout: Placed, server: Part, member: Part): Point[] {
  const x = machineOf(layout, member).rect.x + layout.measures.wire;
  return [
    { x, y: bottom(server.rect) },
    { x, y: member.rect.y },
  ];
}

/** Down from an API server, along between the servers and the band, and down to another machine's member. */
function across({ rect: server }: Part, { rect: member }: Part): Point[] {
  const y = (bottom(server) + member.y) / 2;
  return [
    { x: centre(server).x, y: bottom(server) },
    { x: centre(server).x, y },
    { x: centre(member).x, y },
    { x: centre(member).x, y: member.y },
  ];
}

/** Where the words of a member end, when there is room behind them. */
const WORDS = 180;

/** Through the room between two neighbours' words; below the words when there is none. */
function alongBand(one: Rect, other: Rect): Point[] {
  const isBeside = other.x - right(one) < 60 && one.width > WORDS + 60;
  const y = isBeside ? centre(one).y : bottom(one) - 5;
  return [
    { x: isBeside ? one.x + WORDS : centre(one).x, y },
    { x: isBeside ? other.x : centre(other).x, y },
  ];
}

/** From the API server to a node and to whatever speaks on it. */
function nodeWires(layout: Placed, machine: MachineBox, isGrid: boolean, isSeveral: boolean): Edge[] {
  const { name, role, rect } = machine;
  const hub = hubOf(layout);
  const isPlane = isSeveral && role !== 'worker';
  const isDrawn = !isGrid && !isPlane;
  const isFirstRow = rect.y <= layout.gutter.y + layout.gutter.height;
  const points =
    isSeveral && !isPlane
      ? aroundPlanes(layout, machine, isFirstRow)
      : isPlane || isFirstRow
        ? drop(hub.rect, rect, layout)
        : throughGap(layout, machine);
  const up = points.toReversed();
  return [
    edge(`node/${name}`, hub.id, 'api', 'machine', up, !isDrawn),
    ...(['kubelet', 'kube-proxy', 'cni'] as const).map((agent) =>
      edge(`${agent}@${name}`, hub.id, 'api', agent, up, true),
    ),
  ];
}

/** Down in the gap left of a card, and in beside its name. */
function throughGap(layout: Placed, { rect, head }: MachineBox): Point[] {
  const x = rect.x - layout.measures.gap / 2;
  const y = centre(head).y;
  return [
    { x, y: bottom(hubOf(layout).rect) },
    { x, y },
    { x: rect.x, y },
  ];
}

/** Left of all control planes, along above the workers, and down. */
function aroundPlanes(layout: Placed, { rect, head }: MachineBox, isFirstRow: boolean): Point[] {
  const hub = hubOf(layout).rect;
  const { margin, wire, gap, rail } = layout.measures;
  const side = hub.x - margin / 2;
  const x = isFirstRow ? rect.x + wire : rect.x - gap / 2;
  const y = bottom(layout.gutter) - rail;
  return [
    { x: hub.x, y: centre(hub).y },
    { x: side, y: centre(hub).y },
    { x: side, y },
    { x, y },
    ...(isFirstRow
      ? [{ x, y: rect.y }]
      : [
          { x, y: centre(head).y },
          { x: rect.x, y: centre(head).y },
        ]),
  ];
}

/** kubelet to containerd to the CNI plugin, below their words. */
function agentWires({ name, agents }: MachineBox): Edge[] {
  const edges: Edge[] = [];
  for (const [from, to] of [AGENTS.slice(0, 2), AGENTS.slice(1, 3)] as const) {
    const one = agents[from!];
    const other = agents[to!];
    // In two lines their words are in the way.
    if (one === undefined || other === undefined || one.y !== other.y) continue;
    const y = bottom(one) + 1;
    const points = [
      { x: one.x + 4, y },
      { x: other.x + 4, y },
    ];
    edges.push(edge(`${from}@${name}`, `${to}@${name}`, 'cri', to!, points, true));
  }
  return edges;
}

function edge(
  from: string,
  to: string,
  kind: EdgeKind,
  component: string,
  points: readonly Point[],
  isHidden = false,
): Edge {
  return { id: `${from}-${to}`, from, to, kind, component, points, ...(isHidden && { isHidden }) };
}
