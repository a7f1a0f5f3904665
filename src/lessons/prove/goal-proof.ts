/** Proves a goal: it is not met by itself or by a wrong fix, its cause can be seen, and its solution meets it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { filled, type Step } from '../../model/steps/steps.ts';
import { PATIENCE_MS, Performer, type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { Goal } from '../format/lesson.ts';
import { outputOfSymptom, outputsOfCause, streakOf } from '../mark/goals.ts';
import { followInvariants } from '../mark/invariants.ts';
import { reasonOf } from '../mark/tasks.ts';
import type { Flaw } from './flaw.ts';

/** A broken cluster has to stay broken for so long when nobody helps, or after a wrong fix. */
const LEFT_ALONE_MS = 60_000;
const LOOK_EVERY_MS = 3_000;

export function flawsOfGoal(host: StepHost, stopData: StopData): Flaw[] {
  const goal = filled(stopData.stop.goal as Goal, stopData.names);
  const start = host.cluster.fork();
  const isMetAfter = (host: StepHost, steps: readonly Step[], path: string, ms: number): boolean => {
    const performer = new Performer(host, filled(stopData.files, stopData.names));
    performer.keepsFiles = true;
    followInvariants(new Watch(host.cluster, start), [goal]);
    performer.inTurn(steps, path, true);
    for (const end = host.cluster.now + ms; host.cluster.now < end; performer.pass(LOOK_EVERY_MS)) {
      const { isMet, failure } = streakOf(host.cluster, stopData, start);
      if (isMet || failure) return isMet;
    }
    return false;
  };
  const flaws = ofCause(start, stopData, goal);
  for (const [i, { do: steps }] of goal.wrongFixes?.entries() ?? []) {
    const path = `goal.wrongFixes[${i}].do`;
    if (isMetAfter(stepHostOf(start.fork()), steps, path, LEFT_ALONE_MS))
      flaws.push([path, 'This wrong fix meets the goal. Rule it out with a condition in "also".']);
  }
  if (isMetAfter(host, [], 'goal', LEFT_ALONE_MS))
    return [['goal', 'The goal is met without a move. Break the cluster in "prepare", or ask for more in "until".']];
  if (!isMetAfter(host, goal.solution, 'goal.solution', PATIENCE_MS))
    flaws.push(['goal.solution', `The solution does not meet the goal. ${whyUnmet(host.cluster, start, stopData)}`]);
  else if (goal.symptom && outputOfSymptom(start, stopData) === outputOfSymptom(host.cluster, stopData))
    flaws.push(['goal.symptom', 'The command prints the same before and after the solution.']);
  return flaws;
}

function whyUnmet(cluster: SimulatedCluster, start: SimulatedCluster, stopData: StopData): string {
  const { failure } = streakOf(cluster, stopData, start);
  if (failure) return reasonOf(failure);
  const { until, also } = filled(stopData.stop.goal as Goal, stopData.names);
  const watch = new Watch(cluster, start);
  const unmet = watch.unmet(until) ?? watch.unmet(also);
  const failing = until === undefined ? whyRequestsFail(cluster) : undefined;
  if (failing !== undefined) return failing;
  if (unmet === undefined) return 'Its conditions hold now and then, but not for the whole of "seconds".';
  return `${JSON.stringify(unmet)} does not hold: the count is ${watch.count(unmet)}.`;
}

function whyRequestsFail(cluster: SimulatedCluster): string | undefined {
  const groups = cluster.users();
  if (!groups.some(({ isAsking }) => isAsking))
    return 'Nobody sends requests. Start "users" in "prepare", or say with "until" what the goal is.';
  const { name, spec } =
    groups.find(({ seconds }) => seconds.some((one) => one.failed + one.refused + one.lost > 0)) ?? {};
  if (spec === undefined && groups.every(({ seconds }) => seconds.length > 0)) return undefined;
  const { failure, status } = cluster.follow({ users: name, isBad: true }) ?? {};
  const { to, from = 'outside' } = spec ?? groups.find(({ seconds }) => seconds.length === 0)?.spec ?? { to: '' };
  if (from === 'outside' && (failure === undefined ? spec === undefined : failure.because === 'no-address'))
    return `The users call from outside the cluster, where ${to} has no address. Make it a NodePort or LoadBalancer Service, or let them call "from" a pod.`;
  if (failure === undefined)
    return `Requests to ${to} still fail${status === undefined ? '' : ` with status ${status}`}.`;
  const { because, ...details } = failure;
  const hasNoEndpoints = because === 'rejected' && 'service' in details;
  const reason = hasNoEndpoints ? 'the Service has no ready endpoints' : because.replaceAll('-', ' ');
  const facts = Object.entries(details).map((pair) => pair.join(' '));
  return `Requests to ${to} still fail: ${reason} (${facts.join(', ')}).`;
}

function ofCause(broken: SimulatedCluster, stopData: StopData, { cause }: Goal): Flaw[] {
  const outputs = outputsOfCause(broken, stopData);
  const unprinted = (cause?.commands ?? []).flatMap(({ mark }, i): Flaw[] =>
    outputs[i]?.includes(mark)
      ? []
      : [[`goal.cause.commands[${i}].mark`, `The command does not print "${mark}". It prints:\n${outputs[i]}`]],
  );
  const absent = (cause?.look ?? []).flatMap((key, i): Flaw[] => {
    const [kind = '', namespace = '', name] = key.split('/');
    const isThere = name === undefined || broken.get(kind, namespace || null, name) !== undefined;
    return isThere ? [] : [[`goal.cause.look[${i}]`, `There is no ${key} while the cluster is broken.`]];
  });
  return [...unprinted, ...absent];
}
