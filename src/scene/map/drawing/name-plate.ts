/** A component's sign and name, and below them what it does. */

import { componentOf } from '../../../model/machines/address.ts';
import { BRAND, hueOf, SOFT } from '../../kit/colours.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { centre, point, type Rect } from '../../kit/geometry.ts';
import { boundsOf, type Drawing, icon, shifted } from '../../kit/sheet/marks.ts';
import { type PartOptions, partColours, person, robot } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { HUGE, SMALL, text, widestOf, withType } from '../../kit/sheet/type.ts';

export interface NamePlate {
  readonly id: string;
  readonly name: string;
  readonly says?: string;
  readonly mode: PartOptions['mode'];
  readonly icon?: IconName;
}

/** These watch the cluster and act by themselves. */
const ROBOTS = ['controller-manager', 'cloud-controller-manager', 'scheduler', 'kubelet', 'kube-proxy'];
const SIGN = 34;

export function namePlate({ focus }: Sheet, area: Rect, plate: NamePlate, isCentred: boolean): Drawing {
  const { id, name, says = '', mode } = plate;
  const hue = hueOf(componentOf(id));
  const { ink, accent } = partColours(hue, mode);
  const width = area.width - (isCentred ? 4 : 14);
  const align = isCentred ? 'middle' : 'start';
  const middle = point(isCentred ? centre(area).x : area.x + 10, centre(area).y);
  const isHuge = area.height > 200;
  const pitch = isHuge ? 22 : area.height > 60 ? 14 : 11;
  const job = withType(SMALL, () =>
    text(shifted(middle, 0, pitch), says, {
      width,
      align,
      lines: area.height > 76 ? 2 : 1,
      colour: mode === 'idle' ? SOFT : ink,
    }),
  );
  // A figure saves the bytes of the robots.
  const isRobot = !focus.figure && ROBOTS.includes(componentOf(id)) && mode !== 'absent' && area.height > 44;
  const indent = !isHuge && (isRobot || plate.icon) && widestOf([name]) + SIGN + 6 <= width ? SIGN : 0;
  const at = shifted(middle, isCentred ? indent / 2 : indent, job.length > 1 ? -pitch - 10 : -pitch * job.length);
  const size = isHuge ? HUGE : area.height > 64 ? 23 : area.height > 32 ? 20 : SMALL;
  const title = text(at, name, {
    width: width - indent,
    align,
    size,
    isBold: true,
    isName: id === 'kubectl',
    colour: id === 'apiserver' ? accent : ink,
  });
  const sign = point(boundsOf(title).x - SIGN / 2 - 3, at.y - 1);
  const isPerson = plate.icon === 'terminal' && isCentred;
  if (indent === 0) return [title, job];
  if (isPerson) return [person(shifted(sign, -10, 1), false, Math.min(0.85, area.height / 70), 1, BRAND), title];
  return [isRobot ? robot(sign, 26, hue, mode) : plate.icon && icon(sign, plate.icon, 22, accent), title, job];
}
