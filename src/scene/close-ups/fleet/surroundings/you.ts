/** The reader's own place: a way to create something, kubectl with its wire to the API server, and the last command. */

import { addressOf, type Context } from '../../../kit/cards/context.ts';
import { FAINT, INK } from '../../../kit/colours.ts';
import { acting, button, CARD, ground } from '../../../kit/drawing/boxes.ts';
import { wrap } from '../../../kit/drawing/measure.ts';
import { centred, code, icon, optional, row, SMALL, stepNumber, title } from '../../../kit/drawing/row.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { programBoxes } from '../../../kit/outside-programs.ts';
import type { Box } from '../../../kit/scene.ts';
import { TEXT } from '../../../kit/text.ts';
import { controlWire, type Drawing, type Places } from './control-plane.ts';
import type { Layout } from './layout.ts';

export function you(context: Context, layout: Layout, places: Places): Drawing {
  const { state, roles, hasControls } = context;
  const { you: area, hasSidebar, balancer } = layout;
  if (area === undefined) return { boxes: [], wires: [] };
  const height = hasSidebar && area.height > 120 ? 36 : 30;
  const y = hasSidebar ? places.kubectlY - height / 2 : area.y;
  const half = hasSidebar ? (area.width - 8) / 2 : 100;
  const create = rect(area.x, y, half, height);
  const kubectl = hasControls
    ? { ...create, x: area.x + half + 8 }
    : hasSidebar
      ? { ...create, width: area.width }
      : create;
  const number = roles.numberOf('kubectl');
  const acts = roles.acts('kubectl');
  const name = [
    optional(1, icon('terminal', INK)),
    title('kubectl', height > 30 ? 14 : 13),
    number !== undefined && stepNumber(number, INK, undefined, 18),
  ];
  const boxes: Box[] = [
    {
      id: 'kubectl',
      layer: 'card',
      ...kubectl,
      term: 'kubectl',
      isActive: acts,
      marks: [
        ground(kubectl, 8, acts ? acting(CARD, INK) : CARD),
        ...centred(4, kubectl.width - 4, height / 2, name, 5),
      ],
      label: hasControls ? TEXT.you.terminal : TEXT.you.kubectl,
      action: hasControls ? { do: 'terminal' } : undefined,
    },
  ];
  if (hasControls)
    boxes.push(
      button(
        'create',
        create,
        TEXT.you.create,
        { do: 'create' },
        { icon: 'plus', isPrimary: true, size: height > 30 ? 14 : 13 },
      ),
    );
  if (hasSidebar) {
    const heading = rect(area.x, area.y + 2, area.width, y - area.y - 4);
    boxes.push({
      id: 'you',
      layer: 'frame',
      ...heading,
      marks: row(0, area.width, heading.height / 2, [title(TEXT.you.title, height > 30 ? 17 : 14)]),
    });
  }
  const below = rect(area.x, y + height + 6, area.width, bottom(area) - y - height - 6);
  const beside = rect(right(kubectl) + 12, y + 6, right(area) - right(kubectl) - 12, 18);
  const free = hasSidebar ? { ...below, height: Math.min(30, below.height) } : { ...beside, y, height };
  const programs = hasSidebar || hasControls ? programBoxes(state.addresses(), roles, free) : [];
  boxes.push(...programs);
  if (programs.length === 0 && (hasSidebar || hasControls))
    boxes.push(...lastCommand(context, hasSidebar ? below : beside));
  const server = (balancer && addressOf(state, 'load-balancer')) ?? 'apiserver';
  const way = wayToServer(kubectl, layout, places);
  // A program's wire joins that of kubectl.
  const joining = programs.map((box) => {
    const [start, ...rest] = way as [Point, ...Point[]];
    const { x, y: middle } = centre(box);
    const bend = hasSidebar
      ? [point(right(box), middle), point(layout.gutterX - 8, middle), point(layout.gutterX - 8, start.y)]
      : [point(x, bottom(box)), point(x, (rest.shift() as Point).y)];
    return { ...controlWire(context, box.id, server, [...bend, ...rest]), link: undefined };
  });
  return { boxes, wires: [controlWire(context, 'kubectl', server, way), ...joining] };
}

function wayToServer(kubectl: Rect, { hasSidebar, balancer, control, gutterX }: Layout, { hub }: Places): Point[] {
  const { x, y } = centre(kubectl);
  const start = hasSidebar ? [point(right(kubectl), y)] : [point(x, bottom(kubectl)), point(x, control.y - 5)];
  const level = start.at(-1)?.y ?? y;
  if (balancer !== undefined) {
    const column = gutterX - (hasSidebar ? 4 : 2);
    return [...start, point(column, level), point(column, centre(balancer).y), point(balancer.x, centre(balancer).y)];
  }
  return hasSidebar
    ? [...start, point(hub.x, y)]
    : [...start, point(centre(hub).x, level), point(centre(hub).x, hub.y)];
}

/** The last command, whether it was typed or made by a button. */
function lastCommand({ state, focus: { commandsFrom = 0 } }: Context, area: Rect): Box[] {
  const fact = state.marks.findLast((mark) => mark.fact.say === 'command' && mark.at >= commandsFrom)?.fact;
  if (fact?.say !== 'command' || area.width < 60 || area.height < 16) return [];
  const type = { size: SMALL, isMono: true };
  const lines = wrap(`$ ${fact.command.slice(0, 200)}`, type, area.width, Math.min(2, Math.floor(area.height / 17)));
  const marks = lines.flatMap((line, i) =>
    row(0, area.width, 9 + 17 * i, [code(line, { ...type, colour: FAINT, isName: false })]),
  );
  return [{ id: 'you/command', layer: 'frame', ...area, marks, tooltip: fact.command }];
}
