/** Why a container does not start, keeps ending, or is not ready. */

import type { Container, ContainerStatus } from '../../../model/api/generated/types.ts';
import { containersOf, templateOf } from '../../../model/api/pod-template.ts';
import { bytes, quantityOf } from '../../../model/api/quantity.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import type { CauseFacts, FindingFact } from '../../../words/facts.ts';
import { timeOf } from '../../api/time.ts';
import { inventedTagOf, needsOpenRegistry } from '../../components/runtime/images.ts';
import { admitsUnknown } from '../../os/cri/image-description.ts';
import { LEAST_MEMORY_LIMIT } from '../../os/cri/memory-limits.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { type Cause, titleOf } from './cause.ts';
import { changingContainer, type Patient, runOf, specOf } from './container-run.ts';
import { fieldBehindExit } from './exits.ts';
import { causeOfFault } from './faults.ts';
import { defaultLimitIn } from './limits.ts';
import { quoteOfContainer, shortened } from './logs.ts';
import { whyImageStaysAway } from './own-images.ts';
import { failingProbe, mayFailAgain, probeThatKilled } from './probes.ts';
import { missingIn } from './references.ts';
import { whyRefused } from './refusals.ts';
import { changingPods } from './repairs.ts';

const SLACK_MS = 5_000;
const SHORT_RUN_MS = 10_000;
const ROOMY_LIMIT = '256Mi';
const LIMIT_FACTORS = [2, 8, 32];

export function whyImageIsMissing(patient: Patient, image: string, isInvalid: boolean): Cause {
  const { exam, pod, workload } = patient;
  // Somebody may have set the image of this one pod.
  const isOfTemplate = containersOf(templateOf(workload) ?? pod).some((one) => one.image === image);
  const subject = keyIn(isOfTemplate || (pod.metadata.generation ?? 1) === 1 ? workload : pod);
  const { reason, message = '' } =
    statusesOf(pod).find(({ state }) => /Image/.test(state?.waiting?.reason ?? ''))?.state?.waiting ?? {};
  const failure = exam.eventsOf(pod).findLast((event) => event.message?.startsWith('Failed to pull image'));
  const why = isInvalid ? 'invalid' : reasonOfPull(reason, `${message} ${failure?.message}`);
  const outage = exam.faults.find(
    ({ fault: { kind, target } }) =>
      kind === 'image-pull-error' && (target === undefined || isSameImage(String(target), image)),
  );
  if (outage && why !== 'invalid' && why !== 'never') return causeOfFault(exam, outage);
  const ofOwnImage = whyImageStaysAway(patient, subject, image);
  if (ofOwnImage) return ofOwnImage;
  const details: FindingFact[] =
    why === 'other' && failure?.message ? [{ say: 'kubernetes-says', message: failure.message }] : [];
  const tag = why === 'missing' ? inventedTagOf(image) : undefined;
  if (tag !== undefined) return { subject, fact: { say: 'tag-invented', app: titleOf(subject), image, tag } };
  const node = exam.kernel.machines.get(pod.spec?.nodeName ?? '')?.config as MachineConfig | undefined;
  const isUnlisted =
    (why === 'missing' || why === 'denied') && !admitsUnknown(node ?? {}, image) && needsOpenRegistry(image);
  const fact = { say: 'image-unavailable', app: titleOf(subject), image, why: isUnlisted ? 'unlisted' : why } as const;
  return { subject, fact, details };
}

export function isSameImage(named: string, image: string): boolean {
  const short = (one: string): string => one.replace(/^docker\.io\/(library\/)?/, '');
  return short(image) === short(named) || short(image).startsWith(`${short(named)}:`);
}

function reasonOfPull(reason: string | undefined, message: string): CauseFacts['image-unavailable']['why'] {
  if (reason === 'ErrImageNeverPull') return 'never';
  if (/denied|authoriz/i.test(message)) return 'denied';
  return /not found/.test(message) ? 'missing' : 'other';
}

export function whyContainerCannotStart(patient: Patient, container: string, message: string): Cause {
  const subject = keyIn(patient.workload);
  const fact = { say: 'container-cannot-start', app: titleOf(subject), container, message } as const;
  const [, command, error = ''] =
    /^Exec lifecycle hook \(\[(.*)\]\) for Container.*?, message: "(.*?)(?:\\n)?"$/s.exec(message) ?? [];
  if (command !== undefined) {
    const hook = { say: 'hook-fails', app: fact.app, container, command: shortened(command) } as const;
    return { subject, fact: hook, details: error ? [{ say: 'kubernetes-says', message: shortened(error) }] : [] };
  }
  const run = runOf(patient, container, 'EXITED');
  const field = run?.row.reason === 'StartError' ? fieldBehindExit(run) : undefined;
  // What containerd and runc put in front of the reason is the same for every failure.
  const short = { ...fact, message: message.replace(/^failed to create containerd task.*container init: /, '') };
  return missingIn(message, subject) ?? { subject, fact: short, details: field ? [field] : [] };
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
  const run = runOf(patient, container, 'EXITED');
  const refusal = run && whyRefused(run);
  if (refusal) return refusal;
  const field = run?.row.state === 'EXITED' ? fieldBehindExit(run) : undefined;
  const { namespace, name } = pod.metadata;
  const isRepeated = status.restartCount > (status.state?.running ? 1 : 0);
  return {
    subject,
    fact: { say: 'container-exits', ...about, exitCode: ended.exitCode, isRepeated },
    details: [
      ...quoteOfContainer(exam.kernel, pod.spec.nodeName ?? '', `${namespace}/${name}`, container),
      ...(field ? [field] : []),
    ],
    repairs: field?.say === 'service-link' ? changingPods(workload, { enableServiceLinks: false }) : [],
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
  const probe = probeThatKilled(patient, status);
  const isUncured = probe ? !status.ready || mayFailAgain(patient, status, probe) : to - from < SHORT_RUN_MS;
  return status.restartCount >= 2 || isUncured ? whyContainerEnded(patient, status) : undefined;
}

export function outOfMemory({ exam, pod, workload }: Patient, container: string): Cause {
  const subject = keyIn(workload);
  const limit = specOf(pod, container)?.resources?.limits?.memory;
  const defaulted = pod.metadata.annotations?.['kubernetes.io/limit-ranger']?.split(/[:;] /) ?? [];
  const isDefault = defaulted.some((note) => /memory.* limit for/.test(note) && note.endsWith(` ${container}`));
  const raised = (factor: number): Repair[] =>
    changingContainer(workload, pod, container, {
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
    repairs: meant.flatMap((memory) =>
      changingContainer(workload, pod, tiny.name, { resources: { limits: { memory } } }),
    ),
  };
}
