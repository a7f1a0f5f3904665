/**
 * The restart rule `RestartAllContainers`: one sync kills and removes all containers, and the next starts the pod from
 * its beginning in the same sandbox. Source: pkg/kubelet/container/helpers.go (ShouldAllContainersRestart)
 */
import type { Container, Pod, PodCondition, PodStatus } from '../../../model/api/generated/types.ts';
import { conditionOf } from './conditions.ts';
import { containersOf, initContainersOf } from './resources.ts';
import type { PodWorker } from './state.ts';

const TYPE = 'AllContainersRestarting';
const ACTION = 'RestartAllContainers';

/** What the status of a removed container says. */
export const REMOVED = {
  message: 'The container is removed because RestartAllContainers in place',
  reason: 'RestartingAllContainers',
} as const;

const hasRule = ({ restartPolicyRules }: Container): boolean =>
  restartPolicyRules?.some(({ action }) => action === ACTION) === true;

export const canRestartAll = (pod: Pod): boolean =>
  containersOf(pod).some(hasRule) || initContainersOf(pod).some(hasRule);

export const isRestartingAll = ({ conditions = [] }: PodStatus): boolean =>
  conditionOf(conditions, TYPE)?.status === 'True';

/** Only the first rule that matches an exit code counts. */
export function restartsAll({ restartPolicyRules }: Container, exitCode: number): boolean {
  const rule = restartPolicyRules?.find(
    ({ exitCodes }) => (exitCodes?.values ?? []).includes(exitCode) === (exitCodes?.operator === 'In'),
  );
  return rule?.action === ACTION;
}

/** It is true from the exit until all containers have been removed. Source: pkg/kubelet/status/generate.go */
export function restartCondition({ pod, runs, status }: PodWorker, phase: PodStatus['phase']): PodCondition {
  if (phase === 'Succeeded') return { type: TYPE, status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { type: TYPE, status: 'False', reason: 'PodFailed' };
  const isDue = [...initContainersOf(pod), ...containersOf(pod)].some((container) => {
    const run = runs[container.name];
    return run && (isRestartingAll(status) || (run.state === 'EXITED' && restartsAll(container, run.exitCode)));
  });
  const message = 'container exited with restart policy rule';
  return isDue
    ? { type: TYPE, status: 'True', reason: 'RestartAllContainersStarted', message }
    : { type: TYPE, status: 'False' };
}
