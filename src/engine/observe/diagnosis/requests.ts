/** Users whose requests fail, and pods that wait for a call, traced to the end of the chain of calls. */
import type { Node, Pod, Service } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { type Symptom, USERS } from '../../../model/protocol/diagnosis.ts';
import { calledService } from '../../../model/traffic/requests.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import type { CallTally } from '../../../model/views/users.ts';
import { timeOf } from '../../api/time.ts';
import { whyAddressFails } from './addresses.ts';
import {
  type Cause,
  conditionOf,
  type FailedCall,
  nameOf,
  type Observation,
  reachedThrough,
  titleOf,
  withDetails,
} from './cause.ts';
import { whyApiFails, whyNobodyLeads } from './components.ts';
import type { Examination } from './examination.ts';
import { causesOfCall, type Evidence } from './failed-calls.ts';
import { JUST_HEALED } from './faults.ts';
import { missingEntrance } from './missing-entrance.ts';
import { whyLocalhostFails } from './own-pod.ts';
import { whyPageIsRefused } from './pages.ts';
import { whyCallFails } from './services.ts';

export const failingUsersIn = (exam: Examination): UsersView[] =>
  exam.users.filter((users) => {
    const isFailing = users.isAsking && users.served !== undefined && users.served.percent < 100;
    return isFailing && (!users.isScript || hasFailedSinceReady(exam, users));
  });

/** Start-up scripts and probes try until they succeed, and a pod that does not get ready has a finding of its own. */
function hasFailedSinceReady(exam: Examination, { name, seconds }: UsersView): boolean {
  const ready = conditionOf(exam.object(name), 'Ready');
  const since = ready?.status === 'True' ? timeOf(ready.lastTransitionTime) : undefined;
  return seconds.some((second) => since !== undefined && second.at > since && unansweredOf(second) > 0);
}

export function observeUsers(evidence: Evidence, users: UsersView): Observation[] {
  const { exam, graph } = evidence;
  const { spec, failure, served } = users;
  const sender = exam.object<Pod>(spec.from?.startsWith('Pod/') ? spec.from : 'Pod//');
  const from = sender && keyIn(exam.workloadOf(sender));
  const entered: FailedCall = { ...(from && { from }), service: graph.serviceOf(users), failure };
  const app =
    exam.object(entered.service) || users.service === entered.service
      ? splitKey(entered.service).name
      : (spec.host ?? spec.to);
  const caller = from && splitKey(from).name;
  const isBlocked = failure?.because === 'policy' && caller !== undefined;
  const symptom: Symptom = {
    of: `${USERS} ${users.name}`,
    fact: isBlocked
      ? { say: 'app-cut-off', service: app, app: caller }
      : { say: 'app-answers', app, percent: served?.percent ?? 0, ...(caller && { caller }) },
  };
  const ofLocalhost =
    sender && users.isScript && whyLocalhostFails({ exam, pod: sender, workload: exam.workloadOf(sender) }, users);
  if (ofLocalhost) return [{ symptom, cause: ofLocalhost, harm: 'fails', at: ofLocalhost.subject }];
  const calls = deepestCallsOf(users, entered);
  const explained = calls.flatMap((call) => {
    const entry = sender?.spec.nodeName ?? users.entry;
    const nodes = call === entered && entry && exam.kernel.machines.has(entry) ? [entry] : nodesOf(exam, call.from);
    return followed(evidence, call, nodes, []).map((cause) => ({ call, cause }));
  });
  if (explained.length === 0) explained.push(...ofBackends(evidence, users, entered.service));
  const [first = entered] = calls;
  const found = explained.length > 0 ? explained : [{ call: first, cause: unexplained(evidence, users, first, app) }];
  const harm = users.isScript ? 'fails' : 'users';
  return found.map(({ call, cause }) => ({
    symptom,
    cause,
    harm: isBlocked ? 'blocked' : harm,
    ...(!users.isScript && { entrance: users.route || entered.service }),
    ...(call.from && call !== entered ? { at: call.from, calling: call.service } : { at: call.service }),
  }));
}

