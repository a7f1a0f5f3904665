/** The Service that a container could not reach before it failed. What is wrong with that is the real cause. */

import type { Service } from '../../../model/api/generated/types.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import { callsOf } from '../../../model/apps/app-map.ts';
import { brokenAmong } from '../../../model/apps/broken-calls.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import { says } from '../../../model/says.ts';
import { serviceNamedBy } from './call-graph.ts';
import { type Cause, nameOf, reachedThrough, withDetails } from './cause.ts';
import { type Patient, runOf, serverBehind, specOf } from './container-run.ts';
import { isConnectionError, isMalformedAddress } from './logs.ts';
import { whyPodWaitsForItself } from './own-pod.ts';
import { whyCallFails } from './services.ts';

/** `service` is a key. That Service may not exist. */
interface Address {
  readonly service: string;
  readonly host: string;
  readonly port?: number;
}

export function withFailedCall(patient: Patient, cause: Cause): Cause {
  const { exam, pod, workload } = patient;
  const { fact, details = [] } = cause;
  if (!says(fact, 'container-exits', 'init-waits', 'init-stuck', 'probe-fails') || !('container' in fact)) return cause;
  const ofOwnPod = whyPodWaitsForItself(patient, cause, fact.container);
  if (ofOwnPod) return ofOwnPod;
  const from = keyIn(workload);
  const script = exam.users.find(({ isScript, name, failure }) => isScript && name === keyIn(pod) && failure);
  if (script && !/\/\/(localhost|\d)/.test(script.spec.to))
    return { ...cause, needs: { from, service: serviceNamedBy(exam, script), failure: script.failure } };
  const line = details.flatMap((one) => (one.say === 'log-says' ? one.line : [])).join(' ');
  const words = line.split(/[^\w.-]+/);
  const isSilent = fact.say !== 'probe-fails' && details.every((one) => says(one, 'log-says', 'runs-command'));
  const address =
    addressInComplaint(patient, line) ??
    callsOf(exam.store, workload).find(({ host }) => words.includes(host)) ??
    (isSilent && !/error|fatal/i.test(line) ? deadEndInCommand(patient, fact.container) : undefined);
  if (address === undefined) return cause;
  const { service } = address;
  const obstacle = obstacleTo(patient, address);
  if (obstacle) return reachedThrough(obstacle, service);
  const isEarly = fact.say === 'container-exits' && hasComeTooEarly(patient, fact.container, address);
  const told = isEarly ? withDetails(cause, { say: 'server-was-late', service: nameOf(service) }) : cause;
  return { ...told, needs: { from, service } };
}

/** What stops this caller alone. Whatever fails every caller of the Service is observed there. */
function obstacleTo({ exam, workload }: Patient, address: Address): Cause | undefined {
  const call = { ...address, exists: true, source: { in: 'command', text: address.host } } as const;
  const [broken] = brokenAmong(exam.store, [], workload, [call]);
  return broken && !/^(no-service|no-pods)$/.test(broken.because) ? whyCallFails(exam, broken) : undefined;
}

function hasComeTooEarly(patient: Patient, container: string, { service }: Address): boolean {
  const client = runOf(patient, container, 'EXITED')?.row;
  const server =
    patient.exam.readyEndpointsOf(service).length > 0 ? serverBehind(patient.exam, service)?.row : undefined;
  return (
    server?.state === 'RUNNING' &&
    client?.state === 'EXITED' &&
    server.startedAt + server.program.startMs > client.startedAt
  );
}

/** How programs name a host that they cannot look up, and one that they cannot connect to. */
const UNRESOLVED = /(?:bad address '|resolve host: |not found in upstream "|can't resolve '|can't find )([\w.-]+)/i;
const UNREACHED = /([\w.-]+)(?::| port )(\d+)\b|\(([\d.]+)\)/g;

export function addressInComplaint(patient: Patient, line: string): Address | undefined {
  if (!isConnectionError(line) || isMalformedAddress(line)) return undefined;
  const [, unresolved] = UNRESOLVED.exec(line) ?? [];
  if (unresolved) return addressOf(patient, unresolved);
  for (const [, host, port, ip = ''] of line.matchAll(UNREACHED)) {
    const address = addressOf(patient, host ?? ip);
    if (address) return port ? { ...address, port: Number(port) } : address;
  }
  return undefined;
}

const IN_CLUSTER = /^([a-z][a-z\d-]*)(?:\.([a-z\d-]+)(\.svc(?:\.cluster\.local)?)?)?\.?$/;

/** By a Service's name or cluster IP. A name with a dot is an outside host, unless its second part is a namespace. */
export function addressOf({ exam, pod }: Patient, host: string): Address | undefined {
  const owner = /^\d/.test(host) && exam.list<Service>('Service').find(({ spec }) => spec.clusterIP === host);
  if (owner) return { service: keyIn(owner), host };
  // The name of a StatefulSet's pod stands before that of its Service.
  const [, name, namespace, suffix] = IN_CLUSTER.exec(host.replace(/^[\w-]+-\d+\.(?=.)/, '')) ?? [];
  const isOwn = host === 'localhost' || pod.spec.hostAliases?.some(({ hostnames }) => hostnames?.includes(host));
  if (name === undefined || isOwn) return undefined;
  const isInside = !namespace || suffix || exam.object(keyOf('Namespace', '', namespace));
  return isInside ? { service: keyOf('Service', namespace ?? pod.metadata.namespace, name), host } : undefined;
}

/** For a container that has failed without a word: a Service that its command names, and that cannot answer it. */
function deadEndInCommand(patient: Patient, container: string): Address | undefined {
  const { exam, pod } = patient;
  const { command = [], args = [], env = [] } = specOf(pod, container) ?? {};
  const script = [...command, ...args].join(' ');
  const used = env.flatMap(({ name, value = '' }) => (script.includes(name) ? value : []));
  return [script, ...used]
    .flatMap((text) => text.split(/[^\w.-]+/).flatMap((host) => addressOf(patient, host) ?? []))
    .find((address) => {
      const selector = exam.object<Service>(address.service)?.spec.selector;
      if (selector === undefined || matchesAll(selector, pod.metadata.labels)) return false;
      return exam.readyEndpointsOf(address.service).length === 0 || obstacleTo(patient, address) !== undefined;
    });
}
