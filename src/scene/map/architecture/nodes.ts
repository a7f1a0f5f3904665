/** The nodes, each with its pods above its agents. */

import { groupBy } from '../../../model/lists.ts';
import { BAD, BAD_SURFACE, BRAND, FAINT, WIRE } from '../../kit/colours.ts';
import { bottom, centre, clamp, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { TRAY } from '../../kit/sheet/colours.ts';
import { boundsOf, box, line } from '../../kit/sheet/marks.ts';
import { PLUG_WIDTH } from '../../kit/sheet/nodes.ts';
import { nodeStatus } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import type { ShownRow } from '../contents/index.ts';
import { shortNodeName } from '../contents/node-names.ts';
import { columnLabel } from '../contents/node-notes.ts';
import { isCutOff } from '../contents/node-rules.ts';
import { addPlug, plateShape } from '../drawing/nodes.ts';
import { addItem } from '../drawing/pods.ts';
import type { MapSheet } from '../drawing/shared.ts';
import type { Item } from '../layout/cells.ts';
import { TEXT } from '../text.ts';
import { addCard, addQuietSwitch, tileShape, wordsShape } from './cards.ts';
import { agentHero, isOut } from './cast.ts';
import type { NodeLayout } from './layout.ts';
import { WORDS } from './text.ts';

export interface PlacedPods extends Item {
  readonly row: ShownRow;
  readonly node: NodeLayout;
}

const LEAST_POD = 26;
const USUAL_PODS = 3;

/** The first pod stands at the right, above the runtime, and later ones follow to its left. Too many are counted. */
export function placePods(rows: readonly ShownRow[], node: NodeLayout): PlacedPods[] {
  const { pods: room, name } = node;
  const all = rows.flatMap((row) => row.shown.filter((pod) => pod.node === name).map((pod) => ({ row, pod })));
  const isCount = room.width / all.length < LEAST_POD + 5;
  const byState = groupBy(all, ({ row, pod }) => (isCount ? `pods/${row.id}/${name}/${pod.tile.state}` : pod.key));
  const groups = [...byState].slice(0, Math.floor(room.width / (LEAST_POD + 5)));
  const runtime = centre(node.agents.get('containerd')?.area ?? room).x;
  const usual = Math.min(room.height + 12, Math.max(64, (runtime - room.x) / (USUAL_PODS - 0.5)));
  const pitch = Math.min(usual, room.width / groups.length);
  const size = pitch - clamp(0.14 * pitch, 5, 12);
  const first = Math.max(runtime, room.x + (Math.max(USUAL_PODS, groups.length) - 0.5) * pitch);
  const start = Math.min(first, right(room) - pitch / 2);
  return groups.map(([id, [{ row, pod }, ...others]], i) => ({
    id,
    row,
    node,
    isCount,
    pods: [{ ...pod, tag: pod.tag ?? 'Pod' }, ...others.map((one) => one.pod)],
    area: rect(start - i * pitch - size / 2, bottom(room) - size, size, size),
  }));
}

export function addNodes(map: MapSheet, nodes: readonly NodeLayout[], pods: readonly PlacedPods[]): void {
  map.sheet.backdrop('workers', nodes.length > 0 && box(boundsOf(nodes.map(({ tray }) => box(tray, {}))), {}));
  for (const node of nodes) {
    addGround(map, node);
    const own = pods.filter((one) => one.node === node);
    addRunning(map, node, own);
    for (const item of own) addItem(map, item.row, item);
    addAgents(map, node);
  }
}

function addGround(map: MapSheet, { name, tray, plate }: NodeLayout): void {
  const { sheet, contents } = map;
  const { state } = sheet;
  const id = `node/${name}`;
  const isDead = isOff(state, name);
  const isApart = !isDead && isCutOff(state, name);
  const edge = isApart && { stroke: BAD, strokeWidth: 2, isDashed: true };
  sheet.backdrop(`tray/${id}`, box(tray, { radius: 18, fill: isDead ? BAD_SURFACE : TRAY, ...edge }));
  const hasPlug = addPlug(map, name, plate);
  const { word, colour } = nodeStatus(state, name);
  const says = isDead ? TEXT.node.isOff : isApart ? TEXT.node.isCutOffShort : colour === FAINT ? undefined : word;
  const style = { isDead, width: plate.width - 24 - (hasPlug ? PLUG_WIDTH : 0), says };
  sheet.add(id, plateShape(plate, [TEXT.node.kind, shortNodeName(state, name)], style), {
    area: plate,
    handle: rect(0, 0, plate.width - (hasPlug ? PLUG_WIDTH : 0), plate.height),
    label: columnLabel(state, contents, { id, node: name, nodes: [name] }),
    isActive: contents.roles.concerns(id),
  });
}

function addAgents(map: MapSheet, { name, agents }: NodeLayout): void {
  for (const [part, card] of agents) {
    const hero = agentHero(map, part, name);
    const jobs = { 'kube-proxy': [], kubelet: [WORDS.startsPods], containerd: [WORDS.runtime, TEXT.plane.runtime] }[
      part
    ];
    const words = wordsShape(hero, card, ...(hero.mood === 'stopped' ? [WORDS.stopped] : jobs));
    addCard(map.sheet, hero, card.area, [tileShape(card.tile, hero), words], jobs.slice(0, 1));
    // Inside a narrow card, it would cover the tile.
    addQuietSwitch(map.sheet, hero, point(right(card.area) - 12, card.area.y - 2));
  }
}

/** A dotted line stands for what an agent does on its own node, which is no connection. */
export const effectOf = (acts: boolean): Parameters<typeof line>[1] => ({
  stroke: acts ? BRAND : WIRE,
  strokeWidth: acts ? 4 : 3,
  isDotted: !acts,
  radius: 8,
});

/** The runtime runs the pods. */
function addRunning(map: MapSheet, { name, agents, pods: room }: NodeLayout, pods: readonly PlacedPods[]): void {
  const card: Rect | undefined = agents.get('containerd')?.area;
  const hero = agentHero(map, 'containerd', name);
  if (card === undefined || isOut(hero)) return;
  const y = (bottom(room) + card.y) / 2;
  const lines = pods.map(({ area }) => {
    const { x } = centre(area);
    const isAbove = x > card.x + 10 && x < right(card) - 10;
    const from = point(isAbove ? x : card.x + 24, card.y);
    const turn = isAbove ? [] : [point(from.x, y), point(x, y)];
    return line([from, ...turn, point(x, bottom(area))], effectOf(hero.mood === 'acts'));
  });
  map.sheet.lines(`runs/${name}`, lines);
}
