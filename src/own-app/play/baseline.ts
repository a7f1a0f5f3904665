/** Which requests fail before any failure. They are left out of every run, and reported. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { callId } from '../../model/apps/calls.ts';
import type { DrillCall, Overloaded, Survey } from '../../model/drill/survey.ts';
import { causeOfFailure } from '../../model/traffic/failure-cause.ts';
import { Copy } from './copy.ts';
import { strainedAmong } from './overload.ts';
import { newestBreaks, startUsers, type Traffic } from './traffic.ts';
import { workloadsOfService } from './workloads.ts';

/** Longer than users wait for an answer. */
const CHECK_SECONDS = 7;

/** Where requests pile up, it takes longer until they time out or probes have failed often enough. */
const STRAINED_CHECK_SECONDS = 90;

/** Sends requests in a copy, and leaves out each call and entrance that fails, until none does. */
export function withoutFailing(
  cluster: SimulatedCluster,
  workloads: readonly string[],
  wanted: Traffic,
): Traffic & Pick<Survey, 'failing' | 'denied' | 'overloaded'> {
  let traffic = wanted;
  const failing: string[] = [];
  const denied: string[] = [];
  const overloaded = new Map<string, Overloaded>();
  for (;;) {
    const copy = new Copy(cluster);
    const users = startUsers(copy, { ...traffic, denied });
    const broken = new Map<string, string | undefined>();
    const strained = new Map<string, Overloaded>();
    const length = (): number => (strained.size > 0 ? STRAINED_CHECK_SECONDS : CHECK_SECONDS);
    for (let second = 0; second < length() && broken.size === 0; second++) {
      copy.advance(1000);
      for (const one of strainedAmong(copy.cluster, workloads)) strained.set(one.workload, one);
      for (const { from = '', service, request } of newestBreaks(copy.cluster, users)) {
        broken.set(callId(from, service), causeOfFailure(request.failure));
        for (const one of workloadsOfService(cluster, service).flatMap((key) => strained.get(key) ?? []))
          overloaded.set(one.workload, one);
      }
    }
    if (broken.size === 0) {
      // No run adds a policy for an entrance that fails in spite of it.
      const admitted = denied.filter((service) => !failing.includes(service));
      return { ...traffic, failing, denied: admitted, overloaded: [...overloaded.values()] };
    }
    const isBroken = ({ from, to, off }: DrillCall): boolean => off === undefined && broken.has(callId(from, to));
    if (traffic.calls.some(isBroken)) {
      traffic = {
        ...traffic,
        calls: traffic.calls.map((call) =>
          isBroken(call) ? { ...call, off: 'failing', failure: broken.get(callId(call.from, call.to)) } : call,
        ),
      };
      continue;
    }
    const refused = newestBreaks(copy.cluster, users).flatMap(({ from, service, request }) =>
      from === undefined && causeOfFailure(request.failure) === 'policy' && !denied.includes(service) ? service : [],
    );
    denied.push(...refused);
    if (refused.length > 0) continue;
    const bad = [...users]
      .filter(([users]) => copy.cluster.follow({ users, isBad: true }))
      .map(([, service]) => service);
    failing.push(...bad);
    traffic = {
      ...traffic,
      entrances: traffic.entrances.map((one) => (bad.includes(one.service) ? { ...one, isUsed: false } : one)),
    };
  }
}
