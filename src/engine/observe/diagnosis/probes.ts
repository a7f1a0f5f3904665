/** Why a probe fails: it comes too early, goes to the wrong port, or gets a bad answer. */
import type { ContainerStatus, Event, Pod, Probe } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import type { FindingFact, ProbeKind } from '../../../words/facts.ts';
import { timeOf } from '../../api/time.ts';
import { programsOf, statedPortsOf } from '../../components/runtime/processes.ts';
import { podNamed } from '../../inputs/faults/targets.ts';
import { openPortsOf } from '../listeners.ts';
import { type Cause, titleOf } from './cause.ts';
import { type ContainerRun, changingContainer, type Patient, runOf, specOf } from './container-run.ts';
import { causeOfFault } from './faults.ts';
import { complaintInLog } from './logs.ts';
import { whyPageIsMissing } from './mounts.ts';
import { isStarting, startSecondsOf, whyStartIsSlow } from './start-time.ts';

/** Undefined while a container that runs is only starting. */
export function whyContainerIsUnready(patient: Patient, status: ContainerStatus): Cause | undefined {
  const probe = status.started === false ? 'startup' : 'readiness';
  const complaint = complaintOf(patient, status.name, probe);
  if (complaint === undefined) return whyProbeWaits(patient, status, probe);
  const port = portOf(patient.pod, status.name, probe);
  const open = port === undefined ? undefined : openPortsOf(patient.exam.kernel, patient.pod, port).open;
  const willListen = port !== undefined && (open?.includes(String(port)) ?? true);
  const run = runOf(patient, status.name, 'RUNNING');
  const mayPass = port === undefined || open?.length === 0;
  const isOnItsWay = willListen
    ? /connection refused/.test(complaint.message ?? '') && !(run && whyAddressIsWrong(run, probe))
    : mayPass && run !== undefined && isStarting(run, run.spec[`${probe}Probe`] ?? {});
  return isOnItsWay && !faultOfProbe(patient, probe) ? undefined : failingProbe(patient, status.name, probe);
}

/** A probe that has not even begun after so long is no part of an ordinary start. */
const LONGEST_DELAY_SECONDS = 300;

function whyProbeWaits(patient: Patient, { name, state }: ContainerStatus, probe: ProbeKind): Cause | undefined {
  const seconds = specOf(patient.pod, name)?.[`${probe}Probe`]?.initialDelaySeconds ?? 0;
  const beginsAt = (timeOf(state?.running?.startedAt) ?? Number.NEGATIVE_INFINITY) + seconds * 1_000;
  if (seconds <= LONGEST_DELAY_SECONDS || beginsAt <= patient.exam.kernel.now) return undefined;
  const subject = keyIn(patient.workload);
  return { subject, fact: { say: 'probe-delayed', app: titleOf(subject), container: name, probe, seconds } };
}

const eventsOfContainer = ({ exam, pod }: Patient, name: string): Event[] =>
  exam.eventsOf(pod).filter(({ involvedObject }) => involvedObject.fieldPath?.includes(`{${name}}`) ?? true);

const complaintOf = (patient: Patient, container: string, probe: ProbeKind): Event | undefined =>
  eventsOfContainer(patient, container).findLast(
    ({ reason, message }) => reason === 'Unhealthy' && message?.toLowerCase().startsWith(probe),
  );

export function probeThatKilled(patient: Patient, { name, state, lastState }: ContainerStatus): ProbeKind | undefined {
  const kill = eventsOfContainer(patient, name).findLast(({ message = '' }) => /failed \w+ probe/.test(message));
  if (kill === undefined) return undefined;
  const startedAt = timeOf((state?.terminated ?? lastState?.terminated)?.startedAt) ?? 0;
  // The kubelet stops reporting an event that repeats too often.
  const isOfThisRun = (kill.count ?? 1) > 1 || (timeOf(kill.lastTimestamp) ?? 0) >= startedAt;
  if (!isOfThisRun) return undefined;
  return kill.message?.includes('startup') ? 'startup' : 'liveness';
}

/** Timestamps are whole seconds, and a container takes a moment to stop. */
const SLACK_SECONDS = 2;

/**
 * A restart cures a container that broke while it ran. It does not if the probe has never passed, or fails again. A
 * command of the pod's own may have broken it, and then does the same in every run.
 */
