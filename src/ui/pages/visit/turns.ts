/** Three times, the reader does a part's job before the part does it. */

import { isSystemKey } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { workersOf } from './outage.ts';
import type { Step } from './steps.ts';
import { TEXT } from './text.ts';

export interface Option {
  /** The id of a box in the picture, unless it has a caption. */
  readonly id: string;
  readonly caption?: string;
  /** What is said instead of going on. A right option has none. */
  readonly reply?: string;
}

export interface Turn {
  readonly title: string;
  readonly ask: string;
  readonly hint: string;
  readonly options: readonly Option[];
}

type Answers = Readonly<Record<string, { readonly caption: string; readonly reply?: string }>>;

const buttons = (answers: Answers): Option[] => Object.entries(answers).map(([id, answer]) => ({ id, ...answer }));

const podsOf = (state: ClusterState, replyOn: (node: string) => string | undefined): Option[] =>
  workersOf(state).flatMap((node) =>
    state.podsOnNode(node).flatMap((id) => (isSystemKey(id) ? [] : { id, reply: replyOn(node) })),
  );

export function turnAt(step: Step, state: ClusterState): Turn | undefined {
  const { turns } = TEXT;
  const nodes = workersOf(state);
  const isOff = (node: string): boolean => state.machine(node)?.powered === false;
  switch (step) {
    case 'wanted':
      return { ...turns[step], options: buttons(turns[step].answers) };
    case 'missed':
      return { ...turns.missed, options: podsOf(state, (node) => (isOff(node) ? undefined : turns.missed.works)) };
    case 'created': {
      const options = nodes.map((node) => ({ id: `node/${node}`, reply: isOff(node) ? turns.created.off : undefined }));
      return { ...turns.created, options };
    }
    default:
      return undefined;
  }
}

/** At the start a pod says what it is when it is clicked, and at the end each part says what it does. */
export function partsToAsk(step: Step, state: ClusterState): Option[] {
  if (step === 'start') return podsOf(state, () => TEXT.aboutPod);
  if (step !== 'whole') return [];
  const { kubelet, containerd, 'kube-proxy': proxy, ...ofControlPlane } = TEXT.jobs;
  const agents = Object.entries({ kubelet, containerd, 'kube-proxy': proxy });
  return [
    ...Object.entries(ofControlPlane).map(([id, reply]) => ({ id, reply })),
    ...workersOf(state).flatMap((node) => agents.map(([agent, reply]) => ({ id: `${agent}@${node}`, reply }))),
  ];
}
