import { BAD, WIRE } from '../../../kit/colours.ts';
import { centred, icon } from '../../../kit/drawing/row.ts';
import type { Rect } from '../../../kit/geometry.ts';
import type { Box } from '../../../kit/scene.ts';
import { TEXT } from '../../../kit/text.ts';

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