export function mayFailAgain(patient: Patient, status: ContainerStatus, probe: ProbeKind): boolean {
  const { pod, exam } = patient;
  const container = specOf(pod, status.name);
  if (container?.command !== undefined || container?.args !== undefined) return true;
  const spec = container?.[`${probe}Probe`] ?? {};
  const { initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3 } = spec;
  const { startedAt, finishedAt, exitCode } = status.lastState?.terminated ?? {};
  const secondsOf = (time: string | undefined): number => (timeOf(time) ?? 0) / 1_000;
  const grace = spec.terminationGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 0;
  const ranSeconds = secondsOf(finishedAt) - secondsOf(startedAt) - (exitCode === KILLED ? grace : 0);
  const round = Math.max(periodSeconds, timeoutSeconds);
  const hasPassed = ranSeconds > initialDelaySeconds + failureThreshold * round + timeoutSeconds + SLACK_SECONDS;
  const failedAt = secondsOf(complaintOf(patient, status.name, probe)?.lastTimestamp);
  const isOfThisRun = failedAt > secondsOf(status.state?.running?.startedAt);
  const failsNow = isOfThisRun && exam.kernel.now / 1_000 - failedAt <= round + SLACK_SECONDS;
  return !hasPassed || failsNow || faultOfProbe(patient, probe) !== undefined;
}

function faultOfProbe({ exam, pod: { metadata } }: Patient, probe: ProbeKind): Cause | undefined {
  const found = exam.faults.find(({ fault }) => {
    if (fault.kind !== 'probe-fail' || (fault.probe ?? probe) !== probe) return false;
    const { namespace, pod } = podNamed(fault);
    return namespace === metadata.namespace && pod === metadata.name;
  });
  return found && causeOfFault(exam, found);
}

export function failingProbe(patient: Patient, container: string, probe: ProbeKind): Cause {
  const fault = faultOfProbe(patient, probe);
  if (fault) return fault;
  const { pod, workload } = patient;
  const subject = keyIn(workload);
  const spec = specOf(pod, container)?.[`${probe}Probe`] ?? {};
  const fact = { say: 'probe-fails', app: titleOf(subject), container, probe, check: checkOf(spec) } as const;
  const run = runOf(patient, container, probe === 'readiness' ? 'RUNNING' : 'EXITED');
  const ofAddress = run && whyAddressIsWrong(run, probe);
  if (ofAddress) return { subject, fact, details: [ofAddress] };
  const ofPort = whyPortIsWrong(patient, run, container, probe);
  if (ofPort) return { subject, fact, ...ofPort };
  const ofTiming = run && probe !== 'readiness' ? whyItIsTooEarly(run, probe, spec) : undefined;
  if (ofTiming) return { subject, fact: { ...fact, isEarly: true }, ...ofTiming };
  return { subject, fact, details: answerTo(patient, run, container, probe) };
}

/** The kubelet connects from the node to the pod's address, in the protocol that the probe names. */
function whyAddressIsWrong({ pod, spec, row }: ContainerRun, probe: ProbeKind): FindingFact | undefined {
  const { httpGet, tcpSocket } = spec[`${probe}Probe`] ?? {};
  const port = portOf(pod, spec.name, probe);
  const { host } = httpGet ?? tcpSocket ?? {};
  if (port === undefined || pod.spec.hostNetwork) return undefined;
  if (host && host !== pod.status?.podIP) return { say: 'probe-host', host };
  const programs = programsOf(row).map(({ program }) => program);
  const server = programs.find(({ isUnknown, component, ports }) => !isUnknown && !component && ports.includes(port));
  if (server?.local?.includes(port)) return { say: 'listens-locally', port: String(port) };
  const isTls = server?.tls.includes(port);
  if (httpGet === undefined || isTls === undefined || isTls === (httpGet.scheme === 'HTTPS')) return undefined;
  return { say: 'probe-scheme', isTls, port: String(port) };
}

type Reason = Pick<Cause, 'details' | 'repairs'>;

