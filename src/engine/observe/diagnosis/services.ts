/** Services that lead nowhere, and calls that cannot succeed, whether or not anybody makes them just now. */

import type { EndpointSlice, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { workloadsIn } from '../../../model/apps/app-map.ts';
import { type BrokenCall, brokenAmong, brokenCalls, namespaceWith } from '../../../model/apps/broken-calls.ts';
import { aliasedBy, callId, type InferredCall, isServiceName } from '../../../model/apps/calls.ts';
import { dataServerAt } from '../../../model/apps/known-images.ts';
import { operatedAt } from '../../../model/apps/operated.ts';
import { releaseOf } from '../../../model/helm/helm-release.ts';
import { portText } from '../../../model/network/listeners.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { selectsLabels } from '../../../model/objects/relations.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { says } from '../../../model/says.ts';
import type { Fact, FindingFact } from '../../../words/facts.ts';
import { listenersOf } from '../listeners.ts';
import { type Cause, nameOf, type Observation, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { blockedBy } from './policies.ts';
import { patching, restarting } from './repairs.ts';
import { observeRoutes } from './routes.ts';
import { isLeftOver, whyMemberHasNoName, whyNoPodIsSelected } from './selectors.ts';

export const CLUSTER_DNS = keyOf('Service', 'kube-system', 'kube-dns');

export function observeServices(exam: Examination): Observation[] {
  const services = exam
    .list<Service>('Service')
    .filter((one) => !isSystemKey(keyIn(one)) || keyIn(one) === CLUSTER_DNS);
  const listeners = listenersOf(exam.kernel, exam.list<EndpointSlice>('EndpointSlice'));
  const isOnlyInTemplate = ({ from, service }: BrokenCall): boolean => {
    const caller = from === service ? undefined : exam.object(from);
    const made = caller ? exam.calls.ofPods(caller) : [];
    if (caller === undefined || made.length === 0) return false;
    return !brokenAmong(exam.store, listeners, caller, made).some((one) => one.service === service);
  };
  return [
    ...services.flatMap((service) => ofService(exam, service) ?? []),
    ...brokenCalls(exam.store, listeners, (caller) => exam.calls.of(caller)).map((call) =>
      isOnlyInTemplate(call) ? ofLaterCall(exam, call) : ofCall(exam, call),
    ),
    ...workloadsIn(exam.store).flatMap((caller) =>
      brokenAmong(exam.store, listeners, caller, exam.calls.afterRestart(caller)).map((call) =>
        ofLaterCall(exam, call),
      ),
    ),
    ...observeRoutes(exam),
  ];
}

/** Undefined when pods are behind it, even if they are not ready. */
export function whyServiceIsEmpty(exam: Examination, service: Service): Cause | undefined {
  const subject = keyIn(service);
  const { selector = {}, type, clusterIP, ports = [] } = service.spec;
  if (Object.keys(selector).length === 0 || type === 'ExternalName') return undefined;
  const slices = exam.slicesOf(subject);
  if (!slices.some(({ endpoints }) => endpoints?.length)) return whyNoPodIsSelected(exam, service);
  // Callers of a headless Service connect straight to its pods, so a spare port harms nobody.
  if (clusterIP === 'None' && slices.some((slice) => slice.ports?.length)) return undefined;
  const served = slices.flatMap((slice) => slice.ports ?? []).filter(({ port }) => port !== undefined);
  const unserved = ports.find(
    ({ name = '', targetPort }) => typeof targetPort === 'string' && !served.some((one) => (one.name ?? '') === name),
  );
  const port = String(unserved?.targetPort);
  return unserved && { subject, fact: { say: 'port-name-missing', service: nameOf(subject), port } };
}

function ofService(exam: Examination, service: Service): Observation | undefined {
  const at = keyIn(service);
  const cause = whyServiceIsEmpty(exam, service);
  if (cause === undefined || operatedAt(exam.store, at)) return undefined;
  const { say } = cause.fact;
  if (say === 'selector-matches-none' && isLeftOver(exam, service)) return undefined;
  const fact = { say: say === 'port-name-missing' ? 'service-closed' : 'service-alone', service: nameOf(at) } as const;
  // In a chart, it may still belong to a part that is turned off.
  const mayBeMeant = say === 'scaled-to-zero' || (say === 'selector-matches-none' && releaseOf(service.metadata));
  return { at, symptom: { of: at, fact }, harm: mayBeMeant ? 'waits' : 'fails', cause };
}

function ofCall(exam: Examination, call: BrokenCall): Observation {
  const { from, service, because, pod, listens } = call;
  const isOfAll = from === service;
  const fact: Fact =
    because === 'closed' && pod !== undefined
      ? { say: 'service-partly-closed', service: nameOf(service) }
      : { say: 'app-cut-off', service: nameOf(service), ...(!isOfAll && { app: nameOf(from) }) };
  const cause = withOldSetting(exam, from, service, whyCallFails(exam, call));
  const called = exam.object<Service>(service);
  // An app may name a Service for a feature that it can do without, which a chart may install with no replicas.
  const isOff =
    cause.fact.say === 'scaled-to-zero' && releaseOf(called?.metadata) && !called?.spec.ports?.some(dataServerAt);
  return {
    at: from,
    ...(!isOfAll && { calling: service }),
    symptom: { of: isOfAll ? service : callId(from, service), fact },
    harm: because === 'no-service' || isOff || listens === 'assumed' ? 'waits' : 'fails',
    cause,
  };
}

/** A ConfigMap, a Secret or a pod template has an address that cannot work, which the running pods have not read yet. */
function ofLaterCall(exam: Examination, call: BrokenCall): Observation {
  const { from, service } = call;
  const cause = whyCallFails(exam, call);
  const fact = { say: 'breaks-on-restart', app: titleOf(from), service: nameOf(service) } as const;
  return {
    at: from,
    harm: 'waits',
    cause: { subject: cause.subject, fact, details: [cause.fact, ...(cause.details ?? [])] },
  };
}

/** If the failing address is one that its ConfigMap or Secret no longer has, the pods' age is the cause. */
export function withOldSetting(exam: Examination, from: string | undefined, service: string, cause: Cause): Cause {
  const caller = from === undefined ? undefined : exam.object(from);
  const old = caller && exam.calls.outdated(caller).find((call) => aliasedBy(exam.store, call.service) === service);
  if (caller === undefined || old === undefined || !says(cause.fact, ...OF_ADDRESS)) return cause;
  const subject = keyIn(caller);
  const holder = titleOf(holderKeyOf(subject, old.source));
  return {
    subject,
    fact: { say: 'pods-keep-old-setting', app: titleOf(subject), setting: old.source.text, holder },
    details: [cause.fact],
    repairs: restarting(caller, exam.kernel.now),
  };
}

/** What can be wrong with an address, rather than with the server that it leads to. */
const OF_ADDRESS = ['service-missing', 'service-lacks-port', 'address-leads-nowhere', 'call-impossible'] as const;

const holderKeyOf = (from: string, { secret, configMap = '' }: InferredCall['source']): string =>
  keyOf(secret ? 'Secret' : 'ConfigMap', splitKey(from).namespace, secret ?? configMap);

export function missingService(exam: Examination, from: string, subject: string): Cause {
  // Pods ask it because their kubelet says so, and never by its name.
  if (subject === CLUSTER_DNS) return { subject, fact: { say: 'dns-service-missing' } };
  const caller = exam.object(from);
  const calls = caller
    ? [...exam.calls.ofPods(caller), ...exam.calls.of(caller), ...exam.calls.afterRestart(caller)]
    : [];
  const call = calls.find(({ service }) => aliasedBy(exam.store, service) === subject);
  const { name } = splitKey(subject);
  if (!isServiceName(name))
    return {
      subject: from,
      fact: { say: 'address-leads-nowhere', app: titleOf(from), address: name },
      details: call ? holderOf(exam, from, call) : [],
    };
  const isAlias = call !== undefined && call.service !== subject;
  const elsewhere = isAlias ? undefined : namespaceWith(exam.store, name);
  const fact = { say: 'service-missing', app: titleOf(from), service: nameOf(subject) } as const;
  return {
    subject,
    fact: { ...fact, ...(elsewhere && { elsewhere }) },
    details: [
      ...(call ? holderOf(exam, from, call) : []),
      ...(isAlias || elsewhere ? [] : namesakeOf(exam, caller, subject)),
    ],
  };
}

/** As in Docker Compose, people call a container or a workload by its own name, which DNS does not know. */
function namesakeOf(exam: Examination, caller: KubernetesObject | undefined, missing: string): FindingFact[] {
  const { namespace, name } = splitKey(missing);
  const named = workloadsIn(exam.store).find(
    ({ metadata }) => metadata.name === name && metadata.namespace === namespace,
  );
  if (named === undefined) {
    const containers = (caller && podTemplateOf(caller)?.spec.containers) ?? [];
    const isBeside = containers.length > 1 && containers.some((one) => one.name === name);
    return isBeside ? [{ say: 'name-of-container', container: name }] : [];
  }
  const labels = podTemplateOf(named)?.metadata?.labels;
  const service = exam.list<Service>('Service', namespace).find((one) => selectsLabels(one, labels));
  return service ? [{ say: 'name-of-workload', app: titleOf(keyIn(named)), service: nameOf(keyIn(service)) }] : [];
}

/** The object that has the address, if that is not the caller itself. */
function holderOf(exam: Examination, from: string, { service, source }: InferredCall): FindingFact[] {
  const alias = exam.object<Service>(service)?.spec.externalName;
  if (alias) return [{ say: 'address-in', holder: titleOf(service), setting: `ExternalName ${alias}` }];
  if ((source.secret ?? source.configMap) === undefined) return [];
  return [{ say: 'address-in', holder: titleOf(holderKeyOf(from, source)), setting: source.text }];
}

/** A traffic policy is one finding, whether the objects show it or a request does. */
export const localPolicyOf = (service: string): Pick<Cause, 'subject' | 'group'> => ({
  subject: service,
  group: `${service} only-local-pods`,
});

export function whyCallFails(exam: Examination, { from, service: key, policy = '', ...reason }: BrokenCall): Cause {
  const called = exam.object<Service>(key);
  const app = titleOf(from);
  const service = nameOf(key);
  const impossible: Cause = {
    subject: from,
    fact: { say: 'call-impossible', app, service },
    details: [{ say: 'call-broken', ...reason }],
  };
  switch (reason.because) {
    case 'no-service':
      return missingService(exam, from, key);
    case 'no-port': {
      const ports = called?.spec.ports?.map(({ port, protocol }) => portText(port, protocol)).join(', ') ?? '';
      return { subject: key, fact: { say: 'service-lacks-port', app, service, port: String(reason.port), ports } };
    }
    case 'policy':
      return blockedBy(exam, policy, from === key ? undefined : from, key);
    case 'dns':
      return { subject: policy, fact: { say: 'policy-blocks-dns', policy: nameOf(policy), app } };
    case 'no-pods':
      return (called && whyServiceIsEmpty(exam, called)) ?? emptyService(called, key, from);
    case 'no-dns':
      return { ...impossible, subject: CLUSTER_DNS, needs: { from, service: CLUSTER_DNS } };
    case 'closed': {
      const { target = '', open = '', listens = 'nowhere', pod } = reason;
      const fact = { say: 'port-closed', service, target, open, listens, ...(pod && { pod }) } as const;
      // A program that listens nowhere may be about to crash again.
      if (listens === 'nowhere') return { subject: key, fact, needs: { service: key } };
      return { subject: key, fact, repairs: called && !pod ? retargeting(called, target, open) : [] };
    }
    case 'no-member':
      return whyMemberHasNoName(exam, key, reason.pod ?? '') ?? impossible;
    case 'not-local':
      return { ...impossible, ...localPolicyOf(key) };
    default:
      return impossible;
  }
}

/** With a selector, its last pods are still ending, or have labels that no template has. */
function emptyService(called: Service | undefined, subject: string, from: string): Cause {
  const service = nameOf(subject);
  if (called?.spec.selector === undefined) return { subject, fact: { say: 'service-without-selector', service } };
  return { subject, fact: { say: 'service-without-endpoints', service }, needs: { from, service: subject } };
}

function retargeting(service: Service, target: string, open: string): Repair[] {
  const index = service.spec.ports?.findIndex(({ port, targetPort = port }) => String(targetPort) === target) ?? -1;
  if (index < 0 || service.spec.clusterIP === 'None') return [];
  return (open.match(/\d+/g) ?? []).map((port) =>
    patching(service, 'json', [{ op: 'replace', path: `/spec/ports/${index}/targetPort`, value: Number(port) }]),
  );
}
