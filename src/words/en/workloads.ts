import { blindnessOf } from '../blindness.ts';
import type { BeatText, Words } from '../language.ts';
import type { Blindness, WorkloadAppFacts, WorkloadBeatFacts, WorkloadFacts } from '../workload-facts.ts';
import { by, listed, number, several, upper } from './numbers.ts';

const FAILURES: Readonly<Record<string, string>> = {
  BackoffLimitExceeded: 'It has used up the retries that its backoffLimit allows.',
  DeadlineExceeded: 'It ran longer than its deadline allows.',
  PodFailurePolicy: 'Its failure policy says that this failure is not worth a retry.',
  FailedIndexes: 'Some of its indexes have failed for good.',
  MaxFailedIndexesExceeded: 'Too many of its indexes have failed.',
};
const failure = (reason: string): string => FAILURES[reason] ?? `The reason is ${reason}.`;

const BLIND: Readonly<Record<Blindness, string>> = {
  'no-server': 'Nothing measures the pods: metrics-server is not installed.',
  'server-down': 'metrics-server does not answer.',
  'no-request': 'Its target is a percentage of what the pods request, and a container requests nothing.',
  'no-figures': 'No ready pod has been measured yet.',
  'no-target': 'It cannot find the workload that it should scale.',
  'no-adapter': 'Its metric needs an adapter, and none runs here.',
  rival: 'Another autoscaler controls the same pods.',
  zero: 'A workload with zero replicas is left alone.',
};

export const WORKLOADS: Words<WorkloadFacts> = {
  'members-counted': ({ kind, name, ready, wanted }) => `${kind} ${name} has ${ready} of ${wanted} pods ready.`,
  'job-counted': ({ job, succeeded, failed }) =>
    `The Job controller counts the pods of ${job}: ${succeeded} succeeded, ${failed} failed.`,
  'job-ended': ({ job, isComplete, reason }) =>
    isComplete ? `Job ${job} is complete.` : `Job ${job} has failed. ${failure(reason)}`,
  'autoscaler-decided': ({ name, current, desired }) =>
    `Autoscaler ${name} wants ${several(desired, 'replica')} instead of ${number(current)}.`,
};

export const WORKLOAD_APPS: Words<WorkloadAppFacts> = {
  'job-lost': ({ job }) => `Job ${job} has failed`,
  'job-waits': ({ job }) => `Job ${job} waits`,
  'job-given-up': ({ reason }) => failure(reason),
  'job-retries': ({ failed }) =>
    `${upper(several(failed, 'pod has', 'pods have'))} failed. The pause before the next try doubles each time.`,
  'member-held': ({ pod, node }) =>
    `Only ${node} can confirm that ${pod} has stopped, and it does not report. Two pods of one name must never run, so there is no replacement until the node returns or somebody deletes the pod by force.`,
  'autoscaler-stuck': ({ app }) => `${app} is not autoscaled`,
  'autoscaler-cannot': ({ because }) => BLIND[because],
};

const resource = (name: string): string => (name === 'cpu' ? 'CPU' : upper(name));

