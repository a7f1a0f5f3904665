/** An address in shared settings shows that some of their readers call it, and not that each does. It gets one arrow. */
import type { AppCall } from '../../model/app-map.ts';
import { splitKey } from '../../model/keys.ts';
import { ringsIn } from '../../model/shared-files.ts';
import { sharedPrefixOf, shortNameOf } from '../prefix.ts';
import type { GraphBuilder } from './builder.ts';
import type { Graph, Part } from './parts.ts';
import { WORDS } from './text.ts';
import { fewNames } from './workloads.ts';

const [LEAST_READERS, MOST_NAMED] = [3, 8];

/** Returns the calls that it has drawn. Of the `lists`, in which the readers name each other, it draws what else they name. */
export function addSharedAddresses(
  graph: GraphBuilder,
  doubtful: readonly AppCall[],
  lists: readonly string[],
): AppCall[] {
  const holderOf = ({ source }: AppCall): string => source.configMap ?? source.secret ?? '';
  const idOf = (call: AppCall): string => `shared/${splitKey(call.from).namespace}/${holderOf(call)}`;
  const shared = doubtful.filter(holderOf);
  return [...new Map(shared.map((call) => [idOf(call), call]))].flatMap(([id, first]) => {
    const [name, { namespace }] = [holderOf(first), splitKey(first.from)];
    const all = shared.filter((call) => idOf(call) === id && graph.part(call.from).role !== 'front');
    const isReader = (part: Part): boolean =>
      graph.map.calls.some((call) => call.from === part.id && holderOf(call) === name);
    const calls = all.filter(
      ({ service }) =>
        all.filter((one) => one.service === service).length >= LEAST_READERS &&
        // The others are left of a list whose stores each have an owner.
        !graph.behind(service).some((to) => lists.includes(name) && (isReader(to) || to.role === 'store')),
    );
    if (calls.length === 0) return [];
    const readers = [...new Set(calls.map(({ from }) => from))];
    const names = readers.map((key) => splitKey(key).name);
    const short = names.map((one) => shortNameOf(one, sharedPrefixOf(names), names));
    const card = graph.add({
      ...{ id, type: 'bundle', name: WORDS.someOf(readers.length), kind: WORDS.sharing(name), namespace, readers },
      rows: [{ sign: 'text', name: fewNames(short, MOST_NAMED), isList: true }],
    });
    for (const { service } of calls) graph.join(card, graph.behind(service), 'guess');
    return calls;
  });
}

/** Where the readers stand on one shelf, that has the arrows, and needs no list of them. */
export function withReaders({ parts, arrows }: Graph): Graph {
  const merged = new Map<Part, Part>();
  for (const card of parts.filter(({ readers }) => readers)) {
    const shelf = parts.find(({ members }) => card.readers?.every((key) => members?.some(({ id }) => id === key)));
    if (shelf === undefined || merged.has(shelf)) continue;
    const both = { ...shelf, name: card.kind ?? shelf.name };
    merged.set(card, both).set(shelf, both);
  }
  const now = (part: Part): Part => merged.get(part) ?? part;
  const all = arrows.map((one) => ({ ...one, from: now(one.from), to: now(one.to) }));
  return {
    parts: [...new Set(parts.map(now))],
    arrows: all.filter(
      ({ from, to }, i) => from !== to && all.findIndex((one) => one.from === from && one.to === to) === i,
    ),
  };
}

export const ringNotes = ({ store, map }: GraphBuilder): string[] =>
  ringsIn(store, map).map((key) => WORDS.ring(map.behind.get(key)?.length ?? 0, splitKey(key).name));
