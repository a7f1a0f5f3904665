/** For tests: what the class sees of the users and of the terminal in a detour. */
import type { SimulatedCluster } from '../../../../engine/index.ts';
import { unansweredOf } from '../../../../model/traffic/tallies.ts';
import { ANY_NODE, type UsersView } from '../../../../model/views/users.ts';
import { PER_SECOND } from '../../../session/users.ts';
import type { Share } from './test-questions.ts';

/** A stop without users gets those that a detour brings. */
export function withUsers(cluster: SimulatedCluster): SimulatedCluster {
  if (cluster.isAsked) return cluster;
  cluster.ask({ to: 'Service/default/shop', via: ANY_NODE, perSecond: PER_SECOND, waits: true });
  cluster.advance(400);
  return cluster;
}

export const usersIn = (cluster: SimulatedCluster): UsersView => cluster.users().find(({ isAsking }) => isAsking)!;

/** Without the command itself, and the prompt that follows. */
export const outputOf = (cluster: SimulatedCluster, command: string): string =>
  cluster.run(command).text.split('\n').slice(1, -1).join('\n');

/** What the requests of so many seconds come to, and each share that the page shows meanwhile. */
export function watchUsers(cluster: SimulatedCluster, seconds: number): { counted: string; shown: Set<Share> } {
  // Requests that are on their way belong to the time before.
  cluster.advance(200);
  const before = usersIn(cluster).total;
  const shown = new Set<Share>();
  for (let second = 0; second < seconds; second++) {
    cluster.advance(1_000);
    const { served, total } = usersIn(cluster);
    // Nobody can know of an outage before it has cost a request.
    if (unansweredOf(total) > unansweredOf(before) || second === seconds - 1) shown.add(shareOf(served?.percent ?? 0));
  }
  const after = usersIn(cluster).total;
  const answered = after.answered - before.answered;
  const percent = (100 * answered) / (answered + unansweredOf(after) - unansweredOf(before));
  const isClear = percent === 0 || percent === 100 || (percent > 15 && percent < 90);
  return { counted: isClear ? shareOf(percent) : `${percent} %`, shown };
}

function shareOf(percent: number): Share {
  if (percent === 100) return 'all';
  return percent === 0 ? 'none' : 'some';
}
