/** What the scheduler has made of a pod, in a few words. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { becauseOf } from '../../../model/machines/node-refusals.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podSurroundingsIn, whyPodWaits } from '../../../model/pods/why-pod-waits.ts';
import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import { BAD, BRAND, SOFT } from '../../kit/colours.ts';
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
  // Several pods have different verdicts, and those of one would seem to be about the pod that was just placed.
  if (selected === undefined && placed.length > 1) return undefined;
  return state.object<Pod>(selected ?? placed[0] ?? state.unboundPods()[0] ?? '');
}

/** What the scheduler has made of one column. A score is only ranked, because its number would read as a percentage. */
export function verdictOn(pod: Pod, decision: SchedulingDecision, { node, nodes }: Column): Note | undefined {
  const judged = decision.nodes.filter((one) => nodes.includes(one.node));
  if (judged[0] === undefined) return undefined;
  const fitting = decision.nodes.filter(({ filter }) => filter.ok);
  const best = fitting.find((one) => one.node === decision.node)?.total;
  const equals = fitting.filter(({ total }) => total === best).length;
  if (nodes.includes(decision.node ?? '')) {
    const why = fitting.length === 1 ? 'only' : equals > 1 ? 'drawn' : 'best';
    return { words: TEXT.verdicts[why], short: TEXT.verdicts.gets(shortPodName(keyIn(pod))), colour: BRAND };
  }
  if (node === undefined)
    return { words: TEXT.verdicts.fitsOn(judged.filter(({ filter }) => filter.ok).length), colour: SOFT };
  const refusal = refusalOf(judged[0]);
  if (refusal !== undefined) return { words: refusal, short: TEXT.verdicts.refused, colour: BAD };
  if (decision.node === undefined) return { words: TEXT.verdicts.fits, colour: SOFT };
  return {
    words: TEXT.verdicts[judged[0].total === best ? 'equal' : 'lower'],
    short: TEXT.verdicts.fits,
    colour: SOFT,
  };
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
