/** The short forms of conditions and counters. Each stands for a condition of a lesson. */
import type { Condition } from '../model/steps/conditions.ts';
import type { Reading } from '../model/steps/steps.ts';

const waiting = (reason: string): Condition => ({
  where: { 'status.containerStatuses.*.state.waiting.reason': reason },
});
const DISRUPTION = 'status.conditions.DisruptionTarget';
const READY = 'status.conditions.Ready.status';

/** What may follow "pod" or "pods". */
export const POD_PHRASES: Readonly<Record<string, Condition>> = {
  '': {},
  created: { are: 'new' },
  ready: { where: { [READY]: 'True' } },
  'not ready': { where: { [READY]: { not: 'True' } } },
  pending: { where: { 'status.phase': 'Pending' } },
  unschedulable: { where: { 'status.conditions.PodScheduled.reason': 'Unschedulable' } },
  scheduled: { where: { 'spec.nodeName': '*' } },
  running: { where: { 'status.phase': 'Running' } },
  completed: { where: { 'status.phase': 'Succeeded' } },
  failed: { where: { 'status.phase': 'Failed' } },
  terminating: { are: 'leaving' },
  deleted: { are: 'leaving' },
  preempted: { are: 'leaving', where: { [`${DISRUPTION}.reason`]: 'PreemptionByScheduler' } },
  gone: { count: 0 },
  crashloopbackoff: waiting('CrashLoopBackOff'),
  imagepullbackoff: waiting('ImagePullBackOff'),
  errimagepull: waiting('ErrImagePull'),
  createcontainerconfigerror: waiting('CreateContainerConfigError'),
  oomkilled: { where: { 'status.containerStatuses.*.lastState.terminated.reason': 'OOMKilled' } },
};

export const OTHER_PHRASES: Readonly<Record<string, Condition>> = {
  'request lost': { requests: 'unanswered' },
  'request failed': { requests: 'unanswered' },
  'request answered': { requests: 'answered' },
  // A pod that its kubelet evicts is not deleted.
  'pod evicted': {
    any: [
      { pods: 'all', are: 'leaving', where: { [`${DISRUPTION}.status`]: 'True' } },
      { pods: 'all', where: { 'status.reason': 'Evicted' } },
    ],
  },
  'pod restarted': { restarts: 'all' },
  'container restarted': { restarts: 'all' },
  restart: { restarts: 'all' },
  'node ready': { objects: 'Node', where: { [READY]: 'True' } },
  'node not ready': { objects: 'Node', where: { [READY]: { not: 'True' } } },
  'node cordoned': { objects: 'Node', where: { 'spec.unschedulable': true } },
  'job complete': { objects: 'Job', where: { 'status.conditions.Complete.status': 'True' } },
  'job failed': { objects: 'Job', where: { 'status.conditions.Failed.status': 'True' } },
  'claim bound': { objects: 'PersistentVolumeClaim', where: { 'status.phase': 'Bound' } },
  endpoint: { endpoints: '$service' },
};

/**
 * The condition of a phrase such as `request lost`, `no endpoints` or `3 new pods ready`; undefined if it is none.
 * A number means exactly so many, except for what only grows: requests and restarts.
 */
export function conditionOf(phrase: string, namespace: string): Condition | undefined {
  const printed = /^output +(.+)$/.exec(phrase.trim())?.[1];
  if (printed !== undefined) return { output: printed };
  const [, amount, rest = ''] = /^(?:(no|\d+) )?(.*)$/s.exec(phrase.trim().toLowerCase().replace(/\s+/g, ' ')) ?? [];
  const words = rest
    .replace(/^(an?|the) /, '')
    .replace(/\b(request|pod|container|restart|node|job|claim|endpoint)s\b/, '$1')
    .replace(/ (is|are) /, ' ');
  const condition = Object.hasOwn(OTHER_PHRASES, words) ? OTHER_PHRASES[words] : podCondition(words);
  if (condition === undefined) return undefined;
  if (condition.any === undefined) return counted(condition, amount, namespace);
  const isNone = amount === 'no' || amount === '0';
  const any = condition.any.flat().map((one) => counted(one, isNone ? undefined : amount, namespace));
  return isNone ? { not: { any } } : { any };
}

function counted(condition: Condition, amount: string | undefined, namespace: string): Condition {
  const grows = (condition.requests ?? condition.restarts) !== undefined;
  const number = grows ? `${amount}..` : Number(amount);
  const count = amount === 'no' ? 0 : number;
  const isNamespaced = namespace !== 'default' && condition.requests === undefined && condition.objects !== 'Node';
  return { ...condition, ...(amount !== undefined && { count }), ...(isNamespaced && { namespace }) };
}

function podCondition(words: string): Condition | undefined {
  const [found, age, state = ''] = /^(?:(new|old) )?pod(?: (.+))?$/.exec(words) ?? [];
  if (found === undefined || !Object.hasOwn(POD_PHRASES, state)) return undefined;
  return { pods: 'all', ...(age && { are: age as 'new' | 'old' }), ...POD_PHRASES[state] };
}

/** The counters that have a name, with the phrase that each counts. */
export const COUNTERS: Readonly<Record<string, string>> = {
  'lost requests': 'request lost',
  'answered requests': 'request answered',
  restarts: 'restart',
  pods: 'pod',
  'ready pods': 'pod ready',
  'pending pods': 'pod pending',
  endpoints: 'endpoint',
};

export function counterOf(label: string, namespace: string): Reading | undefined {
  return Object.hasOwn(COUNTERS, label) ? { label, ...conditionOf(COUNTERS[label] ?? '', namespace) } : undefined;
}
