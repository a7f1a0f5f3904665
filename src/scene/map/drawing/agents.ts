/** The programs at the foot of each node. */

import { viewOf } from '../../../model/views/components.ts';
import { BAD, BRAND, INK } from '../../kit/colours.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { centre, point, type Rect, right } from '../../kit/geometry.ts';
import { icon, shifted } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { roomAround } from '../../kit/staging.ts';
import { isBooting } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { agentRow, type PlacedAgent } from '../layout/agents.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { PART, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { type PartMode, partShape } from './shapes.ts';
import type { MapDrawing, MapSheet } from './shared.ts';
import { addSwitch } from './switches.ts';

const ICONS: Readonly<Record<string, IconName>> = {
  'kube-proxy': 'filter',
  kubelet: 'kubelet',
  containerd: 'containerd',
  cni: 'cni',
};

/** From one line of a broken name to the next. */
const PITCH = 18.2;
const NAMES: Readonly<Partial<Record<string, string>>> = { containerd: TEXT.plane.runtime, cni: 'CNI' };

export function addAgents(map: MapDrawing): void {
  for (const column of map.layout.columns)
    for (const agent of agentsOn(map, column)) addAgent(map, agent, column.node ?? '');
}

/** A folded column has none. */
function agentsOn(map: MapDrawing, { node, area }: PlacedColumn): PlacedAgent[] {
  const { sheet, contents, layout } = map;
  if (node === undefined || !sheet.state.machine(node)) return [];
  const { selection } = sheet.focus;
  const agents = contents.agents.map((id) => {
    const address = `${id}@${node}`;
    const hasSwitch = id !== 'cni' && sheet.isAskedFor(`switch/${address}`);
    const isSelected = selection?.type === 'component' && selection.address === address;
    const isSubject = hasSwitch || isSelected || ['acting', 'down'].includes(agentMode(map, id, node));
    return { id, name: NAMES[id] ?? id, isSubject, hasSwitch };
  });
  return agentRow(
    agents,
    { ...area, y: layout.agents.y + layout.agents.rowY, height: PART },
    roomAround(sheet.focus).isSteady === true,
  );
}

export const agentAreas = (map: MapDrawing, column: PlacedColumn): Map<string, Rect> =>
  new Map(agentsOn(map, column).map(({ id, area }) => [id, area]));

export function agentMode({ sheet: { state, focus }, contents }: MapSheet, agent: string, node: string): PartMode {
  if (isOff(state, node) || isBooting(state, node)) return 'dark';
  // The network plugin is no daemon. It is out of action while it lacks its configuration.
  const lacksNetwork = viewOf(state.component(`containerd@${node}`), 'containerd')?.network === 'not ready';
  if (!state.machine(node)?.running.includes(agent) || (agent === 'cni' && lacksNetwork)) return 'down';
  return contents.roles.agentActs(`${agent}@${node}`, focus) ? 'acting' : 'idle';
}

function addAgent(map: MapDrawing, { id: agent, area, lines, caption, ...own }: PlacedAgent, node: string): void {
  const { sheet, drawn } = map;
  const address = `${agent}@${node}`;
  const mode = agentMode(map, agent, node);
  const { ground, ink } = partShape(area, mode);
  const term = agent === 'cni' ? 'CNI' : agent;
  const name = SHARED.on(term, node);
  const plate = agent === 'cni' ? area : addSwitch(sheet, { id: address, name, address }, area);
  const style = { width: plate.width, colour: ink, isName: true };
  const title =
    lines.length === 0
      ? icon(centre(plate), ICONS[agent] as IconName, Math.min(22, plate.width - 4, plate.height - 6), ink)
      : lines.map((line, i) => text(shifted(centre(plate), 0, (i - (lines.length - 1) / 2) * PITCH), line, style));
  if (caption) {
    const colour = mode === 'down' ? BAD : mode === 'acting' ? BRAND : INK;
    sheet.add(`name/${address}`, text(caption, own.name, { width: widthOf(own.name), colour }), { layer: 'control' });
  }
  if (mode === 'down') drawn.red.add(address);
  drawn.spots.set(address, point(right(area) - 4, area.y - 3));
  const runs = mode !== 'down' && sheet.state.machine(node)?.running.includes(agent);
  sheet.add(address, [ground, title], {
    area,
    term,
    glides: true,
    label: `${name}, ${runs ? SHARED.running : SHARED.down}`,
    selects: { type: 'component', address },
    opens: `node/${node}`,
    isActive: mode === 'acting',
  });
}
