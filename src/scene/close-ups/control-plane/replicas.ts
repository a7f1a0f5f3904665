/** The processes of a component that has several. */
import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { BAD, FAINT, INK, SOFT, SURFACE } from '../../kit/colours.ts';
import { DOWN, ground, INSET } from '../../kit/drawing/boxes.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { centred, either, icon, optional } from '../../kit/drawing/row.ts';
import { columns, type Rect } from '../../kit/geometry.ts';
import type { Box, Colour, Paint } from '../../kit/scene.ts';
import { roleOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { small } from './lines.ts';

/** One chip for each process, in the order of the machines in the frame's heading. */
export function replicaBoxes(name: string, replicas: readonly ComponentView[], strip: Rect): Box[] {
  return columns(strip, replicas.length, 3).map((area, i): Box => {
    const replica = replicas[i] as ComponentView;
    const { address, host } = replica;
    const role = roleOf(replica);
    const { colour, paint, sign } = lookOf(replica);
    const word = either(1, small(role, { colour, isBold: colour !== SOFT }), icon(sign, colour, 12));
    const place = small(shortHost(host), { colour: colour === INK ? INK : FAINT });
    const marks = [
      ground(area, 6, paint),
      ...centred(2, area.width - 2, area.height / 2, [optional(2, place), word], 4),
    ];
    const label = `${TEXT.on(name, host)}, ${role}`;
    return {
      id: address,
      layer: 'item',
      ...area,
      marks,
      label,
      tooltip: label,
      selects: { type: 'component', address },
    };
  });
}

function lookOf(replica: ComponentView): { colour: Colour; paint: Paint; sign: IconName } {
  if (!replica.running) return { colour: BAD, paint: DOWN, sign: 'cross' };
  const leads = isLeader(replica);
  if (leads) return { colour: INK, paint: { fill: SURFACE, stroke: INK, strokeWidth: 1.5 }, sign: 'check' };
  return { colour: SOFT, paint: INSET, sign: leads === false ? 'pause' : 'check' };
}

/** `…plane2` for `kind-control-plane2`. */
const shortHost = (host: string): string => host.replace(/^.*-(?=[^-]*[a-z])/, '…');
