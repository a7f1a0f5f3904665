import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { bottom, right } from '../kit/geometry.ts';
import type { Scene, Wire } from '../kit/scene.ts';

const isCaller = (id: string): boolean => ['users', 'Pod', ...WORKLOAD_KINDS].includes(id.split('/')[0] ?? '');

/** Some dashed arrows are drawn backwards. */
export const tailOf = ({ start, from, to }: Wire): string => (start ? to : from);

/** Whose calls a part of the diagram stands for: its own, those of the cards on it, or of those that lead to it. */
export function callersAt({ boxes, wires }: Scene, part: string | undefined): string[] {
  const reached = new Set(boxes.filter(({ id }) => id === part));
  for (const box of reached) {
    if (isCaller(box.id)) continue;
    const sources = wires.flatMap((wire) => ((wire.start ? wire.from : wire.to) === box.id ? tailOf(wire) : []));
    const held = boxes.filter(({ x, y }) => x > box.x && x < right(box) && y > box.y && y < bottom(box));
    for (const one of held.length > 0 ? held : boxes.filter(({ id }) => sources.includes(id))) reached.add(one);
  }
  return [...reached].map(({ id }) => id).filter(isCaller);
}