export const WORKLOAD_BEATS: Words<WorkloadBeatFacts, BeatText> = {
  'members-wanted': ({ app, copies, isOrdered }) => ({
    title: 'The wish is kept',
    lead: `You ask for StatefulSet ${app}: ${several(copies, 'pod with a fixed name', 'pods with fixed names')}.`,
    rest: copies < 2 ? '' : isOrdered ? 'They will start one after the other.' : 'They may all start at once.',
  }),
  'members-made': ({ pods, after, isAgain, hasClaims }) => ({
    title: `${listed(pods)} ${isAgain ? 'again' : by(pods.length, 'is made', 'are made')}`,
    lead: `${after && !isAgain ? `${after} is ready, so the` : 'The'} StatefulSet controller creates ${listed(pods)}${isAgain ? ' again' : ''}.`,
    rest: isAgain
      ? `The name ${hasClaims ? 'and the storage are' : 'is'} the same as before.`
      : hasClaims
        ? `${by(pods.length, 'It', 'Each')} has its own claim for storage.`
        : '',
  }),
  'members-leave': ({ pods, isUpdate, keepsClaims }) => ({
    title: `${listed(pods)} ${by(pods.length, 'goes', 'go')}`,
    lead: `The StatefulSet controller deletes ${listed(pods)}.`,
    rest: isUpdate
      ? 'An update works from the highest number down.'
      : `The highest numbers go first.${keepsClaims ? ' Their claims stay, with the data.' : ''}`,
  }),
  'members-stranded': ({ pods }) => ({
    title: 'No replacement',
    lead: `${listed(pods, 2)} should go, but the silent node cannot confirm it.`,
    rest: 'The StatefulSet waits: one name must never run twice.',
  }),
  'members-ready': ({ app, copies }) => ({
    title: `${app} is whole`,
    lead: `StatefulSet ${app} is as you asked:`,
    rest: `${several(copies, 'pod')}, ready and up to date.`,
  }),

  'job-wanted': ({ job, completions, parallelism, isSuspended }) => ({
    title: 'The wish is kept',
    lead: `You ask for Job ${job}: ${completions === undefined ? `${several(parallelism, 'pod')} for one queue of work` : `${several(completions, 'pod')} must succeed`}.`,
    rest: isSuspended
      ? 'It is suspended, so nothing starts.'
      : parallelism < (completions ?? 0)
        ? `${upper(number(parallelism))} may run at a time.`
        : '',
  }),
  'job-pods-made': ({ job, pods, isRetry }) => ({
    title: isRetry ? 'Another try' : 'The work begins',
    lead: `The Job controller creates ${several(pods, isRetry ? 'new pod' : 'pod')} for ${job}.`,
    rest: isRetry
      ? 'Its pause after the failure is over.'
      : `${by(pods, 'It is', 'They are')} meant to finish, not to keep running.`,
  }),
  'job-advances': ({ job, succeeded, completions, made }) => ({
    title: `${upper(number(succeeded))} done`,
    lead: `${upper(several(succeeded, 'pod'))} of ${job} ${by(succeeded, 'has', 'have')} succeeded${completions ? `; it needs ${number(completions)}` : ''}.`,
    rest: made > 0 ? `The Job controller creates ${number(made)} more.` : '',
  }),
  'job-pod-failed': ({ job, failed, limit }) => ({
    title: `Failure ${failed}`,
    lead: `${upper(several(failed, 'pod'))} of ${job} ${by(failed, 'has', 'have')} failed.`,
    rest:
      limit === undefined
        ? 'Each index counts its own failures.'
        : `The Job allows ${several(limit, 'retry', 'retries')}, with a pause that doubles from ten seconds.`,
  }),
  'job-suspended': ({ job }) => ({
    title: 'Suspended',
    lead: `Job ${job} is suspended: its running pods are deleted.`,
    rest: 'What has succeeded stays counted.',
  }),
  'job-over': ({ job, isComplete, reason, succeeded }) =>
    isComplete
      ? {
          title: 'The Job is complete',
          lead: `${job} is complete: ${several(succeeded, 'pod has', 'pods have')} succeeded.`,
          rest: 'Finished pods stay for their logs, and use no CPU or memory.',
        }
      : { title: 'The Job has failed', lead: `The Job controller gives up on ${job}.`, rest: failure(reason) },
  'job-expired': ({ job }) => ({
    title: 'Cleared away',
    lead: `The time to live of ${job} is over:`,
    rest: 'the Job is deleted, with its pods and their logs.',
  }),

  'schedule-wanted': ({ cron, schedule, isSuspended }) => ({
    title: 'The wish is kept',
    lead: `You ask for CronJob ${cron}, with the schedule “${schedule}”.`,
    rest: isSuspended ? 'It is suspended, so nothing starts.' : 'Nothing runs until its time comes.',
  }),
  'schedule-due': ({ cron }) => ({
    title: 'It is time',
    lead: `It is time for ${cron}: the CronJob controller creates a Job.`,
    rest: 'It does so at every time of the schedule.',
  }),
  'schedule-held': ({ cron }) => ({
    title: 'Not two at once',
    lead: `${cron} is due again, but its last Job still runs.`,
    rest: 'Its policy forbids two at once.',
  }),

  'autoscaler-wanted': ({ app, min, max }) => ({
    title: 'An autoscaler',
    lead: `An autoscaler may give ${app} between ${number(min)} and ${several(max, 'pod')}.`,
    rest: 'It checks their load every 15 seconds.',
  }),
  'autoscaler-scales': ({ app, before, now, use }) => ({
    title: `${upper(number(now))} instead of ${number(before)}`,
    lead: `The autoscaler takes ${app} from ${several(before, 'pod')} to ${number(now)}.`,
    rest: use
      ? `${resource(use.name)} is at ${use.current}; the target is ${use.target}.`
      : `That is its ${now > before ? 'minimum' : 'maximum'}.`,
  }),
  'autoscaler-measures': ({ app, name, current, target }) => ({
    title: 'Measured',
    lead: `The autoscaler has figures for ${app}.`,
    rest: `${resource(name)} is at ${current}; the target is ${target}.`,
  }),
  'autoscaler-holds': ({ app }) => ({
    title: 'The autoscaler waits',
    lead: `Fewer pods would do for ${app}, but the autoscaler waits:`,
    rest: 'the load may come back.',
  }),
  'autoscaler-capped': ({ app, max }) => ({
    title: 'At the maximum',
    lead: `${app} needs more pods,`,
    rest: `but its autoscaler may not go beyond ${number(max)}.`,
  }),
  'autoscaler-blind': ({ app, conditions }) => ({
    title: 'No autoscaling',
    lead: `The autoscaler of ${app} cannot calculate.`,
    rest: BLIND[blindnessOf(conditions) ?? 'no-figures'],
  }),
};
