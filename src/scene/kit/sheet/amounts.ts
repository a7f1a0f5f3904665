/** CPU in millicores and memory in bytes: as words, as quantities, and as the stops of a knob. */

import { bytes, cpuMillis, quantityOf, type Requests } from '../../../model/api/quantity.ts';
import { TEXT } from './text.ts';

export type Resource = 'cpu' | 'memory';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

export const amountIn = (all: Requests | undefined, resource: Resource): number =>
  (resource === 'cpu' ? all?.cpuMillis : all?.memoryBytes) ?? 0;

export const parseAmount = (resource: Resource, quantity: string | undefined): number =>
  resource === 'cpu' ? cpuMillis(quantity) : bytes(quantity);

export const quantityFor = (resource: Resource, amount: number): string =>
  resource === 'cpu' ? `${Math.round(amount)}m` : quantityOf(Math.round(amount), 'BinarySI');

const rounded = (value: number, digits: number): number => Number(value.toFixed(digits));

/** `0.25 CPUs`, `200 MiB` or `1.5 GiB`. */
export function amountText(resource: Resource, amount: number): string {
  if (resource === 'cpu') return TEXT.cpus(rounded(amount / 1000, amount < 10 ? 3 : 2));
  return amount < 1000 * MIB ? TEXT.mebibytes(Math.round(amount / MIB)) : TEXT.gibibytes(rounded(amount / GIB, 1));
}

/** Between `count` and twice as many round amounts, evenly up to `most`. */
export function roundAmounts(resource: Resource, most: number, count: number): number[] {
  const rough = Math.max(most / count, resource === 'cpu' ? 1 : MIB);
  const decade = 10 ** Math.floor(Math.log10(rough));
  const millis = decade * ([5, 2.5, 2].find((one) => one * decade <= rough && (one * decade) % 1 === 0) ?? 1);
  const step = resource === 'cpu' ? millis : 2 ** Math.floor(Math.log2(rough));
  return Array.from({ length: Math.floor(most / step) }, (_, i) => (i + 1) * step);
}
