import type { Proposal, Scaling } from '../../../../model/api/autoscalers.ts';
import { spoken } from '../../../../words/spoken.ts';

const pods = (n: number): string => `${n} ${n === 1 ? 'pod' : 'pods'}`;

/** What the panels of StatefulSets, Jobs, CronJobs and autoscalers say. */
export const WORDS = spoken('kinds/workloads', {
  aboutStatefulSet:
    'Pods with fixed names, each with its own storage. A pod is replaced only when the one with its name is gone for certain.',
  aboutJob: 'Runs pods until enough of them have succeeded. One that fails is tried again, up to a limit.',
  aboutCronJob: 'Creates a Job at each time of its schedule, and clears old ones away.',
  aboutAutoscaler:
    'Every 15 seconds it compares what the pods of a workload use with a target, and sets the replicas to match.',
  aboutReplicationController:
    'Keeps a number of pods alive: the forerunner of the ReplicaSet. A changed template reaches only the pods that it makes afterwards.',

  pods: 'Pods',
  pod: 'Pod',
  claims: 'Claims',
  unmade: 'not made yet',
  old: (status: string) => `${status}, old version`,
  order: 'Order',
  orders: { OrderedReady: 'one after the other', Parallel: 'all at once' },
  partition: 'Partition',
  dnsName: 'Name in DNS',
  waitsFor: (pod: string) => `Nothing else is created, scaled down or updated until ${pod} is ready.`,
  stuckOnOld: (pod: string) =>
    `${pod} was made from an earlier template. If that one is broken, delete the pod: the controller will not.`,

  progress: 'Progress',
  succeeded: 'Succeeded',
  failed: 'Failed',
  active: 'Active',
  outOf: (count: number, wanted: number | undefined) => (wanted === undefined ? `${count}` : `${count} of ${wanted}`),
  atOnce: (count: number, most: number) => `${count} (at most ${most} at a time)`,
  retries: (count: number, limit: number, isPerIndex: boolean) =>
    `${count} (${limit} ${limit === 1 ? 'retry' : 'retries'} allowed${isPerIndex ? ' per index' : ''})`,
  indexesDone: 'Indexes done',
  indexesFailed: 'Indexes failed',
  deadline: 'Deadline',
  afterStart: (seconds: number) => `${seconds} s after its start`,
  deleted: 'Deleted',
  afterEnd: (seconds: number) => `${seconds} s after its end`,

  schedule: 'Schedule',
  times: 'Times',
  zone: 'Time zone',
  nextRun: 'Next run',
  lastRun: 'Last run',
  unplanned: 'none is planned',
  never: 'never',
  suspended: 'none while suspended',
  inTime: (span: string) => `in ${span}`,
  ago: (span: string) => `${span} ago`,
  overlap: 'If one still runs',
  overlaps: { Allow: 'both run', Forbid: 'the new one waits', Replace: 'the new one replaces it' },
  history: 'Keeps at most',
  kept: (good: number, bad: number) => `${good} complete, ${bad} failed`,
  jobs: 'Jobs',
  job: 'Job',

  target: 'Target',
  scales: 'Scales',
  replicas: 'Replicas',
  between: (now: number | undefined, min: number, max: number) => `${now ?? '–'} (from ${min} to ${max})`,
  against: (current: string | undefined, target: string) => `${current ?? 'unknown'} (target ${target})`,
  calculation: 'Last calculation',
  uncalculated: 'It has not calculated yet.',
  terms: { pods: 'pods', target: 'target', result: 'needed' },
  assumed: ({ assumed }: Proposal) =>
    `For ${pods(assumed)} there is no usable figure yet, so it assumes what speaks against a change.`,
  proposed({ kept, tolerance, replicas }: Proposal): string {
    if (kept === 'tolerance')
      return `That is within ${Math.round(tolerance * 100)}% of the target, so it stays at ${replicas}.`;
    return kept === 'doubt'
      ? `That leaves no clear direction, so it stays at ${replicas}.`
      : `Rounded up: ${pods(replicas)}.`;
  },
  largest: ({ recommended }: Scaling) => `The largest of these counts: ${recommended}.`,
  stabilized: ({ stabilized, windowSeconds }: Scaling) =>
    `Its results of the last ${windowSeconds} s still count, and hold it at ${stabilized}.`,
  limits: {
    TooFewReplicas: (n: number) => `Its minimum is ${n}.`,
    TooManyReplicas: (n: number) => `Its maximum is ${n}.`,
    ScaleUpLimit: (n: number) => `In this step it may grow only to ${n}.`,
    ScaleDownLimit: (n: number) => `In this step it may shrink only to ${n}.`,
  },
  result: ({ current, desired }: Scaling) =>
    current === desired ? `It keeps ${pods(current)}.` : `It scales from ${current} to ${pods(desired)}.`,
} as const);
