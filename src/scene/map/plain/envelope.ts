/** A message is seen while it travels. What it leaves behind is a card, and any other command is quoted. */

import { componentOf, hostOf, isNodeAgent, programAt } from '../../../model/machines/address.ts';
import { isCommand } from '../../../model/protocol/main-messages.ts';
import { BAD, hueOf, INVERSE, SURFACE } from '../../kit/colours.ts';
import { bottom, centre, clamp, type Point, pathOf, point, pointAt } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, boundsOf, disc, glyph } from '../../kit/sheet/marks.ts';
import { pill } from '../../kit/sheet/shapes.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { Way } from './arrows.ts';
import type { Cast } from './cast.ts';
import { isOnCard, staysOnNode, wordsOf } from './message.ts';
import { PLAIN } from './text.ts';

const RADIUS = 16;

export function addEnvelope({ sheet, layout }: MapDrawing, ways: readonly Way[], cast: Cast): void {
  if (cast.message === undefined) return;
  const { message, isTravelling } = cast.message;
  const standsFor = (id: string, address: string): boolean =>
    id === address ||
    id === (programAt(address) ? 'kubectl' : componentOf(address)) ||
    (id === `tray/node/${hostOf(address)}` && isNodeAgent(address));
  const between = (one: string, other: string): readonly Point[] | undefined =>
    ways.find(({ from, to }) => standsFor(from, one) && standsFor(to, other))?.points;
  const points = between(message.from, message.to) ?? between(message.to, message.from)?.toReversed();
  const colour = message.failed ? BAD : hueOf(componentOf(message.from));
  if (points !== undefined && isTravelling) {
    const way = pathOf(points);
    const at = pointAt(way, Math.max(0.5, 1 - (RADIUS + 6) / way.length));
    sheet.add(
      `message/${message.id}`,
      [disc(at, RADIUS, { fill: colour, stroke: SURFACE }), glyph(at, GLYPHS.mail, 19, INVERSE)],
      {
        layer: 'control',
        area: around(at, 2 * RADIUS),
        selects: { type: 'message', id: message.id },
        label: wordsOf(message),
        arrival: { place: '', via: points.slice(0, -1) },
      },
    );
  }
  if (cast.isGrowing || !isCommand(message) || isOnCard(message)) return;
  if (componentOf(message.from) === 'kube-proxy' && !cast.has('kube-proxy')) return;
  if (staysOnNode(message) && !layout.columns.some(({ node }) => node === hostOf(message.from))) return;
  const { agents } = layout;
  const style = { width: agents.width, isName: true, colour: INVERSE, paint: { fill: colour, stroke: colour } };
  const quoteAt = (at: Point) => pill(at, PLAIN.quote(wordsOf(message)), style);
  // It stands below the node that speaks and, where there is room, below the arrows to the kubelets.
  const speaker = layout.columns.find(({ node }) => node === hostOf(message.from))?.area ?? agents;
  const leeway = Math.max(0, agents.width - boundsOf(quoteAt(centre(agents))).width) / 2;
  const x = clamp(centre(speaker).x, centre(agents).x - leeway, centre(agents).x + leeway);
  sheet.add('message/words', quoteAt(point(x, bottom(agents) + (layout.isPlaneBeside ? 46 : 12))), {
    layer: 'control',
  });
}
