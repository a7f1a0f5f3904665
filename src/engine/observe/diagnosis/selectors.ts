/** Why a Service's selector matches no pod, and which workload it may be meant for. */
import type { Deployment, Pod, Service, ServicePort } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Labels, matchesAll } from '../../../model/api/selectors.ts';
import { workloadsIn } from '../../../model/apps/app-map.ts';
import { releaseOf } from '../../../model/helm/helm-release.ts';
import { backendsOf } from '../../../model/network/routes.ts';
import { isIdle } from '../../../model/network/service-workloads.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { selectsLabels } from '../../../model/objects/relations.ts';
import { ALIKE, likenessOfTexts } from '../../../model/text/likeness.ts';
import { type Cause, labelsText, nameOf, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { scaling, selecting } from './repairs.ts';

const labelsOf = (workload: KubernetesObject): Labels => podTemplateOf(workload)?.metadata?.labels ?? {};

/** Undefined if it selects a pod, or something is going to create one. */
export function whyNoPodIsSelected(exam: Examination, service: Service): Cause | undefined {
  const { selector = {} } = service.spec;
  const { namespace } = service.metadata;
  const subject = keyIn(service);
  if (exam.list('Pod', namespace).some(({ metadata }) => matchesAll(selector, metadata.labels))) return undefined;
  const maker = WORKLOAD_KINDS.flatMap((kind) => exam.list(kind, namespace))
    .filter((one) => matchesAll(selector, labelsOf(one)))
    .sort((a, b) => (a.metadata.ownerReferences?.length ?? 0) - (b.metadata.ownerReferences?.length ?? 0))[0];
  if (maker !== undefined) {
    if (maker.kind.endsWith('Job') || !isIdle(exam.store, service)) return undefined;
    const isDaemonSet = maker.kind === 'DaemonSet';
    const fact = { say: 'scaled-to-zero', app: titleOf(keyIn(maker)), service: nameOf(subject), isDaemonSet } as const;
    return { subject: keyIn(maker), fact, repairs: isDaemonSet ? [] : [scaling(maker, 1)] };
  }
  const fact = { say: 'selector-matches-none', service: nameOf(subject), selector: labelsText(selector) } as const;
  const near = nearestTo(exam, service);
  if (near === undefined) return { subject, fact };
  const shared = Object.entries(labelsOf(near)).filter(([key]) => key in selector);
  const isOne = (near as Deployment).spec.replicas === 1;
  const labels = Object.fromEntries(shared.length > 0 ? shared : Object.entries(labelsOf(near)));
  return {
    subject,
    fact: { ...fact, near: titleOf(keyIn(near)), labels: labelsText(labels), ...(isOne && { isOne }) },
    repairs: near.metadata.namespace === namespace ? [selecting(service, labels)] : [],
  };
}

/** A workload with these labels in another namespace, one that no Service selects, or one whose labels are nearly these. */
function nearestTo(exam: Examination, { metadata, spec: { selector = {} } }: Service): KubernetesObject | undefined {
  const workloads = workloadsIn(exam.store).filter(
    (one) => !one.kind.endsWith('Job') && Object.keys(labelsOf(one)).length > 0,
  );
  const elsewhere = workloads.find((one) => matchesAll(selector, labelsOf(one)));
  const services = exam.list<Service>('Service', metadata.namespace);
  const isUnserved = (one: KubernetesObject): boolean => !services.some((other) => selectsLabels(other, labelsOf(one)));
  const neighbours = workloads.filter((one) => one.metadata.namespace === metadata.namespace);
  const likeness = (one: KubernetesObject): number => likenessOf(selector, labelsOf(one));
  const [misspelt] = neighbours.filter((one) => likeness(one) > ALIKE).sort((a, b) => likeness(b) - likeness(a));
  const unserved = neighbours.filter(isUnserved);
  // Among several, only the one that `kubectl expose` would have given this Service stands out.
  const lone = unserved.length === 1 ? unserved[0] : unserved.find((one) => one.metadata.name === metadata.name);
  return elsewhere ?? lone ?? misspelt;
}

/** That of the label that differs most. */
const likenessOf = (selector: Labels, labels: Labels): number =>
  Math.min(...Object.entries(selector).map(([key, value]) => likenessOfTexts(value, labels[key] ?? '')));

/**
 * Whether a chart has kept the Service of a part that is turned off: nothing leads to it from outside, and no workload
 * without a Service could have its port, as one would if the selector were wrong.
 */
export function isLeftOver({ store }: Examination, service: Service): boolean {
  const { metadata, spec } = service;
  const all = (kinds: readonly string[]): KubernetesObject[] =>
    kinds.flatMap((kind) => store.list(kind, metadata.namespace));
  const release = releaseOf(metadata);
  const pods = all(WORKLOAD_KINDS).flatMap((one) => (releaseOf(one.metadata) === release && podTemplateOf(one)) || []);
  const unserved = pods
    .filter((pod) => !all(['Service']).some((one) => selectsLabels(one, pod.metadata?.labels)))
    .map((pod) => pod.spec?.containers.flatMap(({ ports = [] }) => ports) ?? []);
  const isOffered = ({ port, targetPort = port }: ServicePort): boolean =>
    unserved.flat().some(({ name, containerPort }) => targetPort === name || targetPort === containerPort);
  return (
    release !== undefined &&
    pods.length > 0 &&
    spec.type === 'ClusterIP' &&
    !spec.ports?.some(isOffered) &&
    unserved.every((ports) => ports.length > 0) &&
    !all(['Ingress', 'HTTPRoute']).some((route) => backendsOf(route).some((one) => one.service === keyIn(service)))
  );
}

/** A StatefulSet's pod has its name only under the Service that `serviceName` names. `service` is a key. */
export function whyMemberHasNoName(exam: Examination, service: string, member: string): Cause | undefined {
  const { namespace, name } = splitKey(service);
  const pod = exam.object<Pod>(keyOf('Pod', namespace, member));
  const set = pod && exam.workloadOf(pod);
  if (set?.kind !== 'StatefulSet' || pod?.spec.subdomain === name) return undefined;
  const subject = keyIn(set);
  const serviceName = pod?.spec.subdomain || '""';
  return { subject, fact: { say: 'service-name-differs', app: titleOf(subject), serviceName, service: name, member } };
}
