/** A container that has just crashed still counts as ready in the API, until its kubelet has noticed and reported it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { outageOf } from './components.ts';

const CRASHES = ['container-crash', 'container-oom'];
const MOST_MARKS = 10;

/** Returns a test for such pods. The runtime is asked only about those that one of the latest faults has hit. */
export function unreportedCrashes({ state, questions }: Sheet): (pod: Pod) => boolean {
  const targets = state.marks
    .slice(-MOST_MARKS)
    .flatMap(({ fact }) =>
      fact.say === 'fault-begun' && CRASHES.includes(fact.fault.kind) ? `${fact.fault.target}/` : [],
    );
  return ({ metadata, spec }) => {
    const pod = `${metadata.namespace}/${metadata.name}`;
    if (!targets.some((target) => target.startsWith(`${pod}/`))) return false;
    const containers = questions.ask({ ask: 'podDetails', pod, node: spec.nodeName })?.containers ?? {};
    return Object.values(containers).some((one) => one?.lastExit?.isCurrent && one.lastExit.exitCode !== 0);
  };
}

/** While the API server is down, only the kubelet knows of the latest restarts. */
export function restartsOf(state: ClusterState, pod: Pod): number {
  const { restarts } = podState(pod);
  if (outageOf(state, 'apiserver') === undefined) return restarts;
  const kubelet = viewOf(state.component(`kubelet@${pod.spec.nodeName}`), 'kubelet');
  const { containers = [] } =
    kubelet?.pods.find(({ key }) => key === `${pod.metadata.namespace}/${pod.metadata.name}`) ?? {};
  const own = pod.spec.containers.map(({ name }) =>
    Math.max(0, ...containers.filter((one) => one.name === name).map(({ attempt }) => attempt)),
  );
  return Math.max(
    restarts,
    own.reduce((sum, count) => sum + count, 0),
  );
}
