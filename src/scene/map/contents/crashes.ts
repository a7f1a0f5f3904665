/** A container that has just crashed still counts as ready in the API, until its kubelet has noticed and reported it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';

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