/** The calls that fail by themselves, and not because the pod that they reach has called another in vain. */
function deepestCallsOf({ calls = [], served }: UsersView, entered: FailedCall): FailedCall[] {
  const failing = calls.filter(({ lately }) => lately.failed > 0);
  const deepest = failing
    .filter(({ failure }) => failure?.because !== 'call-failed')
    .map(({ from, to, failure }): FailedCall => ({ from, service: to, failure }));
  const hasReachedPod = entered.failure?.because === 'call-failed' || served?.failingCall !== undefined;
  if (!hasReachedPod) return [entered, ...deepest];
  if (deepest.length > 0) return deepest;
  // A call that still waits for its answer has not failed yet, so any of them may be the one.
  const isNamed = ({ to }: CallTally): number => Number(to === served?.failingCall);
  return calls
    .toSorted((a, b) => isNamed(b) - isNamed(a))
    .map(({ from, to, lostBy }) => ({ from, service: to, failure: lostBy }));
}

/** A proxy really calls its backends, whether or not requests follow the inferred calls. */
function ofBackends(
  evidence: Evidence,
  users: UsersView,
  service: string,
  seen: readonly string[] = [],
): { call: FailedCall; cause: Cause }[] {
  const { exam, graph } = evidence;
  const { served, failure, total } = users;
  const isLate = failure?.because === 'too-late' && failure.slowedBy === undefined;
  const isBehindProxy = served?.isBadGateway === true || total.stalled !== undefined;
  if (seen.includes(service) || !(isLate || isBehindProxy)) return [];
  return graph.behind(service).flatMap((from) => {
    const workload = exam.object(from);
    const calls = (workload ? exam.calls.ofPods(workload) : []).filter(({ isUsed }) => isUsed || isBehindProxy);
    return [...new Set(calls.map((one) => one.service))].flatMap((backend) => {
      const call = { from, service: backend };
      const causes = followed(evidence, call, nodesOf(exam, from), []).map((cause) => ({ call, cause }));
      return causes.length > 0 ? causes : ofBackends(evidence, users, backend, [...seen, service]);
    });
  });
}

/** The nodes of a workload's pods, or all if the caller is not known. */
function nodesOf(exam: Examination, workload: string | undefined): string[] {
  if (workload === undefined) return exam.list('Node').map(({ metadata }) => metadata.name);
  const pods = exam.list<Pod>('Pod', splitKey(workload).namespace);
  const own = pods.filter((pod) => keyIn(exam.workloadOf(pod)) === workload);
  return [...new Set(own.flatMap(({ spec }) => spec.nodeName ?? []))];
}

/** The causes of a call, each followed through the calls that it needs in turn. `seen` are the Services on the way. */
function followed(evidence: Evidence, call: FailedCall, nodes: readonly string[], seen: readonly string[]): Cause[] {
  if (seen.includes(call.service)) return [];
  return causesOfCall(evidence, call, nodes).map((cause) => rootOf(evidence, cause, [...seen, call.service]));
}

/** What is behind a cause that is only a failed call, or else that cause itself. */
export function rootOf(evidence: Evidence, cause: Cause, seen: readonly string[] = []): Cause {
  const { needs } = cause;
  const [root] = needs ? followed(evidence, needs, nodesOf(evidence.exam, needs.from), seen) : [];
  if (needs === undefined || root === undefined) return cause;
  const reached = reachedThrough(root, ...(cause.through ?? []), needs.service);
  if (cause.fact.say === 'call-impossible' || cause.subject === needs.service) return reached;
  if (root.fact.say === 'service-missing') return withDetails(reached, cause.fact);
  return withDetails(reached, { say: 'needed-by', app: titleOf(cause.subject), service: nameOf(needs.service) });
}

/** What can still be said when nothing that is wrong explains a failed call. */
function unexplained(evidence: Evidence, users: UsersView, call: FailedCall, app: string): Cause {
  const { exam } = evidence;
  const { served, endpoints, seconds } = users;
  const { service: subject, failure } = call;
  const exists = exam.object(subject) !== undefined;
  const service = exists ? nameOf(subject) : app;
  if (!exists && subject === users.service) return missingEntrance(exam, users, subject);
  const status = served?.errorStatus;
  const ofAddress = whyAddressFails(evidence, users);
  if (ofAddress) return ofAddress;
  const ofPage = status === undefined ? undefined : whyPageIsRefused(exam, subject, users.spec.to, status);
  if (ofPage) return ofPage;
  if (status !== undefined) return { subject, fact: { say: 'requests-get-error', service, status }, isUnknown: true };
  const hasLostPod = endpoints.some(({ pod, newest }) => pod === undefined && newest && unansweredOf(newest) > 0);
  if (hasLostPod && failure?.because === 'nobody-there')
    return { subject, fact: { say: 'requests-outlive-pod', service } };
  // A script that calls localhost or an IP address passes through no Service.
  const isDirect = users.isScript && /[/@](localhost|\d+\.)/.test(users.spec.to);
  const passing = isDirect ? undefined : (ofNamedPod(exam, users, call) ?? ofPassingPod(exam, call));
  if (passing) return passing;
  const newest = seconds.findLast((second) => second.answered + unansweredOf(second) > 0);
  const tally = users.calls?.find(({ from, to }) => from === call.from && to === subject);
  const isCallAnswered = !failure && tally !== undefined && tally.lately.made > 0 && tally.lately.failed === 0;
  if (isCallAnswered || (newest && unansweredOf(newest) === 0))
    return { subject, fact: { say: 'requests-recover', service } };
  const isPolicyGone =
    failure?.because === 'policy' &&
    failure.policies.length > 0 &&
    !failure.policies.some((name) => exam.object(keyOf('NetworkPolicy', failure.namespace, name)));
  const isAll = served?.percent === 0 && (tally === undefined || tally.lately.failed >= tally.lately.made);
  const fact = { say: 'requests-fail', service, ...(isAll && { isAll }) } as const;
  if (exam.hasJustHealed || isPolicyGone) return { subject, fact, details: [JUST_HEALED] };
  if (failure?.because === 'no-route')
    return { subject, fact: { say: 'no-route', machine: failure.machine, address: failure.address }, isUnknown: true };
  return { subject, fact, isUnknown: true, ...(failure && { failure }) };
}

