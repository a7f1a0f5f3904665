/** Who has had to go, and for whom. A figure tells this of every pod that has come since it began. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { Candidate, Preemption } from '../../../../model/views/scheduler.ts';
import { byAge } from '../../../kit/apps.ts';
import { isWaiting } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf } from '../../../kit/sheet/subjects.ts';
import type { NodeRoom, Room } from './room.ts';

/** Those whose first victim has been told to stop. */
function preemptionsIn({ apps, focus, questions, state }: Sheet): (Preemption & { readonly by: Pod })[] {
  const { settled } = focus.memory ?? {};
  if (settled === undefined) return [];
  const pods = apps.all.flatMap((app) => (app.isSystem ? [] : app.pods)).filter((pod) => !settled.has(keyIn(pod)));
  return pods.flatMap((by) => {
    const { namespace = '', name } = by.metadata;
    const preemption = questions.ask({ ask: 'schedulingDecision', namespace, pod: name })?.preemption;
    const hasBegun = preemption?.victims.some(({ pod }) => {
      const victim = state.object<Pod>(`Pod/${pod}`);
      return victim?.spec.nodeName !== preemption.node || victim.metadata.deletionTimestamp !== undefined;
    });
    return preemption && hasBegun ? { ...preemption, by } : [];
  });
}

const victimsOf = (all: readonly Candidate[]): Candidate['victims'] => [
  ...new Map(all.flatMap(({ victims }) => victims).map((victim) => [victim.pod, victim])).values(),
];

/** The victims that have left this node. */
export function victimsOn(
  sheet: Sheet,
  { decision, isDragged }: Room,
  { name, own, tenants }: NodeRoom,
): Candidate['victims'] {
  const all = [...preemptionsIn(sheet), ...(own && !isDragged && decision?.preemption ? [decision.preemption] : [])];
  return victimsOf(all.filter(({ node }) => node === name)).filter((victim) =>
    tenants.every(({ pod }) => keyIn(pod) !== `Pod/${victim.pod}`),
  );
}

/** The pods for which room is being made, by node. */
export const nomineesIn = (sheet: Sheet): ReadonlyMap<string, Pod> =>
  new Map(preemptionsIn(sheet).flatMap(({ node, by }) => (isWaiting(by) ? [[node, by]] : [])));

/** It is among the newest pods of its app, of which there is one for each victim. */
export function isReplacement(sheet: Sheet, pod: Pod): boolean {
  const app = sheet.apps.ofPod(pod);
  const { length } = victimsOf(preemptionsIn(sheet)).filter((victim) => appOf(sheet, `Pod/${victim.pod}`) === app);
  return length > 0 && app !== undefined && app.pods.toSorted(byAge).slice(-length).includes(pod);
}
