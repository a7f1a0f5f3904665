/** What the scheduler has made of a pod, in a few words. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { becauseOf } from '../../../model/machines/node-refusals.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podSurroundingsIn, whyPodWaits } from '../../../model/pods/why-pod-waits.ts';
import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SHARED, TEXT } from '../text.ts';
import type { Column } from './columns.ts';
import type { Note } from './notes.ts';

export const decisionFor = (
  sheet: Sheet,
  { metadata: { namespace = '', name } }: Pod,
): SchedulingDecision | undefined =>
  sheet.questions.ask({ ask: 'schedulingDecision', namespace, pod: name }) ?? undefined;

/** The pod that the scheduler is placing in this step, or else one that waits for a node. */
export function judgedPod({ state, focus: { step, selection } }: Sheet): Pod | undefined {
  const isScheduling = step?.actors.some((address) => componentOf(address) === 'scheduler');
  const placed = (isScheduling && step?.objects.filter((key) => key.startsWith('Pod/'))) || [];
  const selected = state.unboundPods().find((key) => selection?.type === 'object' && selection.key === key);
  // Several pods have different verdicts.
  return state.object<Pod>(selected ?? (placed.length === 1 ? placed : state.unboundPods())[0] ?? '');
}

export type Verdict = Pick<Note, 'words' | 'short'>;

export function verdictOn(pod: Pod, decision: SchedulingDecision, { node, nodes }: Column): Verdict | undefined {
  const judged = decision.nodes.filter((one) => nodes.includes(one.node));
  if (judged[0] === undefined) return undefined;
  const name = shortPodName(keyIn(pod));
  if (nodes.includes(decision.node ?? ''))
    return { words: TEXT.verdicts.chosenFor(name), short: TEXT.verdicts.gets(name) };
  if (node === undefined) return { words: TEXT.verdicts.fitsOn(judged.filter(({ filter }) => filter.ok).length) };
  const refusal = refusalOf(judged[0]);
  return refusal === undefined ? { words: TEXT.verdicts.fits } : { words: refusal, short: TEXT.verdicts.refused };
}

function refusalOf({ filter }: NodeDecision): string | undefined {
  if (filter.ok) return undefined;
  const because = becauseOf(filter.reasons.join(', '));
  return because === undefined ? filter.reasons[0] : TEXT.refusals[because];
}

/** Why a pod has no node. */
export function whyWaiting({ state }: Sheet, pod: Pod): string {
  const wait = whyPodWaits(pod, podSurroundingsIn(state));
  switch (wait?.because) {
    case 'no-scheduler':
      return TEXT.verdicts.noScheduler;
    case 'gated':
      return 'SchedulingGated';
    case 'resource-claim-missing':
      return `ResourceClaim ${wait.claim}`;
    case 'claim-missing':
    case 'claim-unbound':
      return TEXT.refusals.volume;
    case 'unschedulable': {
      const { because = 'other', other = 'Unschedulable' } = wait.refusals[0] ?? {};
      return because === 'other' ? other : TEXT.refusals[because];
    }
    default:
      return SHARED.pod.noNode;
  }
}
