import { view as viewCloud } from '../components/cloud/view.ts';
import type { FollowedRequest, SimulatedCluster, UsersView } from '../index.ts';
import { cloudOf } from '../packets/cloud-network.ts';
import { ruleSentence } from '../sentences.ts';

/** Between two requests, so that the order does not matter. */
const EVERY_MS = 200;
const PATIENCE_MS = 3_000;

/** Users ask, until nothing of theirs is on its way: what came of it, in one line for each end and pod. */
export function askAndTell(cluster: SimulatedCluster, to: string, options: Readonly<Record<string, string>>): string {
  const { from, times = '1', via, host, keepAlive } = options;
  cluster.ask({
    to,
    times: Number(times),
    perSecond: 1000 / EVERY_MS,
    patienceMs: PATIENCE_MS,
    ...(from && { from }),
    ...(via && { via }),
    ...(host && { host }),
    ...(keepAlive && { keepAlive: true }),
  });
  const since = cluster.now;
  const view = (): UsersView => cluster.users(since)[0] as UsersView;
  while (view().isAsking || view().inFlight.length > 0) cluster.advance(EVERY_MS);
  const told = new Map<string, number>();
  for (const { id } of view().ended) {
    const line = endOf(cluster.follow(id) as FollowedRequest);
    told.set(line, (told.get(line) ?? 0) + 1);
  }
  return [...told]
    .map(([line, count]) => `${count} ${line}`)
    .sort()
    .join('\n');
}

function endOf({ end, status, stops, failure, endsAt = 0, sentAt }: FollowedRequest): string {
  const last = stops.findLast(({ isBack }) => !isBack);
  if (end === 'answered') return `answered (${status}) by ${last?.place}, which saw ${last?.came.source}`;
  const { because, ...more } = failure ?? { because: 'nothing' };
  const when = endsAt - sentAt >= PATIENCE_MS ? 'after a long wait' : 'at once';
  return `${end} ${when}: ${because} ${JSON.stringify(more)}`;
}

/** The way of the newest request, with what the rules on it mean. */
export function tellWay(cluster: SimulatedCluster): string {
  const { stops = [] } = cluster.follow() ?? {};
  return stops
    .flatMap(({ place, isBack, came, goes, matches }) => {
      const [before, after] = [came, goes].map(({ source, destination, port }) => `${source} > ${destination}:${port}`);
      const rules = matches.map(
        ({ rule, missed }) => `      ${rule.chain}: ${ruleSentence(rule.fact)}${missed ? ' (no)' : ''}`,
      );
      return [`${isBack ? '<-' : '->'} ${place}  ${before}${after === before ? '' : `  becomes  ${after}`}`, ...rules];
    })
    .join('\n');
}

/** The load balancers and routes of the cloud, and its machines that do not run. */
export function tellCloud({ kernel }: SimulatedCluster): string {
  const cloud = cloudOf(kernel);
  if (cloud === undefined) return 'there is no cloud';
  const { instances, balancers, routes } = viewCloud(cloud);
  return [
    ...instances.filter(({ state }) => state !== 'running').map(({ name, state }) => `machine ${name} ${state}`),
    ...balancers.map(({ service, address, ports, phase, backends }) => {
      const nodes = backends.map(({ machine, health }) => `${machine} ${health}`).join(', ');
      return `load balancer ${service} ${address}:${ports.map(({ port }) => port)} ${phase}: ${nodes}`;
    }),
    `routes ${routes.map(({ name, machine }) => `${name} ${machine}`).join(', ')}`,
  ].join('\n');
}
