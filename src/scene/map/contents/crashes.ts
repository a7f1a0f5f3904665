/** A container that has just crashed still counts as ready in the API, until its kubelet has noticed and reported it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { BAD } from '../../kit/colours.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { TEXT } from '../text.ts';
import type { Note } from './notes.ts';
import type { Row } from './rows.ts';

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

/** It follows the row's count of ready pods, which still includes them. */
export function crashNotes(sheet: Sheet, { pods }: Row): Note[] {
  const count = pods.filter(unreportedCrashes(sheet)).filter((pod) => podState(pod).look === 'running').length;
  return count > 0 ? [{ words: TEXT.row.crashed(count), colour: BAD, isDetail: true, podState: TEXT.pod.crashed }] : [];
}
