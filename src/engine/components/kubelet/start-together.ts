/** In a busy cluster, one call to the runtime starts a pod's first sandbox with its containers (docs/decisions/0007). */

import type { Container } from '../../../model/api/generated/types.ts';
import type { ContainerConfig, StartedContainer } from '../../os/cri/messages.ts';
import { pullPolicy, reportPresent } from './image-pulls.ts';
import { type Kubelet, podEvent, update } from './kubelet.ts';
import { containerOf } from './resources.ts';
import { firstConfig } from './self-contained.ts';
import { createdRun, rootProblem } from './start-container.ts';
import type { PodWorker, Run, Sandbox } from './state.ts';
import { NO_PLAN } from './work.ts';

/** The containers of the plan, up to the first that needs calls of its own. Undefined if the pod starts in the usual way. */
export function containersForSandbox(k: Kubelet, worker: PodWorker): ContainerConfig[] | undefined {
  if (worker.sandbox !== null || !k.env.backlog?.isBusy) return undefined;
  const configs: ContainerConfig[] = [];
  for (const name of (worker.plan ?? NO_PLAN).start) {
    const container = containerOf(worker.pod, name);
    if (container === undefined || needsOwnCalls(worker, container)) break;
    const config = firstConfig(k, worker, container);
    if (typeof config === 'string') break;
    configs.push(config);
  }
  return configs;
}

const needsOwnCalls = (worker: PodWorker, container: Container): boolean =>
  pullPolicy(container) === 'Always' ||
  container.lifecycle?.postStart !== undefined ||
  worker.runs[container.name] !== undefined ||
  worker.reasons[container.name] !== undefined ||
  // The image's user and the pod's address are not known yet.
  rootProblem(worker, container) !== undefined ||
  (!worker.pod.spec.hostNetwork &&
    container.env?.some(({ valueFrom }) => valueFrom?.fieldRef?.fieldPath.startsWith('status.podIP')) === true);

/** Takes in the sandbox and the containers that were started with it. The others stay in the plan. */
export function withStarted(
  k: Kubelet,
  worker: PodWorker,
  sandbox: Sandbox,
  started: readonly StartedContainer[],
): PodWorker {
  const { task, plan: before } = worker;
  const { attempt, start, failed, backOffUntil, running } = before ?? NO_PLAN;
  const pod = (task?.at === 'sandbox' && task.pod) || worker.pod;
  const runs: Record<string, Run> = Object.assign({}, worker.runs);
  started.forEach(({ containerId, image, startedAt, runsAs }, i) => {
    const container = containerOf(pod, start[i] as string) as Container;
    const { name } = container;
    reportPresent(k, pod, container);
    podEvent(k, pod, 'Normal', 'Created', 'Container created', name);
    podEvent(k, pod, 'Normal', 'Started', 'Container started', name);
    const run = createdRun(k, worker, sandbox.id, container, containerId, image);
    run.state = 'RUNNING';
    run.startedAt = startedAt;
    if (runsAs) run.runsAs = runsAs;
    runs[name] = run;
  });
  const rest = start.slice(started.length);
  const plan = { createSandbox: false, attempt, start: rest, failed, backOffUntil, started: true, running };
  return update(k, worker, { sandbox, runs, plan });
}
