/** In the second half the reader does each part's job before the part does it. */

import { shortHost } from '../../../model/machines/short-host.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import type { Step } from './steps.ts';
import { TEXT } from './text.ts';
import type { TourPosition } from './tour.ts';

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

const workersOf = (state: ClusterState): string[] =>
  state.machineNames().filter((name) => state.machine(name)?.role === 'worker');

const podsOf = (state: ClusterState, replyOn: (node: string) => string | undefined): Option[] =>
  workersOf(state).flatMap((node) =>
    state.podsOnNode(node).flatMap((id) => (isSystemKey(id) ? [] : { id, reply: replyOn(node) })),
  );

/** Undefined where nothing is asked, and where other plugs have left no right answer. */
export function turnAt(place: TourPosition, state: ClusterState): Turn | undefined {
  const turn = anyTurnAt(place, state);
  return turn?.options.some(({ reply }) => reply === undefined) ? turn : undefined;
}

function anyTurnAt({ step, trail }: TourPosition, state: ClusterState): Turn | undefined {
  const { turns } = TEXT;
  const nodes = workersOf(state);
  const isOff = (node: string): boolean => state.machine(node)?.powered === false;
  switch (step) {
    case 'routed':
    case 'started':
      return { ...turns[step], options: buttons(turns[step].answers) };
    case 'missed':
      return { ...turns.missed, options: podsOf(state, (node) => (isOff(node) ? undefined : turns.missed.works)) };
    case 'created': {
      const options = nodes.map((node) => ({ id: `node/${node}`, reply: isOff(node) ? turns.created.off : undefined }));
      return { ...turns.created, options };
    }
    case 'placed': {
      const chosen = trail.find(({ what }) => what === 'placed')?.nodes ?? [];
      const other = turns.placed.other(shortHost(chosen[0] ?? ''));
      const options = [
        { id: 'controller-manager', reply: turns.placed.controller },
        { id: 'scheduler', reply: turns.placed.scheduler },
        ...nodes.map((node) => ({ id: `kubelet@${node}`, reply: chosen.includes(node) ? undefined : other })),
      ];
      return { ...turns.placed, options };
    }
    default:
      return undefined;
  }
}

/** At the start a pod says what it is when it is clicked, and at the end each part says what it does. */
export function partsToAsk(step: Step, state: ClusterState): Option[] {
  if (step === 'start') return podsOf(state, () => TEXT.aboutPod);
  if (step !== 'whole') return [];
  const { kubelet, 'kube-proxy': proxy, ...ofControlPlane } = TEXT.jobs;
  const agents = Object.entries({ kubelet, 'kube-proxy': proxy });
  return [
    ...Object.entries(ofControlPlane).map(([id, reply]) => ({ id, reply })),
    ...workersOf(state).flatMap((node) => agents.map(([agent, reply]) => ({ id: `${agent}@${node}`, reply }))),
  ];
}
