/** What is wrong with a Job, or with the newest one of a CronJob. */

import type { Job, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { endOf } from '../../../model/api/workload-status.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import { kindsWhere } from '../../../model/objects/kinds.ts';
import { says } from '../../../model/says.ts';
import type { FindingFact } from '../../../words/facts.ts';
import { timeOf } from '../../api/time.ts';
import { whyPodsAreMissing } from './admission.ts';
import { type Cause, nameOf, type Observation, titleOf, withDetails } from './cause.ts';
import { runOf } from './container-run.ts';
import type { Examination } from './examination.ts';
import { causesAmong, isMade } from './workloads.ts';

const FINISHING = kindsWhere(({ pods }) => pods === 'to-completion');

export const jobsIn = (exam: Examination): KubernetesObject[] =>
  FINISHING.flatMap((kind) => exam.list(kind)).filter((one) => !isSystemKey(keyIn(one)) && !isMade(one));

/** One that works or is complete has nothing to report. */
export function observeJob(exam: Examination, workload: KubernetesObject): Observation[] {
  const at = keyIn(workload);
  const job = workload.kind === 'Job' ? (workload as Job) : exam.ownedBy<Job>(workload, 'Job').at(-1);
  const end = job && endOf(job);
  if (job === undefined || job.spec.suspend || (end && end.type !== 'Failed')) return [];
  const pods = exam.ownedBy<Pod>(job, 'Pod');
  const failed = pods.filter(({ status }) => status?.phase === 'Failed');
  const active = pods.filter(({ status }) => status?.phase === 'Pending' || status?.phase === 'Running');
  if (end) {
    const [cause = { subject: at, fact: { say: 'job-failed', app: titleOf(at) } } satisfies Cause] = causesAmong(
      exam,
      workload,
      failed,
    );
    const symptom = { of: at, fact: { say: 'job-lost', job: nameOf(at) } } as const;
    // More retries would not have helped a pod whose failure has a cause.
    const isExplained = end.reason === 'BackoffLimitExceeded' && cause.fact.say !== 'job-failed';
    const details: FindingFact[] = isExplained ? [] : [{ say: 'job-given-up', reason: end.reason ?? '' }];
    const seconds = job.spec.activeDeadlineSeconds;
    if (end.reason === 'DeadlineExceeded' && seconds !== undefined) details.push({ say: 'job-deadline', seconds });
    return [{ at, symptom, harm: 'fails', cause: withDetails(cause, ...details) }];
  }
  const symptom = { of: at, fact: { say: 'job-waits', job: nameOf(at) } } as const;
  return whyItWaits(exam, workload, job, active.length > 0 ? active : failed, active.length > 0)
    .filter(({ fact, needs }) => !says(fact, 'init-waits', 'init-stuck') || (needs && !exam.object(needs.service)))
    .map((cause) => ({ at, symptom, harm: 'waits', cause }));
}

function whyItWaits(
  exam: Examination,
  workload: KubernetesObject,
  job: Job,
  pods: readonly Pod[],
  isActive: boolean,
): Cause[] {
  const causes = causesAmong(exam, workload, pods);
  if (isActive) return causes.length > 0 ? causes : whyItCannotEnd(exam, workload, pods[0] as Pod);
  const missing = whyPodsAreMissing(exam, job, false);
  return missing ? [missing] : causes.map((cause) => withDetails(cause, { say: 'job-retries', failed: pods.length }));
}

/** A helper that watches for the end of the work has had time to notice it. */
const LINGERING_MS = 60_000;

/** One container has done its work, and a server beside it keeps the pod from completing. */
function whyItCannotEnd(exam: Examination, workload: KubernetesObject, pod: Pod): Cause[] {
  const statuses = pod.status?.containerStatuses ?? [];
  const done = statuses.find(({ state }) => state?.terminated?.exitCode === 0);
  const doneAt = timeOf(done?.state?.terminated?.finishedAt);
  if (done === undefined || doneAt === undefined || exam.kernel.now - doneAt < LINGERING_MS) return [];
  const server = statuses.find(({ name, state }) => {
    const { program } = (state?.running && runOf({ exam, pod, workload }, name, 'RUNNING')?.row) ?? {};
    return program?.kind === 'serve' || /\bwhile (true|:)|sleep inf|tail -[fF]/.test(program?.argv.join(' ') ?? '');
  });
  if (server === undefined) return [];
  const subject = keyIn(workload);
  const fact = { say: 'job-cannot-end', app: titleOf(subject), container: server.name } as const;
  return [{ subject, fact, through: [keyIn(pod)] }];
}
