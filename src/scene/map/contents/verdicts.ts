/** What the scheduler has made of a pod, in a few words. */

import { componentOf } from '../../../model/address.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { isLeader } from '../../../model/views/components.ts';
import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import { groupBy } from '../../kit/group-by.ts';
import { workersOf } from '../../kit/sheet/nodes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { SHARED, TEXT } from '../text.ts';
import type { Column } from './columns.ts';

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

export function verdictOn(decision: SchedulingDecision, { node, nodes }: Column): string | undefined {
  const judged = decision.nodes.filter((one) => nodes.includes(one.node));
  if (judged[0] === undefined) return undefined;
  if (nodes.includes(decision.node ?? '')) return TEXT.verdicts.chosen;
  if (node === undefined) return TEXT.verdicts.fitsOn(judged.filter(({ filter }) => filter.ok).length);
  return refusalOf(judged[0]) ?? TEXT.verdicts.fits;
}

const BY_PLUGIN: Readonly<Partial<Record<string, string>>> = TEXT.plugins;

function refusalOf({ filter }: NodeDecision): string | undefined {
  if (filter.ok) return undefined;
  if (filter.reasons.includes('Insufficient cpu')) return TEXT.verdicts.cpu;
  if (filter.reasons.includes('Insufficient memory')) return TEXT.verdicts.memory;
  return BY_PLUGIN[filter.plugin] ?? filter.reasons[0];
}

/** Why a pod has no node: what most workers have refused it for. */
export function whyWaiting(sheet: Sheet, pod: Pod): string {
  const scheduled = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.status !== 'False')
    return replicasOf(sheet.state, 'scheduler').some(isLeader) ? SHARED.pod.noNode : TEXT.verdicts.noScheduler;
  const workers = new Set(workersOf(sheet));
  const judged = decisionFor(sheet, pod)?.nodes.filter(({ node }) => workers.has(node)) ?? [];
  const [commonest] = [...groupBy(judged, refusalOf)].sort(([, one], [, other]) => other.length - one.length);
  return commonest?.[0] ?? scheduled.reason ?? SHARED.pod.noNode;
}
