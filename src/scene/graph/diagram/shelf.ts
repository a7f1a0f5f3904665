/** Workloads without arrows stand in a grid, under a line that says why. Scattered among the others, they would look forgotten. */
import { INK, mix, SOFT } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { text } from '../../kit/drawing/row.ts';
import { type Point, point } from '../../kit/geometry.ts';
import { type Card, cardOf, NOTE } from './cards.ts';
import { type Arrow, type Graph, membersOf, type Part } from './parts.ts';
import { WORDS } from './text.ts';

const [PAD, HEAD, GAP] = [12, 34, 12];
const LEAST_WORKLOADS = 4;

/** Each namespace gets a part in the place of its Jobs, one for its CronJobs, one for what Prometheus scrapes, and one for the others. */
export function shelved(graph: Graph): Graph {
  const { parts, arrows } = graph;
  const workloads = parts.filter(({ type }) => type === 'workload');
  if (parts.flatMap(membersOf).filter(({ type }) => type === 'workload').length < LEAST_WORKLOADS) return graph;
  const scraper = parts.some(({ isScraped }) => isScraped) && parts.find(({ id }) => id.startsWith('Prometheus/'));
  const loose = workloads.filter(
    (part) => part !== scraper && !arrows.some(({ from, to }) => from === part || to === part),
  );
  const titleOf = ({ id, isScraped }: Part): 'once' | 'scraped' | 'scheduled' | 'others' =>
    id.startsWith('Job/') ? 'once' : id.startsWith('CronJob/') ? 'scheduled' : isScraped ? 'scraped' : 'others';
  const idOf = (part: Part): string => `shelf/${part.namespace}/${titleOf(part)}`;
  const shelves = [...new Map(loose.map((one) => [idOf(one), one]))].map(([id, one]): Part => {
    const members = loose.filter((other) => idOf(other) === id);
    const isAll = titleOf(one) === 'others' && loose.length === parts.length;
    return {
      id,
      type: 'bundle',
      name: isAll ? WORDS.workloads(members.length) : WORDS[titleOf(one)],
      namespace: one.namespace,
      rows: [],
      members,
    };
  });
  const scrapes = shelves.flatMap((to): Arrow[] =>
    scraper && to.name === WORDS.scraped ? [{ from: scraper, to, type: 'bundle' }] : [],
  );
  const rest = parts.filter((part) => !loose.includes(part));
  const others = rest.flatMap(membersOf).filter(({ isScraped }) => isScraped);
  const notes = [...(graph.notes ?? []), ...(others.length > 0 ? [WORDS.alsoScrapes(others.length)] : [])];
  return { ...graph, parts: [...rest, ...shelves], arrows: [...arrows, ...scrapes], notes };
}

export interface Shelf extends Card {
  readonly cards: readonly { readonly part: Part; readonly card: Card; readonly at: Point }[];
}

const TITLE = { size: NOTE, colour: SOFT };

/** The rows are equally full, and the cards of a column equally wide. */
export function shelfOf({ name, type, members: all = [] }: Part, widest: number): Shelf {
  // Cards of one height share a row.
  const members = all.toSorted((one, other) => cardOf(one).height - cardOf(other).height);
  const own = members.map((part) => cardOf(part).width);
  const widthsOf = (count: number): number[] =>
    Array.from({ length: count }, (_, column) => Math.max(...own.filter((_, i) => i % count === column)));
  const total = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width + GAP, 0);
  const counts = members.map((_, i) => Math.ceil(members.length / (i + 1)));
  const widths = widthsOf(counts.find((count) => total(widthsOf(count)) + PAD <= widest) ?? 1);
  let [top, end] = [HEAD, HEAD];
  const cards = members.map((part, i) => {
    const column = i % widths.length;
    const last = members.slice(0, i - column + widths.length).at(-1) as Part;
    const card = cardOf(part, { width: widths[column] ?? 0, height: cardOf(last).height });
    if (column === 0) top = end;
    end = Math.max(end, top + card.height + GAP);
    return { part, card, at: point(PAD + total(widths.slice(0, column)), top) };
  });
  const width = 2 * Math.ceil(Math.max(total(widths) - GAP, text(name, TITLE).width) / 2 + PAD);
  const size = { width, height: end };
  const paint = { fill: mix(INK, 7), ...(type === 'group' && { stroke: SOFT, strokeWidth: 1.5 }) };
  return { ...size, marks: [ground(size, 12, paint), ...text(name, TITLE).draw(PAD, HEAD / 2)], cards };
}
