/** The containers whose use is charted. */
import type { Container, Pod } from '../../../../model/api/generated/types.ts';
import type { UseStep } from '../../../../model/pictures/resources.ts';
import { parseAmount, type Resource } from '../../../kit/sheet/amounts.ts';
import { takesRoom } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { fittest, podSubject } from '../../../kit/sheet/subjects.ts';
import { TEXT } from './text.ts';

export interface Charted {
  readonly resource: Resource;
  readonly pod: Pod;
  readonly container: Container;
  /** 0 without one. */
  readonly limit: number;
  readonly steps: readonly UseStep[];
}

const limitOf = ({ resources }: Container, resource: Resource): number =>
  parseAmount(resource, resources?.limits?.[resource]);

const wasKilled = ({ status }: Pod): boolean =>
  status?.containerStatuses?.some(({ state, lastState }) =>
    [state, lastState].some((one) => one?.terminated?.reason === 'OOMKilled'),
  ) === true;

/** A pod that is named or selected is in both charts. Otherwise each takes a pod that has a limit of its kind. */
export function chartedFor(sheet: Sheet, resource: Resource, other?: Pod): Charted | undefined {
  const fit = (pod: Pod): number =>
    Number(Boolean(pod.spec.nodeName)) *
    (takesRoom(pod) ? 1 : 0.1) *
    (1 +
      Number(pod !== other) +
      2 * Number(pod.spec.containers.some((one) => limitOf(one, resource) > 0)) +
      4 * Number(resource === 'memory' && wasKilled(pod)));
  const pod = podSubject(sheet, TEXT.lack, fit);
  const container = fittest(pod?.spec.containers ?? [], (one) => 1 + Number(limitOf(one, resource) > 0));
  if (pod === undefined || container === undefined) return undefined;
  const about = { node: pod.spec.nodeName ?? '', uid: pod.metadata.uid ?? '', container: container.name };
  const steps = sheet.ask('containerUse', about) ?? [];
  return { resource, pod, container, limit: limitOf(container, resource), steps };
}

export type Condition = 'unknown' | 'stopped' | 'killed' | 'throttled' | 'full' | 'restarted' | 'within' | 'unlimited';

export function conditionOf({ resource, steps, limit }: Charted, since: number): Condition {
  const last = steps.at(-1);
  if (last === undefined) return 'unknown';
  const kill = resource === 'memory' ? steps.findLast(({ isOutOfMemory }) => isOutOfMemory) : undefined;
  if (!last.isRunning)
    return kill && !steps.some(({ at, isRunning }) => isRunning && at > kill.at) ? 'killed' : 'stopped';
  if (resource === 'cpu' && last.cpuLimit > 0 && last.wantedMillis > last.cpuLimit) return 'throttled';
  if (kill && kill.at > since && limit <= kill.memoryLimit) return 'restarted';
  if (resource === 'memory' && limit > 0 && last.memoryBytes >= limit) return 'full';
  return limit > 0 ? 'within' : 'unlimited';
}
