import { CLOUD } from '../../session/cloud.ts';
import { bottom, centre, right } from '../geometry.ts';
import type { Measures } from './measures.ts';
import { elastic, fixed, type Row } from './stack.ts';
import type { Edge, Layout } from './types.ts';

type Placed = Omit<Layout, 'edges'>;

/** The cloud is a band between the Services and the users, in the room that is empty without one. */
export function cloudRows({ service, rise }: Measures): readonly Row[] {
  const gap = { least: 8, wanted: rise, most: 24 };
  return [elastic('last', { ...gap, wanted: 18 }), fixed(CLOUD, service), elastic('under cloud', gap)];
}

/** Where requests pass the load balancer: between two columns near the middle, for no one node is their way in. */
export function balancerAt({ machines, width, measures }: Placed): number {
  const middle = Math.round(width * 0.45);
  const lowest = Math.max(...machines.map(({ rect }) => rect.y));
  const gaps = machines.filter(({ rect }) => rect.y === lowest).map(({ rect }) => rect.x - measures.gap / 2);
  return (
    gaps
      .filter((x) => Math.abs(x - middle) < width / 6)
      .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))[0] ?? middle
  );
}

const wire = (from: string, to: string, points: Edge['points'], isHidden = false): Edge => ({
  id: `${from}-${to}`,
  from,
  to,
  kind: 'api',
  component: 'cloud-controller-manager',
  points,
  isHidden,
});

/** From the cloud controller along the margin to the cloud, and from there to each node for its health checks. */
export function cloudWires(layout: Placed): Edge[] {
  const { cards, measures, apiservers, loadBalancer } = layout;
  const { cloud: card, [CLOUD]: band } = cards;
  if (band === undefined) return [];
  if (card === undefined) return healthWires(layout, band.y);
  // Beside several control planes its card stands in the first column.
  const isLeft = cards.quorum !== undefined;
  const side = isLeft ? band.x - 0.75 * measures.margin : right(band) + measures.margin / 2;
  const [from, to] = [centre(card).y, centre(band).y];
  const around = [
    { x: isLeft ? card.x : right(card), y: from },
    { x: side, y: from },
    { x: side, y: to },
    { x: isLeft ? band.x : right(band), y: to },
  ];
  const x = card.x + measures.wire;
  const up = (isLeft ? apiservers : []).map(({ id, rect }, i) =>
    wire(
      'cloud',
      id,
      [
        { x, y: card.y },
        { x, y: bottom(loadBalancer?.rect ?? rect) },
      ],
      i > 0,
    ),
  );
  return [wire('cloud', CLOUD, around), ...up, ...healthWires(layout, band.y)];
}

function healthWires(layout: Placed, from: number): Edge[] {
  const { machines, under, measures } = layout;
  const trunk = balancerAt(layout);
  const y = under.y + Math.min(measures.tab, under.height) / 2;
  return machines
    .filter(({ rect, role }) => role === 'worker' && under.y - bottom(rect) <= measures.nodeGap + 1)
    .map(({ name, rect }) => {
      const x = rect.x + measures.wire;
      return wire(
        CLOUD,
        `node/${name}`,
        [
          { x: trunk, y: from },
          { x: trunk, y },
          { x, y },
          { x, y: bottom(rect) },
        ],
        true,
      );
    });
}