/** Under a headless Service, only a pod that is ready has a name of its own. */
function ofNamedPod(exam: Examination, users: UsersView, { from, service, failure }: FailedCall): Cause | undefined {
  const { name: pod, namespace: subdomain } = splitKey(calledService(users));
  if (failure?.because !== 'no-name' || subdomain !== splitKey(service).name || pod === subdomain) return undefined;
  if (exam.readyEndpointsOf(service).some(({ hostname }) => hostname === pod)) return undefined;
  return from === undefined ? undefined : whyCallFails(exam, { from, service, because: 'no-member', pod });
}

/** For so long after it has become ready, a pod without a readiness probe may not listen yet. */
const STARTING_MS = 60_000;

/** The rules have led to a pod that was stopping or starting, or for a moment to none. */
function ofPassingPod(exam: Examination, { service, failure }: FailedCall): Cause | undefined {
  // A headless Service has no rules. Without a ready pod it has no name either, which DNS remembers for a while.
  const isHeadless = exam.object<Service>(service)?.spec.clusterIP === 'None';
  const foundNone = isHeadless ? failure?.because === 'no-name' : failure?.because === 'rejected' && failure.service;
  if (foundNone && exam.readyEndpointsOf(service).length > 0)
    return { subject: service, fact: { say: 'service-was-empty', service: nameOf(service) } };
  if (failure?.because !== 'nobody-listens' && failure?.because !== 'nobody-there' && failure?.because !== 'reset')
    return undefined;
  const [ip] = failure.address.split(':');
  const pod = exam.list<Pod>('Pod').find(({ spec, status }) => status?.podIP === ip && !spec.hostNetwork);
  if (pod === undefined) {
    const isNode = exam.list<Node>('Node').some(({ status }) => status?.addresses?.some((one) => one.address === ip));
    const wasEndpoint = !isNode && exam.object(service) !== undefined;
    return wasEndpoint
      ? { subject: service, fact: { say: 'requests-outlive-pod', service: nameOf(service) } }
      : undefined;
  }
  const ports = exam.slicesOf(service).flatMap((slice) => slice.ports ?? []);
  if (failure.because === 'nobody-listens' && ports.length > 0 && !ports.some(({ port }) => port === failure.port))
    return { subject: service, fact: { say: 'port-left-service', service: nameOf(service), port: `${failure.port}` } };
  const subject = keyIn(exam.workloadOf(pod));
  const about = { subject, through: [subject] };
  if (isBeingDeleted(pod)) return { ...about, fact: { say: 'stops-before-rules', app: titleOf(subject) } };
  const readyAt = timeOf(conditionOf(pod, 'Ready')?.lastTransitionTime) ?? Number.NEGATIVE_INFINITY;
  const isUnprobed = pod.spec.containers.every(({ readinessProbe }) => readinessProbe === undefined);
  if (!isUnprobed || exam.kernel.now - readyAt > STARTING_MS) return undefined;
  // No probe would have helped while nobody can take the pod out of the Service.
  if (exam.hasStopped('writes')) return whyApiFails(exam);
  if (exam.hasStopped('controllers')) return whyNobodyLeads(exam, 'controllers');
  return { ...about, fact: { say: 'ready-too-soon', app: titleOf(subject) } };
}
