/** Workloads without arrows stand in a grid, under a line that says why. Scattered among the others, they would look forgotten. */
import { type Arrow, type Graph, membersOf, type Part } from '../reading/parts.ts';
import { WORDS } from '../text.ts';

const LEAST_WORKLOADS = 4;

/** Each namespace gets a part in the place of its Jobs, one for its CronJobs, one for what Prometheus scrapes, and one for the others. */
export function shelved(graph: Graph): Graph {
  const { parts, arrows } = graph;
  const workloads = parts.filter(({ type }) => type === 'workload');
  if (parts.flatMap(membersOf).filter(({ type }) => type === 'workload').length < LEAST_WORKLOADS) return graph;
  const scraper = parts.some(({ isScraped }) => isScraped) && parts.find(({ id }) => id.startsWith('Prometheus/'));
  // A workload that has its namespace to itself needs no explanation.
  const isAlone = (part: Part): boolean =>
    !part.isScraped && !parts.some((one) => one !== part && one.namespace === part.namespace);
  const loose = workloads.filter(
    (part) => part !== scraper && !isAlone(part) && !arrows.some(({ from, to }) => from === part || to === part),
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
    scraper && to.name === WORDS.scraped ? [{ from: scraper, to, type: 'bundle', links: [] }] : [],
  );
  const rest = parts.filter((part) => !loose.includes(part));
  const others = rest.flatMap(membersOf).filter(({ isScraped }) => isScraped);
  const notes = [...(graph.notes ?? []), ...(others.length > 0 ? [WORDS.alsoScrapes(others.length)] : [])];
  return { ...graph, parts: [...rest, ...shelves], arrows: [...arrows, ...scrapes], notes };
}
