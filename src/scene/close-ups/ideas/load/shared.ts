/** A meter for the thing that many pods share, and that is running out. */

import { shortHost } from '../../../../model/machines/short-host.ts';
import { type Strain, shareOfStrain } from '../../../../model/pictures/load.ts';
import { BAD, INK, SOFT, WARN } from '../../../kit/colours.ts';
import { point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { amountText } from '../../../kit/sheet/amounts.ts';
import { bar } from '../../../kit/sheet/charts.ts';
import { waitText } from '../../../kit/sheet/load-chart.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { fittest } from '../../../kit/sheet/subjects.ts';
import { text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

/** From this share on it is worth showing. A lookup of a second is slow long before it times out. */
const alarmOf = (strain: Strain): number => shareOfStrain(strain) / (strain.what === 'dns' ? 0.05 : 0.85);

export function strainOf(sheet: Sheet): Strain | undefined {
  const all = sheet.ask('strains', {}) ?? [];
  return (
    all.find(({ what }) => what === sheet.choice('strain')) ?? fittest(all, (one) => alarmOf(one) >= 1 && alarmOf(one))
  );
}

export const isExhausted = (strain: Strain): boolean => shareOfStrain(strain) >= (strain.what === 'dns' ? 0.2 : 0.97);

function figureOf({ what, used, size }: Strain): string {
  if (size === 0) return TEXT.plenty;
  if (what === 'dns') return waitText(used);
  return what === 'cpu' || what === 'memory'
    ? TEXT.percentOf(Math.round((100 * used) / size), amountText(what, size))
    : TEXT.of(used, size);
}

/** It is 48 high. */
export function addStrain(sheet: Sheet, strain: Strain, area: Rect): void {
  const colour = isExhausted(strain) ? BAD : alarmOf(strain) >= 1 ? WARN : undefined;
  const name = TEXT.strain(strain.what, shortHost(strain.node));
  const figure = figureOf(strain);
  const style = { isBold: true, isName: true, colour: colour ?? INK };
  sheet.add(
    'strain',
    [
      text(point(area.x, area.y + 11), name, { ...style, width: area.width - 176, align: 'start' }),
      text(point(right(area), area.y + 11), figure, { ...style, width: 170, align: 'end' }),
      bar(rect(area.x, area.y + 27, area.width, 20), shareOfStrain(strain), colour ?? SOFT),
    ],
    { label: `${name}: ${figure}` },
  );
}
