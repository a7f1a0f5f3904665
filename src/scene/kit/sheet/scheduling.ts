import type { Pod } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import { virtualTime } from '../api-time.ts';
import type { App } from '../apps.ts';
import { workersOf } from './nodes.ts';
import { fewOf } from './pods.ts';
import type { Sheet } from './sheet.ts';

export interface Scheduling {
  readonly app: App;
  /** Absent while the app has no pod. */
  readonly pod?: Pod;
  readonly decision?: SchedulingDecision;
}

export const takesRoom = ({ status }: Pod): boolean => status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

const isStaying = (pod: Pod): boolean => takesRoom(pod) && pod.metadata.deletionTimestamp === undefined;

export const isWaiting = (pod: Pod): boolean => isStaying(pod) && !pod.spec.nodeName;

export const hasWaitingPod = ({ sample }: App): boolean => sample.some(isWaiting);

/** Pods that were created in the same second cannot be told apart by their age. */
const MOST_ASKED = 4;

/** Of the pod that the address names, or else of one that waits, or else of the one that was placed last. */
export function schedulingOf(sheet: Sheet, app: App): Scheduling {
  const staying = app.sample.filter(isStaying);
  const named = staying.find((pod) => keyIn(pod) === sheet.subject);
  const one = named ?? staying.find(({ spec }) => !spec.nodeName);
  const all = (one ? [one] : staying.slice(-MOST_ASKED)).map((pod) => {
    const { namespace = '', name } = pod.metadata;
    return { pod, decision: sheet.questions.ask({ ask: 'schedulingDecision', namespace, pod: name }) ?? undefined };
  });
  // The answer about a pod that has just appeared is still on its way.
  const timeOf = ({ pod, decision }: (typeof all)[number]): number =>
    decision?.attemptedAt ?? (pod.status?.phase === 'Pending' ? Number.MAX_SAFE_INTEGER : 0);
  return { app, ...all.sort((a, b) => timeOf(a) - timeOf(b)).at(-1) };
}

export const filterOn = ({ decision }: Scheduling, node: string): NodeDecision['filter'] | undefined =>
  decision?.nodes.find((one) => one.node === node)?.filter;

/** The workers that are drawn, with the pod's own node among them, and the number of all. */
export function nodesFor(sheet: Sheet, { pod, decision }: Scheduling, most: number): { shown: string[]; all: number } {
  const own = pod?.spec.nodeName || decision?.preemption?.node;
  const all = [...new Set([...workersOf(sheet), ...(own ? [own] : [])])].filter((name) =>
    sheet.state.object(`Node//${name}`),
  );
  return { shown: fewOf(all, most, (name) => name === own), all: all.length };
}

/** Only these workloads replace their pods when their template changes, and leave the choice of a node open. */
export const isAdjustable = ({ object }: App): boolean => object.kind === 'Deployment' || object.kind === 'StatefulSet';

/** The scheduler has told it to stop, to make room for another pod. */
export const isPreempted = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp !== undefined &&
  status?.conditions?.some(({ reason }) => reason === 'PreemptionByScheduler') === true;

/** A pod that is placed at once needs no room among those that wait, which would push the rest aside for a moment. */
export const isKeptWaiting = ({ spec, status, metadata }: Pod, now: number): boolean =>
  spec.nodeName === undefined &&
  (Boolean(status?.conditions?.length) || now - (virtualTime(metadata.creationTimestamp) ?? 0) > 2_000);
