/** What the view of a pod shows of its end, also for a while after the pod is gone. The kubelet decides nothing by it. */
import type { ContainerTermination, Termination } from '../../../model/protocol/node-details.ts';
import { defineTable } from '../../kernel/table.ts';
import type { Kubelet } from './kubelet.ts';
import { containerOf } from './resources.ts';
import type { KubeletState, PodWorker } from './state.ts';

/** How many more records a node keeps than it has pods. */
const SPARE_RECORDS = 8;

const newRecords = defineTable<Termination>('kubelet/terminations');

/** The termination of a pod as far as it has come. `clockLead` is how far the machine's clock is ahead of virtual time. */
export function terminationOf(state: KubeletState, worker: PodWorker, clockLead: number): Termination {
  const known = state.forDisplay?.get(worker.key);
  // A record from before the pod came is of an earlier pod of that name.
  const record = known !== undefined && known.beganAt >= worker.observedAt ? known : undefined;
  const containers =
    record?.containers ??
    Object.values(worker.runs)
      .filter(({ state }) => state === 'RUNNING')
      .map(({ name }) => ({ name, hasPreStop: containerOf(worker.pod, name)?.lifecycle?.preStop !== undefined }));
  const withExit = (container: ContainerTermination): ContainerTermination => {
    const run = worker.runs[container.name];
    if (run?.state !== 'EXITED') return container;
    return { ...container, exit: { at: run.finishedAt - clockLead, code: run.exitCode } };
  };
  return {
    ip: worker.sandbox?.ip ?? '',
    beganAt: record?.beganAt ?? worker.killedAt,
    deadline: worker.killedAt + worker.graceSeconds * 1000,
    containers: containers.map(withExit),
  };
}

/** Notes how far the termination has come, and that a container gets its signal now. */
export function recordTermination(k: Kubelet, worker: PodWorker, signalled?: string, timeoutSeconds = 0): void {
  const { state, env } = k;
  if (worker.stage === 'sync') return;
  const termination = terminationOf(state, worker, env.wallNow - env.now);
  if (termination.containers.length === 0) return;
  const killAt = env.now + timeoutSeconds * 1000;
  const containers = termination.containers.map((one) =>
    one.name === signalled ? { ...one, signal: { at: one.signal?.at ?? env.now, killAt } } : one,
  );
  state.forDisplay ??= newRecords();
  const records = state.forDisplay;
  records.delete(worker.key);
  records.set(worker.key, { ...termination, containers });
  while (records.size > state.pods.size + SPARE_RECORDS) records.delete(records.firstKey() as string);
}
