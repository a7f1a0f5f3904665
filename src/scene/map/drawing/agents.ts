/** The programs at the foot of each node. */

import { viewOf } from '../../../model/views/components.ts';
import { hueOf } from '../../kit/colours.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { centre, columns, inset, type Rect, rect } from '../../kit/geometry.ts';
import { box, faded } from '../../kit/sheet/marks.ts';
import { partColours } from '../../kit/sheet/shapes.ts';
import { SMALL, text } from '../../kit/sheet/type.ts';
import { isBooting } from '../../kit/status.ts';
import { isOff } from '../contents/columns.ts';
import { PLAIN } from '../plain/text.ts';
import { SHARED, TEXT } from '../text.ts';
import { namePlate } from './name-plate.ts';
import { type MapDrawing, partOf, stepsBack } from './shared.ts';
import { addSwitch } from './switches.ts';

const NAMES: Readonly<Partial<Record<string, string>>> = { containerd: TEXT.plane.runtime, cni: 'CNI' };

export function addAgents(map: MapDrawing): void {
  const { sheet, layout } = map;
  const pitch = (layout.agents.height - 4) / layout.agentLines.length;
  for (const { node = '', area } of layout.columns) {
    if (!sheet.state.machine(node)) continue;
    const { x, y, width } = inset(partOf(area, layout.agents), -3, 0);
    for (const [i, agents] of layout.agentLines.entries()) {
      const cells = columns(rect(x, y + 2 + i * pitch, width, pitch - 5), agents.length, 4);
      for (const [n, agent] of agents.entries()) addAgent(map, agent, node, cells[n] as Rect);
    }
  }
}

function addAgent(map: MapDrawing, agent: string, node: string, area: Rect): void {
  const { sheet, contents } = map;
  const address = `${agent}@${node}`;
  // The network plugin is no daemon. It has no switch, and is out of action while it lacks its configuration.
  const isPlugin = agent === 'cni';
  const isDown =
    !sheet.state.machine(node)?.running.includes(agent) ||
    (isPlugin && viewOf(sheet.state.component(`containerd@${node}`), 'containerd')?.network === 'not ready');
  const acts = contents.roles.agentActs(address, sheet.focus);
  // On a node without power, a newcomer needs no further alarms. On one that is booting, nothing is wrong.
  const isDark = (contents.isPlain && isOff(sheet.state, node)) || isBooting(sheet.state, node);
  const mode = isDown && !isDark ? 'down' : acts && !isDark ? 'acting' : 'idle';
  const { ink, paint } = partColours(hueOf(agent), mode);
  const term = isPlugin ? 'CNI' : agent;
  const name = NAMES[agent] ?? agent;
  const job = mode === 'down' ? PLAIN.down : jobOf(map, agent, node);
  const lines = area.height > 76 ? 2 : area.height > 54 ? 1 : 0;
  const says =
    wrap(job ?? '', { size: SMALL }, area.width - 4, 3)
      .slice(0, lines)
      .join(' ') === job
      ? job
      : undefined;
  const switched = { id: address, name: SHARED.on(term, node), address };
  const plate = isPlugin || contents.isPlain ? area : addSwitch(sheet, switched, area);
  const drawing = [
    box(area, { radius: 10, ...paint, strokeWidth: isDown ? 1.5 : 2, isDashed: isDown }),
    contents.isPlain
      ? namePlate(sheet, area, { id: address, name, says, mode }, true)
      : text(centre(plate), name, { width: plate.width, isBold: plate.width > 84, colour: ink }),
  ];
  sheet.add(address, faded(drawing, isDark || (mode === 'idle' && stepsBack(map))), {
    area,
    term,
    glides: true,
    label: `${SHARED.on(term, node)}, ${isDown ? SHARED.down : SHARED.running}`,
    selects: { type: 'component', address },
    opens: `node/${node}`,
    isActive: acts,
  });
}

/** One node's agents say what they do, and so does any kubelet that is waiting for an image. */
function jobOf({ sheet: { state }, layout }: MapDrawing, agent: string, node: string): string | undefined {
  if (agent === 'kubelet' && viewOf(state.component(`kubelet@${node}`), 'kubelet')?.pulls.length) return PLAIN.pulls;
  const explained = layout.columns.findLast((column) => column.node !== undefined && !isOff(state, column.node));
  const { cards = [] } = layout.plane ?? {};
  const isAlone = layout.agentLines.length === 1;
  // A long trail of cards has the words that the jobs would take.
  if (node !== explained?.node || (cards.length > 3 && !isAlone)) return undefined;
  if (agent !== 'kubelet' || !isAlone) return JOBS[agent];
  return layout.plane?.spokes.some(({ id }) => id === 'scheduler') ? PLAIN.likeDocker : PLAIN.reports;
}

const JOBS: Readonly<Partial<Record<string, string>>> = PLAIN.jobs;
