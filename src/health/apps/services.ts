import type { Mirror } from '../../mirror/mirror.ts';
import type { Deployment, EndpointSlice, Pod, Service, ServicePort } from '../../model/api/generated/types.ts';
import { releaseOf } from '../../model/helm/helm-release.ts';
import { backendsOf } from '../../model/network/routes.ts';
import { isIdle } from '../../model/network/service-workloads.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { type ObjectStore, storeOf } from '../../model/objects/object-store.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import type { AppFact } from './line.ts';

type Labels = Readonly<Record<string, string>>;

/** Why nobody is behind a Service; undefined when somebody is, or when its pods are there but not ready. */
export function whyAlone(service: Service, mirror: Mirror): AppFact | undefined {
  const { metadata, spec } = service;
  const selector = spec?.selector;
  const { namespace = '', name = '' } = metadata;
  if (selector === undefined || Object.keys(selector).length === 0 || spec?.type === 'ExternalName') return undefined;
  const slices = mirror.slicesOfService(namespace, name).flatMap((key) => mirror.object<EndpointSlice>(key) ?? []);
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  // Callers of a headless Service connect straight to its pods, so a spare port harms nobody.
  if (endpoints.length > 0 && spec?.clusterIP === 'None' && slices.some(({ ports }) => ports?.length)) return undefined;
  if (endpoints.length > 0) return closedPort(slices, spec?.ports ?? []);
  const pods = mirror.keysOfKind('Pod').map((key) => mirror.object<Pod>(key) as Pod);
  const isMeant = ({ metadata: { labels = {} } }: Pod): boolean =>
    Object.entries(selector).every(([key, value]) => labels[key] === value);
  if (pods.some((pod) => pod.metadata.namespace === namespace && isMeant(pod))) return undefined;
  // What makes such pods is there: they come.
  const maker = WORKLOAD_KINDS.find((kind) =>
    mirror.keysOfKind(kind).some((key) => {
      const { metadata: own, spec: desired } = mirror.object<Deployment>(key) as Deployment;
      return (
        own.namespace === namespace && isMeant({ metadata: { labels: desired?.template?.metadata?.labels } } as Pod)
      );
    }),
  );
  if (maker !== undefined) {
    const isStopped = !maker.endsWith('Job') && isIdle(storeOf(mirror), service);
    return isStopped ? { say: 'scaled-to-zero', isDaemonSet: maker === 'DaemonSet' } : undefined;
  }
  if (isLeftOver(storeOf(mirror), service)) return undefined;
  const elsewhere = pods.find(isMeant);
  const text = textOf(selector);
  const neighbours = pods.filter((pod) => pod.metadata.namespace === namespace);
  // A Service is most likely meant for the app of its own name.
  const namesakes = neighbours.filter((pod) => pod.metadata.name.startsWith(`${name}-`));
  const near = elsewhere
    ? { label: text, namespace: elsewhere.metadata.namespace }
    : nearest(selector, namesakes.length > 0 ? namesakes : neighbours);
  return { say: 'selector-meets-none', selector: text, ...(near !== undefined && { near }) };
}

/**
 * Whether a chart has kept the Service of a part that is turned off: nothing leads to it from outside, and no workload
 * without a Service could have its port, as one would if the selector were wrong. A call to it fails in its own line.
 */
function isLeftOver(store: ObjectStore, service: Service): boolean {
  const { metadata, spec } = service;
  const all = (kinds: readonly string[]) => kinds.flatMap((kind) => store.list(kind, metadata.namespace));
  const release = releaseOf(metadata);
  const pods = all(WORKLOAD_KINDS).flatMap((one) => (releaseOf(one.metadata) === release && podTemplateOf(one)) || []);
  const unserved = pods
    .filter((pod) => !(all(['Service']) as Service[]).some((one) => selectsLabels(one, pod.metadata?.labels)))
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

/** A port that is named by the Service, but by none of the pods behind it. */
function closedPort(slices: readonly EndpointSlice[], ports: readonly ServicePort[]): AppFact | undefined {
  const closed = ports.find(
    ({ name: port = '', targetPort }) =>
      typeof targetPort === 'string' &&
      !slices.some((slice) =>
        slice.ports?.some(({ name = '', port: number }) => name === port && number !== undefined),
      ),
  );
  return closed && { say: 'port-meets-none', port: String(closed.targetPort) };
}

const textOf = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');

/** Labels with the selector's keys that pods do have: those that agree in most, then those whose text is most alike. */
function nearest(selector: Labels, pods: readonly Pod[]): { readonly label: string } | undefined {
  const keys = Object.keys(selector);
  const found = new Map<string, Labels>();
  for (const { metadata } of pods) {
    const { labels } = metadata;
    if (labels === undefined || !keys.every((key) => labels[key] !== undefined)) continue;
    const same = Object.fromEntries(keys.map((key) => [key, labels[key] as string]));
    found.set(textOf(same), same);
  }
  const likeness = (labels: Labels): number =>
    keys.reduce((sum, key) => sum + alike(selector[key] as string, labels[key] as string), 0);
  const best = [...found].sort(([a, one], [b, other]) => likeness(other) - likeness(one) || (a < b ? -1 : 1))[0];
  return best && { label: best[0] };
}

/** 1 for equal texts, and less the fewer letters they begin and end with alike. */
function alike(one: string, other: string): number {
  if (one === other) return 1;
  const longest = Math.max(one.length, other.length);
  let same = 0;
  while (one[same] !== undefined && one[same] === other[same]) same++;
  let end = 0;
  while (end < Math.min(one.length, other.length) - same && one.at(-1 - end) === other.at(-1 - end)) end++;
  return (same + end) / (longest + 1);
}
