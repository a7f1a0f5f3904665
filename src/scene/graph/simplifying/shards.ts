/** `store-0`, `store-1` and `store-2` are one card, `store-{0,1,2}`, if nothing but their numbers differs. */
import type { Graph, Part } from '../reading/parts.ts';
import { twinsAmong } from './twins.ts';

const LEAST_SHARDS = 3;
const NUMBER = /(?<=[a-z]-)\d+$/;

export function withShardsAsOne({ parts, arrows }: Graph): Graph {
  const signatureOf = (part: Part): string => {
    const { namespace, name, kind, ports, published, images, rows } = part;
    const lines = arrows.flatMap(({ from, to, type }) =>
      from === part ? `${type}>${to.id}` : to === part ? `${type}<${from.id}` : [],
    );
    return JSON.stringify([namespace, name.replace(NUMBER, ''), kind, ports, published, images, rows, lines.sort()]);
  };
  // Shards have data of their own.
  const numbered = parts.filter(({ id }) => id.startsWith('StatefulSet/') && NUMBER.test(id));
  const cards = new Map<Part, Part[]>();
  for (const shards of twinsAmong(numbered, signatureOf, LEAST_SHARDS)) {
    const first = shards[0] as Part;
    const numbers = shards.map(({ name }) => Number(NUMBER.exec(name))).sort((one, other) => one - other);
    for (const shard of shards) cards.set(shard, []);
    cards.set(first, [{ ...first, count: shards.length, name: first.name.replace(NUMBER, `{${numbers}}`) }]);
  }
  const now = (part: Part): Part[] => cards.get(part) ?? [part];
  return {
    parts: parts.flatMap(now),
    arrows: arrows.flatMap((one) => now(one.from).flatMap((from) => now(one.to).map((to) => ({ ...one, from, to })))),
  };
}
