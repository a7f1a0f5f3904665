/** Why a container does not start, keeps ending, or is not ready. */

import type { Container, ContainerStatus, Event, Pod, Probe } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { bytes, quantityOf } from '../../../model/api/quantity.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import type { CauseFacts, FindingFact, ProbeKind } from '../../../words/facts.ts';
import { timeOf } from '../../api/time.ts';
import { inventedTagOf } from '../../components/runtime/images.ts';
import { podNamed } from '../../inputs/faults/targets.ts';
import { LEAST_MEMORY_LIMIT } from '../../os/cri/memory-limits.ts';
import { openPortsOf } from '../listeners.ts';
import { defaultLimitIn } from './admission.ts';
import { type Cause, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { causeOfFault } from './faults.ts';
import { complaintInLog, quoteOfContainer } from './logs.ts';
import { missingIn } from './references.ts';
import { changingPods } from './repairs.ts';

/** A pod, and the workload whose template somebody would change. */
export interface Patient {
  readonly exam: Examination;
  readonly pod: Pod;
  readonly workload: KubernetesObject;
}

const SLACK_MS = 5_000;
const SHORT_RUN_MS = 10_000;
const ROOMY_LIMIT = '256Mi';
const LIMIT_FACTORS = [2, 8, 32];

export function whyImageIsMissing({ exam, pod, workload }: Patient, image: string, isInvalid: boolean): Cause {
  const subject = keyIn(workload);
  const { reason, message = '' } =
    statusesOf(pod).find(({ state }) => /Image/.test(state?.waiting?.reason ?? ''))?.state?.waiting ?? {};
  const failure = exam.eventsOf(pod).findLast((event) => event.message?.startsWith('Failed to pull image'));
  const why = isInvalid ? 'invalid' : reasonOfPull(reason, `${message} ${failure?.message}`);
  const outage = exam.faults.find(
    ({ fault: { kind, target } }) =>
      kind === 'image-pull-error' && (target === undefined || isSameImage(String(target), image)),
  );
  if (outage && why !== 'invalid' && why !== 'never') return causeOfFault(exam, outage);
  const details: FindingFact[] =
    why === 'other' && failure?.message ? [{ say: 'kubernetes-says', message: failure.message }] : [];
  const tag = why === 'missing' ? inventedTagOf(image) : undefined;
  if (tag !== undefined) return { subject, fact: { say: 'tag-invented', app: titleOf(subject), image, tag } };
  return { subject, fact: { say: 'image-unavailable', app: titleOf(subject), image, why }, details };
}

function isSameImage(named: string, image: string): boolean {
  const short = (one: string): string => one.replace(/^docker\.io\/(library\/)?/, '');
  return short(image) === short(named) || short(image).startsWith(`${short(named)}:`);
}

function reasonOfPull(reason: string | undefined, message: string): CauseFacts['image-unavailable']['why'] {
  if (reason === 'ErrImageNeverPull') return 'never';
  if (/denied|authoriz/i.test(message)) return 'denied';
  return /not found/.test(message) ? 'missing' : 'other';
}

export function whyContainerCannotStart({ workload }: Patient, container: string, message: string): Cause {
  const subject = keyIn(workload);
  const fact = { say: 'container-cannot-start', app: titleOf(subject), container, message } as const;
  return missingIn(message, subject) ?? { subject, fact };
}

/** Why a container has ended last. Undefined if it never has. */
export function whyContainerEnded(patient: Patient, status: ContainerStatus): Cause | undefined {
  const { exam, pod, workload } = patient;
  const ended = status.state?.terminated ?? status.lastState?.terminated;
  // `Unknown` is what a restart of the node leaves.
  if (ended === undefined || ended.reason === 'Unknown') return undefined;
  const subject = keyIn(workload);
  const container = status.name;
  const about = { app: titleOf(subject), container };
  if (ended.reason === 'OOMKilled') return outOfMemory(patient, container);
  if (ended.reason === 'StartError') return whyContainerCannotStart(patient, container, ended.message ?? '');
  const probe = probeThatKilled(patient, status);
  if (probe !== undefined) return failingProbe(patient, container, probe);
  const { namespace, name } = pod.metadata;
  const isRepeated = status.restartCount > (status.state?.running ? 1 : 0);
  return {
    subject,
    fact: { say: 'container-exits', ...about, exitCode: ended.exitCode, isRepeated },
    details: quoteOfContainer(exam.kernel, pod.spec.nodeName ?? '', `${namespace}/${name}`, container),
  };
}

/** A container that runs just now, between two ends: it has ended before, and has not yet outlasted its previous run. */
export function whyContainerRestarts(patient: Patient, status: ContainerStatus): Cause | undefined {
  const { startedAt, finishedAt } = status.lastState?.terminated ?? {};
  const since = timeOf(status.state?.running?.startedAt);
  const from = timeOf(startedAt);
  const to = timeOf(finishedAt);
  if (since === undefined || from === undefined || to === undefined) return undefined;
  if (patient.exam.kernel.now - since > to - from + SLACK_MS) return undefined;
  const isLoop = status.restartCount >= 2 || to - from < SHORT_RUN_MS;
  return isLoop || probeThatKilled(patient, status) ? whyContainerEnded(patient, status) : undefined;
}

export function outOfMemory({ exam, pod, workload }: Patient, container: string): Cause {
  const subject = keyIn(workload);
  const limit = specOf(pod, container)?.resources?.limits?.memory;
  const defaulted = pod.metadata.annotations?.['kubernetes.io/limit-ranger']?.split(/[:;] /) ?? [];
  const isDefault = defaulted.some((note) => /memory.* limit for/.test(note) && note.endsWith(` ${container}`));
  const raised = (factor: number): Repair[] =>
    changing(workload, pod, container, {
      resources: { limits: { memory: quantityOf(bytes(limit) * factor, 'BinarySI') } },
    });
  return {
    subject,
    fact: { say: 'container-out-of-memory', app: titleOf(subject), container, ...(limit && { limit }) },
    details: isDefault ? defaultLimitIn(exam, pod.metadata.namespace, 'memory') : [],
    repairs: limit ? LIMIT_FACTORS.flatMap(raised) : [],
  };
}

const TOO_SMALL = /no space left on device|memory limit too low/;

/** A memory limit in which nothing can start. Its unit is usually missing or wrong. */
export function tinyLimitOf({ exam, pod, workload }: Patient): Cause | undefined {
  const limitOf = ({ resources }: Container): string => resources?.limits?.memory ?? '';
  const tiny = containersOf(pod).find((one) => bytes(limitOf(one)) > 0 && bytes(limitOf(one)) < LEAST_MEMORY_LIMIT);
  if (tiny === undefined || !exam.eventsOf(pod).some(({ message = '' }) => TOO_SMALL.test(message))) return undefined;
  const subject = keyIn(workload);
  const limit = limitOf(tiny);
  const [, amount] = /^(\d+)m?$/.exec(limit) ?? [];
  const meant = [...(amount ? [`${amount}Mi`] : []), ROOMY_LIMIT];
  return {
    subject,
    fact: { say: 'limit-too-small', app: titleOf(subject), container: tiny.name, limit, bytes: bytes(limit) },
    repairs: meant.flatMap((memory) => changing(workload, pod, tiny.name, { resources: { limits: { memory } } })),
  };
}

/** Undefined while a container that runs is only starting. */
export function whyContainerIsUnready(patient: Patient, status: ContainerStatus): Cause | undefined {
  const probe = status.started === false ? 'startup' : 'readiness';
  const complaint = complaintOf(patient, status.name, probe);
  if (complaint === undefined) return undefined;
  const port = portOf(patient.pod, status.name, probe);
  const open = port === undefined ? undefined : openPortsOf(patient.exam.kernel, patient.pod, port).open;
  const willListen = port !== undefined && (open?.includes(String(port)) ?? true);
  const isStarting = willListen && /connection refused/.test(complaint.message ?? '');
  return isStarting && !faultOfProbe(patient, probe) ? undefined : failingProbe(patient, status.name, probe);
}

const specOf = (pod: Pod, name: string): Container | undefined => containersOf(pod).find((one) => one.name === name);

function changing(workload: KubernetesObject, pod: Pod, name: string, fields: object): Repair[] {
  const list = pod.spec.containers.some((one) => one.name === name) ? 'containers' : 'initContainers';
  return changingPods(workload, { [list]: [{ name, ...fields }] });
}

const eventsOfContainer = ({ exam, pod }: Patient, name: string): Event[] =>
  exam.eventsOf(pod).filter(({ involvedObject }) => involvedObject.fieldPath?.includes(`{${name}}`) ?? true);

const complaintOf = (patient: Patient, container: string, probe: ProbeKind): Event | undefined =>
  eventsOfContainer(patient, container).findLast(
    ({ reason, message }) => reason === 'Unhealthy' && message?.toLowerCase().startsWith(probe),
  );

function probeThatKilled(patient: Patient, { name, state, lastState }: ContainerStatus): ProbeKind | undefined {
  const kill = eventsOfContainer(patient, name).findLast(({ message = '' }) => /failed \w+ probe/.test(message));
  if (kill === undefined) return undefined;
  const startedAt = timeOf((state?.terminated ?? lastState?.terminated)?.startedAt) ?? 0;
  // The kubelet stops reporting an event that repeats too often.
  const isOfThisRun = (kill.count ?? 1) > 1 || (timeOf(kill.lastTimestamp) ?? 0) >= startedAt;
  if (!isOfThisRun) return undefined;
  return kill.message?.includes('startup') ? 'startup' : 'liveness';
}

function faultOfProbe({ exam, pod: { metadata } }: Patient, probe: ProbeKind): Cause | undefined {
  const found = exam.faults.find(({ fault }) => {
    if (fault.kind !== 'probe-fail' || (fault.probe ?? probe) !== probe) return false;
    const { namespace, pod } = podNamed(fault);
    return namespace === metadata.namespace && pod === metadata.name;
  });
  return found && causeOfFault(exam, found);
}

function failingProbe(patient: Patient, container: string, probe: ProbeKind): Cause {
  const { exam, pod, workload } = patient;
  const subject = keyIn(workload);
  const spec = specOf(pod, container)?.[`${probe}Probe`] ?? {};
  const message = complaintOf(patient, container, probe)
    ?.message?.replace(/^\w+ probe \w+: ?/, '')
    .trim();
  const port = portOf(pod, container, probe);
  const { open, isAssumed } = port === undefined ? {} : openPortsOf(exam.kernel, pod, port);
  const others = open === undefined || open.includes(String(port)) ? [] : open;
  const details: FindingFact[] = [];
  const named = (spec.httpGet ?? spec.tcpSocket)?.port;
  if (typeof named === 'string' && port === undefined) details.push({ say: 'port-unnamed', container, port: named });
  else if (others.length > 0)
    details.push({ say: isAssumed ? 'assumed-to-listen-on' : 'listens-on', ports: others.join(', ') });
  else if (message) details.push({ say: 'kubernetes-says', message });
  // A server that answers with an error of its own may say why in its log.
  if (/statuscode: 5/.test(message ?? '')) details.push(...complaintInLog(exam.kernel, pod, container));
  const handler = spec.httpGet ? 'httpGet' : 'tcpSocket';
  const moved = (to: string): Repair[] =>
    changing(workload, pod, container, { [`${probe}Probe`]: { [handler]: { port: Number(to) } } });
  return (
    faultOfProbe(patient, probe) ?? {
      subject,
      fact: { say: 'probe-fails', app: titleOf(subject), container, probe, check: checkOf(spec) },
      details,
      repairs: others.flatMap(moved),
    }
  );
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
