/** Containers that wait for something that cannot answer before their own pod is ready, or that is not in their pod. */

import type { Service, StatefulSet } from '../../../model/api/generated/types.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import { says } from '../../../model/says.ts';
import { type Cause, nameOf, titleOf } from './cause.ts';
import { type Patient, runOf, specOf } from './container-run.ts';
import { connectionErrorsOf } from './logs.ts';
import { patching } from './repairs.ts';

const HOST_AND_PORT = /^\w+:\/\/([^/:]*):(\d+)/;

/** `cause` says only that the container waits, exits or fails its probe. Undefined if its own pod is not the reason. */
export function whyPodWaitsForItself(patient: Patient, cause: Cause, container: string): Cause | undefined {
  const { exam, pod } = patient;
  const script = exam.users.find(
    ({ isScript, name, total }) => isScript && name === keyIn(pod) && total.answered === 0,
  );
  const isProbed = cause.fact.say === 'probe-fails';
  // The requests of an exec probe go to localhost by design.
  const ofLocalhost = script && !isProbed ? whyLocalhostFails(patient, script, container) : undefined;
  if (ofLocalhost) return ofLocalhost;
  const run = runOf(patient, container, cause.fact.say === 'container-exits' ? 'EXITED' : 'RUNNING');
  const failed = [script?.spec.to ?? '', ...(run ? connectionErrorsOf(run.runtime, run.row, exam.kernel.now) : [])];
  const isSilent =
    says(cause.fact, 'init-waits', 'init-stuck') && cause.details?.some(({ say }) => say === 'runs-command') === true;
  const { command = [], args = [] } = (isSilent && specOf(pod, container)) || {};
  const wordsIn = (texts: readonly string[]): string[] => texts.flatMap((text) => text.split(/[^\w.-]+/));
  const deadlocks = [
    ...wordsIn(failed).map((host) => deadlockAt(patient, host, true)),
    ...wordsIn([...command, ...args]).map((host) => deadlockAt(patient, host, false)),
  ];
  return deadlocks.find((one) => one !== undefined);
}

/**
 * A call to localhost that was meant for another pod, or for a container that starts only after this init container.
 * Without such a server, the call may just come before its own pod's server listens.
 */
export function whyLocalhostFails(patient: Patient, script: UsersView, container?: string): Cause | undefined {
  const { exam, pod, workload } = patient;
  const [, host, digits] = HOST_AND_PORT.exec(script.spec.to) ?? [];
  const isOwn = host === pod.status?.podIP || /^(localhost|127\.[\d.]+)$/.test(host ?? '');
  if (!isOwn || pod.spec.hostNetwork || script.total.answered > 0 || script.total.refused === 0) return undefined;
  const port = Number(digits);
  const subject = keyIn(workload);
  const fact = { say: 'localhost-is-own-pod', app: titleOf(subject), port: String(port) } as const;
  const { containers, initContainers = [] } = pod.spec;
  const [sidecar, server] = [initContainers, containers].map((some) =>
    some.find(({ name, ports }) => name !== container && ports?.some(({ containerPort }) => containerPort === port)),
  );
  const isInit = initContainers.some(({ name, restartPolicy }) => name === container && restartPolicy !== 'Always');
  if (isInit && server && !sidecar)
    return { subject, fact, details: [{ say: 'starts-after-init', container: server.name }] };
  const mayStart = (isInit ? initContainers : [...initContainers, ...containers]).filter(
    (one) => containers.includes(one) || one.restartPolicy === 'Always',
  );
  const service = exam
    .list<Service>('Service', pod.metadata.namespace)
    .find((one) => one.spec.ports?.some((its) => its.port === port) && one.spec.selector && !selects(one, patient));
  if (service === undefined || mayStart.length > (isInit ? 0 : 1)) return undefined;
  return { subject, fact, details: [{ say: 'service-has-port', service: nameOf(keyIn(service)) }] };
}

const selects = ({ spec: { selector } }: Service, { pod }: Patient): boolean =>
  selector !== undefined && matchesAll(selector, pod.metadata.labels);

/** A host that is only named in a command may merely be looked up, which works for every Service with a cluster IP. */
function deadlockAt(patient: Patient, host: string, hasFailed: boolean): Cause | undefined {
  const { exam, pod, workload } = patient;
  const [first = '', ...rest] = host.split('.');
  const ordinal = workload.kind === 'StatefulSet' ? ordinalIn(first, workload.metadata.name) : undefined;
  const [name = '', namespace = pod.metadata.namespace] = ordinal === undefined ? [first, ...rest] : rest;
  const service = exam.object<Service>(keyOf('Service', namespace, name));
  if (service === undefined || namespace !== pod.metadata.namespace || !selects(service, patient)) return undefined;
  if (!hasFailed && service.spec.clusterIP !== 'None') return undefined;
  const app = titleOf(keyIn(workload));
  if (ordinal !== undefined) {
    const own = ordinalIn(pod.metadata.name, workload.metadata.name) ?? 0;
    const { podManagementPolicy, replicas = 1, serviceName } = (workload as StatefulSet).spec;
    // An earlier pod that is not ready has a reason of its own.
    if (ordinal < own || ordinal >= replicas || serviceName !== name) return undefined;
    if (podManagementPolicy !== 'Parallel' && !exam.object(keyOf('Pod', namespace, first)))
      return { subject: keyIn(workload), fact: { say: 'peer-comes-later', app, pod: pod.metadata.name, peer: first } };
  }
  const subject = keyIn(service);
  if (service.spec.publishNotReadyAddresses || exam.readyEndpointsOf(subject).length > 0) return undefined;
  return {
    subject,
    fact: { say: 'waits-for-own-service', app, host, service: nameOf(subject) },
    repairs: [patching(service, 'merge', { spec: { publishNotReadyAddresses: true } })],
  };
}

function ordinalIn(pod: string, set: string): number | undefined {
  const digits = pod.startsWith(`${set}-`) ? pod.slice(set.length + 1) : '';
  return /^\d+$/.test(digits) ? Number(digits) : undefined;
}
