/** What a frame shows to be amiss by itself. The diagnosis comes a moment later, and until then all must not seem well. */

import type { Service } from '../../model/api/generated/types.ts';
import { isPeoples } from '../../model/apps/app-map.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { countEndpoints, mainUsers } from '../../model/traffic/requests.ts';
import { viewOf } from '../../model/views/components.ts';
import { summaryOf } from '../kit/summaries.ts';
import { TEXT } from './text.ts';

const COUNTED = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController'];

/** In a few words. Undefined if each of the reader's workloads has its pods, and each Service leads to one. */
export function shortfallOf(state: ClusterState): string | undefined {
  const workload = workloadShortOfPods(state);
  if (workload !== undefined) return TEXT.lacksPods(workload);
  const services = objectsOf<Service>(state, state.keysOfKind('Service')).filter(
    (one) => isPeoples(one) && one.spec.type !== 'ExternalName',
  );
  const empty = services.find((one) => countEndpoints(state, keyIn(one)).ready === 0);
  if (empty !== undefined) return TEXT.lacksEndpoints(empty.metadata.name);
  const rejected = services.find((one) => isRejectedOnSomeNode(state, one));
  return rejected && TEXT.lacksRules(rejected.metadata.name);
}

/** kube-proxy learns of an endpoint after the API server. With a local traffic policy, a node may have none on purpose. */
function isRejectedOnSomeNode(state: ClusterState, { metadata: { namespace, name }, spec }: Service): boolean {
  if (spec.internalTrafficPolicy === 'Local') return false;
  return state
    .machineNames()
    .some(
      (node) =>
        viewOf(state.component(`machine@${node}`), 'machine')?.endpoints?.[`${namespace}/${name}`]?.length === 0,
    );
}

/** The name of one of the reader's workloads that has fewer ready pods than it wants. */
function workloadShortOfPods(state: ClusterState): string | undefined {
  const workloads = COUNTED.flatMap((kind) => objectsOf(state, state.keysOfKind(kind))).filter(isPeoples);
  return workloads.find((one) => {
    const { actual = 0, desired = 0 } = summaryOf(state, one)?.counts ?? {};
    return actual < desired;
  })?.metadata.name;
}

export function areUsersFailing({ users }: ClusterState): boolean {
  const { isAsking = false, served } = mainUsers(users) ?? {};
  return isAsking && served !== undefined && served.percent < 100;
}
