/** What stands in a namespace's frame: each workload with its Services, and whatever else can be called or can route. */
import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Labels } from '../../../model/api/selectors.ts';
import { keyIn } from '../../../model/keys.ts';
import type { ObjectStore } from '../../../model/object-store.ts';
import { podTemplateOf } from '../../../model/references.ts';
import { selectsLabels } from '../../../model/relations.ts';
import { labelsLeftToApp, serversAmong, workloadsMeantBy } from '../../../model/selected-workloads.ts';
import { type App, byAge } from '../../kit/apps.ts';

/** A Service on the left edge of a card. */
export interface Port {
  /** The Service's key. Where it selects several workloads, the further ports have ids of their own. */
  readonly id: string;
  readonly key: string;
  readonly service: Service;
  /** It selects nothing, and this label of its selector is all that keeps it from the workload. */
  readonly differsIn?: string;
  /** A label of its selector that only the running app would set, and that no pod has. */
  readonly waitsFor?: string;
}

/** A workload, an Ingress, a Gateway, an HTTPRoute, a Service by itself, or any other object. */
export interface Unit {
  readonly id: string;
  readonly object: KubernetesObject;
  readonly app?: App;
  readonly ports: Port[];
  /** The frame in which it is drawn instead of its own: that of its callers, while its own namespace is folded. */
  readonly standsIn?: string;
  /** It is not in the cluster, and its object only holds its name. */
  readonly remote?: {
    readonly is: 'outside' | 'missing' | 'unset' | 'api';
    readonly isJoined: boolean;
    readonly callers: readonly string[];
  };
}

export const namespaceOf = ({ standsIn, object }: Unit): string => standsIn ?? object.metadata.namespace ?? '';

export const ROUTING_KINDS = ['Ingress', 'Gateway', 'HTTPRoute'];

/** The labels that an app's pods have or will have. */
export const labelsOf = ({ object }: App): Labels => podTemplateOf(object)?.metadata?.labels ?? {};

/** A selector may name a label that only the controller adds, such as a StatefulSet's pod name. */
export const selectsApp = (selector: KubernetesObject, app: App): boolean =>
  selectsLabels(selector, labelsOf(app)) || app.sample.some(({ metadata }) => selectsLabels(selector, metadata.labels));

export function unitsOf(
  store: ObjectStore,
  apps: readonly App[],
  services: readonly Service[],
  namespace: string,
): Unit[] {
  const workloads = apps.map((app) => ({ id: cardIdOf(app), object: app.object, app, ports: [] as Port[] }));
  const labels = apps.map(labelsOf);
  const objects = apps.map(({ object }) => object);
  const alone: Unit[] = [];
  for (const service of services.toSorted(byAge)) {
    const key = keyIn(service);
    // One label rules out most workloads, which keeps hundreds of them cheap.
    const [label = '', value] = Object.entries(service.spec.selector ?? {})[0] ?? [];
    const mayMatch = (app: App, i: number): boolean =>
      labels[i]?.[label] === value || app.sample.some(({ metadata }) => metadata.labels?.[label] === value);
    const selected = workloads.filter(({ app }, i) => mayMatch(app, i) && selectsApp(service, app));
    for (const [i, { id, ports }] of serversAmong(selected, ({ object }) => object).entries())
      ports.push({ id: i === 0 ? key : `${key}#${id}`, key, service });
    if (selected.length > 0) continue;
    const meant = workloadsMeantBy(service, objects);
    for (const [i, { id, ports, object }] of workloads.filter(({ object }) => meant.includes(object)).entries())
      ports.push({ id: i === 0 ? key : `${key}#${id}`, key, service, waitsFor: labelsLeftToApp(service, object)?.[0] });
    if (meant.length > 0) continue;
    const misses = workloads.filter(({ app }) => nearMiss(service, app) !== undefined);
    const near = misses.find(({ object }) => object.metadata.name === service.metadata.name) ?? misses[0];
    if (near === undefined) alone.push({ id: key, object: service, ports: [{ id: key, key, service }] });
    else near.ports.push({ id: key, key, service, differsIn: nearMiss(service, near.app) });
  }
  const routes = ROUTING_KINDS.flatMap((kind) => store.list(kind, namespace).toSorted(byAge)).map(plainUnit);
  return [...routes, ...workloads, ...alone];
}

/** A pod without a workload is drawn inside a card of its own, which needs another id than the pod. */
const cardIdOf = ({ key, object }: App): string => (object.kind === 'Pod' ? `card/${key}` : key);

export const plainUnit = (object: KubernetesObject): Unit => ({ id: keyIn(object), object, ports: [] });

/** The label of a selector that an app fails, if the Service is likely to be meant for that app. */
function nearMiss({ metadata, spec }: Service, app: App): string | undefined {
  if (spec.type === 'ExternalName' || app.object.kind.endsWith('Job')) return undefined;
  const labels = labelsOf(app);
  const wanted = Object.entries(spec.selector ?? {});
  const [failed, ...more] = wanted.filter(([name, value]) => labels[name] !== value);
  if (failed === undefined || more.length > 0) return undefined;
  const [name, value] = failed;
  const isMeant =
    metadata.name === app.object.metadata.name ||
    isMistyped(value, labels[name] ?? '') ||
    Object.values(labels).includes(value) ||
    (wanted.length > 1 && labels[name] === undefined);
  return isMeant ? name : undefined;
}

/** One begins with the other, or they differ only in two neighbouring letters. */
function isMistyped(one: string, other: string): boolean {
  const shorter = Math.min(one.length, other.length);
  let [start, end] = [0, 0];
  while (start < shorter && one[start] === other[start]) start++;
  while (start + end < shorter && one.at(-1 - end) === other.at(-1 - end)) end++;
  return start + end > 0 && (start === shorter || Math.max(one.length, other.length) - start - end <= 2);
}

/** Where a line ends at a card that has no Service. */
export const placeholderPort = (
  id: string,
  { name, namespace }: { readonly name: string; readonly namespace?: string },
  key = id,
): Port => ({
  id,
  key,
  service: { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec: {} },
});