function whyPortIsWrong(
  { exam, pod, workload }: Patient,
  run: ContainerRun | undefined,
  container: string,
  probe: ProbeKind,
): Reason | undefined {
  const spec = specOf(pod, container)?.[`${probe}Probe`] ?? {};
  const named = (spec.httpGet ?? spec.tcpSocket)?.port;
  const port = portOf(pod, container, probe);
  if (port === undefined)
    return typeof named === 'string' ? { details: [{ say: 'port-unnamed', container, port: named }] } : undefined;
  const running = openPortsOf(exam.kernel, pod, port);
  // Between two runs, the ports are those that it had.
  const ended = run?.row.state === 'EXITED' ? run.row : undefined;
  const isUnknown = ended?.program.isUnknown === true;
  const had = ended && [...ended.program.ports, ...(isUnknown ? statedPortsOf(ended.config) : [])].map(String);
  const open = [...new Set([...(running.open ?? []), ...(had ?? [])])];
  if (open.length === 0 || open.includes(String(port))) return undefined;
  if (ended && (ended.program.kind === 'shell' || ended.program.isProxy) && !running.open?.length) return undefined;
  const handler = spec.httpGet ? 'httpGet' : 'tcpSocket';
  const moved = (to: string): Repair[] =>
    changingContainer(workload, pod, container, { [`${probe}Probe`]: { [handler]: { port: Number(to) } } });
  const say = running.isAssumed || isUnknown ? 'assumed-to-listen-on' : 'listens-on';
  return { details: [{ say, ports: open.join(', ') }], repairs: open.flatMap(moved) };
}

/** The kubelet has given up on the container before that could have passed. */
function whyItIsTooEarly(run: ContainerRun, probe: ProbeKind, spec: Probe): Reason | undefined {
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = spec;
  const seconds = startSecondsOf(run, spec);
  const { row, pod, workload } = run;
  const grace = spec.terminationGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 0;
  const ranSeconds = (row.finishedAt - row.startedAt) / 1_000 - (row.exitCode === KILLED ? grace : 0);
  const leastWait = initialDelaySeconds + (failureThreshold - 1) * periodSeconds;
  if (row.state !== 'EXITED' || seconds <= leastWait || ranSeconds > seconds + 1) return undefined;
  const { httpGet, tcpSocket, grpc, exec } = spec;
  const patient = { failureThreshold: Math.ceil((2 * seconds) / periodSeconds), periodSeconds };
  const timing = { initialDelaySeconds, periodSeconds, failureThreshold };
  return {
    details: [{ say: 'probe-too-early', seconds: Math.ceil(seconds), ...timing }, ...whyStartIsSlow(run, leastWait)],
    repairs: changingContainer(workload, pod, run.spec.name, {
      startupProbe: { ...(probe === 'liveness' && { httpGet, tcpSocket, grpc, exec }), ...patient },
    }),
  };
}

const KILLED = 137;

function answerTo(patient: Patient, run: ContainerRun | undefined, container: string, probe: ProbeKind): FindingFact[] {
  const message = complaintOf(patient, container, probe)
    ?.message?.replace(/^\w+ probe \w+: ?/, '')
    .trim();
  if (!message) return [];
  const said: FindingFact = { say: 'kubernetes-says', message };
  // A server that answers with an error of its own may say why in its log.
  if (/statuscode: 5/.test(message)) return [said, ...complaintInLog(patient.exam.kernel, patient.pod, container)];
  if (/: EOF|malformed HTTP/.test(message)) return [said, { say: 'probe-needs-http' }];
  const { httpGet, timeoutSeconds = 1 } = run?.spec[`${probe}Probe`] ?? {};
  if (/deadline exceeded|timed out/.test(message)) return [said, { say: 'probe-timeout', seconds: timeoutSeconds }];
  const ofMount = run && /statuscode: 40[34]/.test(message) ? whyPageIsMissing(run, httpGet?.path ?? '/') : undefined;
  return ofMount ? [said, ofMount] : [said];
}

function portOf(pod: Pod, container: string, probe: ProbeKind): number | undefined {
  const spec = specOf(pod, container);
  const { httpGet, tcpSocket, grpc } = spec?.[`${probe}Probe`] ?? {};
  const port = (httpGet ?? tcpSocket ?? grpc)?.port;
  return typeof port === 'string' ? spec?.ports?.find(({ name }) => name === port)?.containerPort : port;
}

function checkOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `httpGet :${httpGet.port}${httpGet.path ?? '/'}`;
  if (tcpSocket) return `tcpSocket :${tcpSocket.port}`;
  return grpc ? `grpc :${grpc.port}` : `exec ${exec?.command?.join(' ')}`;
}
