import type { FollowedRequest, SimulatedCluster } from '../index.ts';

/** What the model's own packets do, in the words of real listeners. */
export function whoAnswers(cluster: SimulatedCluster, from: string, to: string, times: number): Record<string, number> {
  const heard: Record<string, number> = {};
  const isPod = cluster.get('Pod', 'default', from) !== undefined;
  // As the client of the real ones: no patience, one after the other.
  cluster.ask({
    from: isPod ? `Pod/default/${from}` : from,
    to: `http://${to}`,
    times,
    perSecond: 20,
    patienceMs: 700,
  });
  // A look shows some of the newest: one a second misses none.
  for (let left = times + 20; left > 0; left -= 20) {
    const since = cluster.now;
    cluster.advance(1_000);
    for (const { id } of cluster.users(since)[0]?.ended ?? []) {
      const { end, stops } = cluster.follow(id) as FollowedRequest;
      const last = stops.findLast(({ isBack }) => !isBack);
      const answer = `${last?.place.split('/')[2]} saw ${last?.came.source}`;
      const what = end === 'answered' ? answer : end === 'lost' ? 'silence' : 'refused';
      heard[what] = (heard[what] ?? 0) + 1;
    }
  }
  return heard;
}
