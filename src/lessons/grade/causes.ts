/** Why a student's Service does not answer, or their pods do not run. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Service } from '../../model/api/generated/types.ts';
import { whyContainerFails } from '../../model/pods/why-pod-waits.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { appsOf, endpointsOf, objectsOf, podsOf } from '../../runs/steps/counting.ts';
import { pairsAt } from '../../runs/steps/fields.ts';
import { testRequestsOf } from '../../runs/steps/probes.ts';
import type { Cause } from '../format/calls.ts';
import { isCountedBy } from '../review/subjects.ts';

/** For a condition that does not hold. `start` is the cluster at the beginning of the stop. */
export function causeOf(cluster: SimulatedCluster, start: SimulatedCluster, condition: Condition): Cause | undefined {
  const { pods, are, count, endpoints, namespace = 'default' } = condition;
  if (count === 0) return undefined;
  if (pods !== undefined && are === 'ready') {
    const cause = ofPods(cluster, pods, namespace);
    // An app that has only just been prepared has no pods yet.
    const isGiven = appsOf(start).some((app) => isCountedBy(condition, app));
    return cause && { ...cause, isOfExercise: isGiven || podsOf(start, pods, { namespace }).length > 0 };
  }
  const to = condition.reaches ?? condition.connects ?? (endpoints && `Service/${namespace}/${endpoints}`);
  const [, space = '', name] = /^Service\/([^/]+)\/([^/:]+)/.exec(to ?? '') ?? [];
  if (to === undefined || name === undefined) return undefined;
  const [service, given] = [cluster, start].map(
    (one) => objectsOf(one, `Service/${name}`, { namespace: space })[0] as Service | undefined,
  );
  const cause =
    service && (ofEndpoints(cluster, service) ?? (endpoints ? undefined : ofRequests(cluster, service, to, condition)));
  return cause && { ...cause, isOfExercise: given !== undefined };
}

function ofPods(cluster: SimulatedCluster, which: string, namespace?: string): Cause | undefined {
  return podsOf(cluster, which, { namespace, are: 'unready' }).flatMap(({ metadata: { name }, status }): Cause[] => {
    const unplaced = status?.conditions?.find(({ reason }) => reason === 'Unschedulable');
    if (unplaced) return [{ why: 'unplaced', name, detail: unplaced.message?.split(' preemption:')[0] ?? '' }];
    return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].flatMap(
      (container): Cause[] => {
        const wait = whyContainerFails(container);
        if (wait?.because === 'image')
          return [{ why: wait.isInvalid ? 'imageName' : 'image', name, detail: wait.image }];
        const message = container.state?.waiting?.message;
        return message ? [{ why: 'waiting', name, detail: message }] : [];
      },
    );
  })[0];
}

function ofEndpoints(cluster: SimulatedCluster, service: Service): Cause | undefined {
  const { name, namespace } = service.metadata;
  const detail = pairsAt(service, 'spec.selector').join();
  if (detail === '' || endpointsOf(cluster, name, { namespace }).length > 0) return undefined;
  if (podsOf(cluster, detail, { namespace }).length === 0) return { why: 'selector', name, detail };
  return ofPods(cluster, detail, namespace) ?? { why: 'unready', name, detail };
}

function ofRequests(cluster: SimulatedCluster, service: Service, to: string, condition: Condition): Cause | undefined {
  const { name, namespace } = service.metadata;
  const { type = 'ClusterIP' } = service.spec;
  if (type === 'ClusterIP' && (condition.from ?? 'outside') === 'outside') return { why: 'inside', name, detail: type };
  const failure = testRequestsOf(cluster, to, condition)?.find((one) => one.failure)?.failure;
  if (failure?.because === 'policy') return { why: 'policy', name, detail: failure.policies.join(', ') };
  const isAtPod =
    failure?.because === 'nobody-listens' && endpointsOf(cluster, name, { namespace }).includes(failure.address);
  return isAtPod ? { why: 'port', name, detail: String(failure.port) } : undefined;
}
