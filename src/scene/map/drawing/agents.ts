/** The programs at the foot of each node. */

import { hueOf } from '../../kit/colours.ts';
import { centre, columns, inset, type Rect, rect } from '../../kit/geometry.ts';
import { box } from '../../kit/sheet/marks.ts';
import { partColours } from '../../kit/sheet/shapes.ts';
import { text } from '../../kit/sheet/type.ts';
import { AGENT_PITCH } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { type MapDrawing, partOf } from './shared.ts';

const NAMES: Readonly<Partial<Record<string, string>>> = { containerd: TEXT.plane.runtime, cni: 'CNI' };

export function addAgents(map: MapDrawing): void {
  const { sheet, layout } = map;
  for (const { node = '', area } of layout.columns) {
    if (!sheet.state.machine(node)) continue;
    const { x, y, width } = inset(partOf(area, layout.agents), -3, 0);
    for (const [i, agents] of layout.agentLines.entries()) {
      const cells = columns(rect(x, y + 2 + i * AGENT_PITCH, width, AGENT_PITCH - 5), agents.length, 4);
      for (const [n, agent] of agents.entries()) addAgent(map, agent, node, cells[n] as Rect);
    }
  }
}

function addAgent({ sheet, contents }: MapDrawing, agent: string, node: string, area: Rect): void {
  const address = `${agent}@${node}`;
  const isDown = !sheet.state.machine(node)?.running.includes(agent);
  const acts = contents.roles.agentActs(address, sheet.focus);
  const { ink, paint } = partColours(hueOf(agent), isDown ? 'down' : acts ? 'acting' : 'idle');
  const term = agent === 'cni' ? 'CNI' : agent;
  const drawing = [
    box(area, { radius: 10, ...paint, strokeWidth: isDown ? 1.5 : 2, isDashed: isDown }),
    text(centre(area), NAMES[agent] ?? agent, { width: area.width, isBold: area.width > 84, colour: ink }),
  ];
  sheet.add(address, drawing, {
    area,
    term,
    glides: true,
    label: `${SHARED.on(term, node)}, ${isDown ? SHARED.down : SHARED.running}`,
    selects: { type: 'component', address },
    opens: `node/${node}`,
    isActive: acts,
  });
}
