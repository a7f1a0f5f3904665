import { type LayerEdge, type LayerNode, type LayerOptions, ROW_GAP } from './types.ts';

const MOST_OF_JUNCTIONS = 4 * ROW_GAP;

/** A node's column is the longest chain of calls that leads to it. A call that closes a circle does not count. */
export function ranksOf(nodes: readonly LayerNode[], edges: readonly LayerEdge[], { tallest }: LayerOptions): number[] {
  const stageOf = (node: number): number => nodes[node]?.stage ?? 0;
  const callees = nodes.map((): number[] => []);
  for (const { from, to, isReturn } of edges)
    if (!isReturn && !nodes[to]?.isFirst && stageOf(to) >= stageOf(from)) callees[from]?.push(to);
  const order = callersFirst(withoutCircles(nodes, callees), stageOf);
  const place = new Map(order.map((node, i) => [node, i]));
  const onward = callees.map((all, from) => all.filter((to) => (place.get(to) ?? 0) > (place.get(from) ?? 0)));
  const callers = nodes.map(() => 0);
  for (const all of onward) for (const to of new Set(all)) callers[to] = (callers[to] ?? 0) + 1;
  const callersOf = (node: number): number => callers[node] ?? 0;
  const ranks = nodes.map(() => 0);
  // From the second column, a line runs straight back to the first. From the first, it would have to go around.
  const returning = new Set(
    edges.flatMap(({ from, to }) =>
      nodes[to]?.isFirst && !nodes[from]?.isFirst && stageOf(from) === stageOf(to) ? from : [],
    ),
  );
  const filled: number[] = [];
  const needOf = (node: number): number => (nodes[node]?.height ?? 0) + ROW_GAP;
  const fill = (rank: number, amount: number): void => {
    filled[rank] = (filled[rank] ?? 0) + amount;
  };
  const fits = (node: number, rank: number): boolean =>
    !filled[rank] || filled[rank] + needOf(node) <= tallest + ROW_GAP;
  const put = (node: number, rank: number): void => {
    ranks[node] = rank;
    fill(rank, needOf(node));
    for (const next of onward[node] ?? []) ranks[next] = Math.max(ranks[next] ?? 0, rank + 1);
  };
  const moveTowards = (node: number, wanted: number): void => {
    const from = ranks[node] ?? 0;
    let rank = wanted;
    // A node without lines stays out of a column of mere junctions, which it would widen.
    const least = callersOf(node) === 0 && onward[node]?.length === 0 ? MOST_OF_JUNCTIONS : 0;
    while (rank > from && (!fits(node, rank) || (filled[rank] ?? 0) < least)) rank--;
    fill(from, -needOf(node));
    put(node, rank);
  };
  const isLeaf = (node: number): boolean => onward[node]?.length === 0 && !nodes[node]?.isFirst;
  for (const stage of [...new Set(order.map(stageOf))].sort((one, other) => one - other)) {
    const first = filled.length;
    const [inner, leaves] = [order.filter((one) => !isLeaf(one)), [...nodes.keys()].filter(isLeaf)].map((all) =>
      all.filter((node) => stageOf(node) === stage),
    ) as [number[], number[]];
    const settle = (node: number): void => {
      let rank = Math.max(first + Number(returning.has(node)), ranks[node] ?? 0);
      while (!nodes[node]?.isFirst && !fits(node, rank)) rank++;
      put(node, rank);
    };
    // Those that have to stand first take their room before the others.
    inner.toSorted((one, other) => Number(!nodes[one]?.isFirst) - Number(!nodes[other]?.isFirst)).forEach(settle);
    // What nobody calls moves up to its callees, and takes along the leaves that only it calls.
    for (const node of inner.filter((one) => callersOf(one) === 0 && !nodes[one]?.isFirst)) {
      const held = (onward[node] ?? []).filter(
        (next) => stageOf(next) === stage && (!isLeaf(next) || callersOf(next) > 1),
      );
      if (held.length > 0) moveTowards(node, Math.min(...held.map((next) => ranks[next] ?? 0)) - 1);
    }
    // Leaves come last, because they can move on without taking others along. Those with the most lines stay nearest.
    leaves.sort((one, other) => callersOf(other) - callersOf(one)).forEach(settle);
    const onlyCallsLater = (node: number): boolean =>
      callersOf(node) === 0 && !nodes[node]?.isFirst && (onward[node] ?? []).every((next) => stageOf(next) > stage);
    for (const node of [...leaves.filter((one) => nodes[one]?.isLast), ...inner.filter(onlyCallsLater)])
      moveTowards(node, filled.length - 1);
  }
  const used = [...new Set(ranks)].sort((one, other) => one - other);
  return ranks.map((rank) => used.indexOf(rank));
}

/** Enters each circle from the front of the app and at the node with the most callers, which so stands above its helpers. */
function withoutCircles(nodes: readonly LayerNode[], callees: readonly (readonly number[])[]): number[][] {
  const callers = nodes.map(() => 0);
  for (const to of callees.flat()) callers[to] = (callers[to] ?? 0) + 1;
  const kept = callees.map((all) => [...all]);
  const seen = new Set<number>();
  const path = new Set<number>();
  const visit = (node: number): void => {
    if (seen.has(node)) return;
    seen.add(node);
    path.add(node);
    kept[node] = (kept[node] ?? []).filter((next) => !path.has(next));
    for (const next of kept[node].toSorted((a, b) => (callers[b] ?? 0) - (callers[a] ?? 0))) visit(next);
    path.delete(node);
  };
  const frontOf = (node: number): number =>
    (nodes[node]?.stage ?? 0) * 3 + (nodes[node]?.isFirst ? 0 : callers[node] ? 2 : 1);
  for (const node of [...nodes.keys()].sort((a, b) => frontOf(a) - frontOf(b))) visit(node);
  return kept;
}

function callersFirst(callees: readonly (readonly number[])[], stageOf: (node: number) => number): number[] {
  const called = new Set(callees.flat());
  const seen = new Set<number>();
  const finished: number[] = [];
  const visit = (node: number): void => {
    if (seen.has(node)) return;
    seen.add(node);
    for (const next of callees[node] ?? []) visit(next);
    finished.push(node);
  };
  const starts = [...callees.keys()].sort((a, b) => stageOf(a) - stageOf(b) || +called.has(a) - +called.has(b));
  for (const node of starts) visit(node);
  return finished.reverse();
}
