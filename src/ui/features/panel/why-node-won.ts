import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import { listed } from '../../../words/lists.ts';
import { TEXT } from './text.ts';

const MOST_NAMED = 3;

/** Why the scheduler chose its node, in a sentence; undefined if it chose none, or has not kept its table. */
export function whyNodeWon({ node, nodes }: SchedulingDecision): string | undefined {
  const passed = nodes.filter(({ filter }) => filter.ok);
  const winner = passed.find((one) => one.node === node);
  if (winner === undefined) return undefined;
  const others = passed.filter((one) => one !== winner).sort((a, b) => (b.total ?? 0) - (a.total ?? 0));
  const [second] = others;
  if (second === undefined) return TEXT.won.alone(winner.node);
  if (winner.total === undefined) return undefined;
  const tied = others.filter(({ total }) => total === winner.total).map((one) => one.node);
  if (tied.length > 0) {
    const named = tied.length > MOST_NAMED ? undefined : listed(tied);
    return TEXT.won.tie({ node: winner.node, total: winner.total, others: named, count: tied.length });
  }
  const plugin = largestLeadOf(winner, second);
  return TEXT.won.best({
    node: winner.node,
    total: winner.total,
    second: second.node,
    less: second.total ?? 0,
    plugin,
  });
}

function largestLeadOf({ scores = {} }: NodeDecision, other: NodeDecision): string {
  const leadIn = (plugin: string): number => (scores[plugin]?.weighted ?? 0) - (other.scores?.[plugin]?.weighted ?? 0);
  return Object.keys(scores).sort((a, b) => leadIn(b) - leadIn(a))[0] ?? '';
}
