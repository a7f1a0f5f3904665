/** A published Service is the bar on its workload's card, so the users' arrow leads straight there. */
import { splitKey } from '../../../model/objects/keys.ts';
import type { Arrow, Graph, Part } from '../reading/parts.ts';
import { distinctArrows } from './distinct.ts';

const isService = ({ type, id }: Part): boolean => type === 'entrance' && id.startsWith('Service/');

export function withPublishedOnCards({ parts, arrows }: Graph): Graph {
  const users = parts.find(({ type }) => type === 'users');
  const cards = new Map<Part, Part>();
  const now = (part: Part): Part => cards.get(part) ?? part;
  for (const { from, to } of arrows) if (isService(from)) cards.set(to, withService(now(to), from));
  const direct = arrows
    .filter(({ to }) => !isService(to))
    .flatMap((arrow): Arrow | [] => {
      const { from, to } = arrow;
      if (!isService(from)) return { ...arrow, from: now(from), to: now(to) };
      if (users === undefined) return [];
      return { ...arrow, from: users, to: now(to), links: [{ from: users.id, to: to.id, service: from.id }] };
    });
  return { parts: parts.filter((part) => !isService(part)).map(now), arrows: distinctArrows(direct) };
}

function withService(part: Part, { id, name: published }: Part): Part {
  const { name } = splitKey(id);
  const others = part.rows.filter((row) => row.sign !== 'service' || row.name !== name);
  if (others.length === part.rows.length && part.published === undefined) return { ...part, published };
  return { ...part, rows: [{ sign: 'service', name, note: published }, ...others] };
}
