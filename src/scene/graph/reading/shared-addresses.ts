/** An address in shared settings shows that some of their readers call it, and not that each does. */
import type { AppCall } from '../../../model/apps/app-map.ts';
import { ringsIn } from '../../../model/apps/gossip-rings.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { WORDS } from '../text.ts';
import type { GraphBuilder } from './builder.ts';
import type { Graph, Part } from './parts.ts';

const LEAST_READERS = 3;
const MOST_LINES = 4;

/** Returns the calls that it has drawn. Of the `lists`, in which the readers name each other, it draws what else they name. */
export function addSharedAddresses(
  graph: GraphBuilder,
  doubtful: readonly AppCall[],
  lists: readonly string[],
): AppCall[] {
  const holderOf = ({ source }: AppCall): string => source.configMap ?? source.secret ?? '';
  const idOf = (call: AppCall): string => `${splitKey(call.from).namespace}/${holderOf(call)}`;
  const shared = doubtful.filter(holderOf);
  return [...new Map(shared.map((call) => [idOf(call), holderOf(call)]))].flatMap(([id, name]) => {
    const all = shared.filter((call) => idOf(call) === id);
    const isReader = (part: Part): boolean =>
      graph.map.calls.some((call) => call.from === part.id && holderOf(call) === name);
    const calls = all.filter(
      ({ service }) =>
        all.filter((one) => one.service === service).length >= LEAST_READERS &&
        !graph.behind(service).some((to) => lists.includes(name) && isReader(to)),
    );
    for (const { from, service } of calls) graph.call(graph.part(from), service, 'guess', { shared: name });
    return calls;
  });
}

/** Where the readers are too many for a dashed line each, the card at the address says so instead. */
export function withFewSharedLines({ parts, arrows }: Graph): Graph {
  const shared = arrows.filter((one) => one.shared !== undefined);
  const told = shared.filter(
    ({ to, shared: name }) =>
      !to.members && shared.filter((one) => one.to === to && one.shared === name).length > MOST_LINES,
  );
  const cards = new Map(
    told.map(({ to }) => {
      const names = new Set(told.flatMap((one) => (one.to === to && one.shared) || []));
      const rows = [...names].map((name) => ({ sign: 'text', name: WORDS.calledByReaders(name) }) as const);
      return [to, { ...to, rows: [...to.rows, ...rows] }];
    }),
  );
  const now = (part: Part): Part => cards.get(part) ?? part;
  return {
    parts: parts.map(now),
    arrows: arrows.flatMap((one) => (told.includes(one) ? [] : { ...one, from: now(one.from), to: now(one.to) })),
  };
}

export const ringNotes = ({ store, map }: GraphBuilder): string[] =>
  ringsIn(store, map).map((key) => WORDS.ring(map.behind.get(key)?.length ?? 0, splitKey(key).name));
