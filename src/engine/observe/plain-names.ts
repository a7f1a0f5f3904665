/** Lessons and figures may call the sender and the target of requests by their plain names. */
import type { Ingress, Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { runsIngressNginx } from '../../model/network/routes.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import { workloadKeyOf } from '../../model/pods/workload-key.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { ANY_NODE, type UsersSpec } from '../../model/views/users.ts';
import { imageNamed } from '../components/runtime/images.ts';
import type { Kernel } from '../kernel/kernel.ts';

interface Cluster {
  readonly kernel: Kernel;
  list(kind: string): readonly KubernetesObject[];
}

const ADD_ON = /^(ingress-nginx|gateway-system)$/;

/** Those that neither Kubernetes nor an add-on has brought, oldest first. */
export const ownObjects = <T extends KubernetesObject>(cluster: Cluster, kind: string): T[] =>
  (cluster.list(kind) as T[])
    .filter(
      ({ metadata: { namespace = '', name } }) => !isSystemKey(keyOf(kind, namespace, name)) && !ADD_ON.test(namespace),
    )
    .sort((one, other) => (one.metadata.creationTimestamp ?? '').localeCompare(other.metadata.creationTimestamp ?? ''));

/** The name of its workload, or else its own. */
export const appNameOf = (pod: Pod): string => splitKey(workloadKeyOf(pod)).name;

export const namesOf = (names: readonly string[]): string => [...new Set(names)].slice(0, 12).join(', ') || 'none';

/** `web`, or `web.shop` in the namespace shop. */
function named<T extends KubernetesObject>(all: readonly T[], written: string, nameOf: (one: T) => string): T[] {
  return all.filter((one) => [nameOf(one), `${nameOf(one)}.${one.metadata.namespace}`].includes(written));
}

function senderIn(cluster: Cluster, from: string, path: string): string {
  if (from === 'outside' || from === ANY_NODE || from.startsWith('Pod/') || cluster.kernel.machines.has(from))
    return from;
  const name = from.replace(/^[^/]*\/(?:([^/]+)\/)?(.*)/, (_, namespace, own) =>
    namespace ? `${own}.${namespace}` : own,
  );
  const pods = ownObjects<Pod>(cluster, 'Pod').filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const found = [...named(pods, name, appNameOf), ...named(pods, name, ({ metadata }) => metadata.name)];
  const [first] = found;
  const refuse = (what: string): never => {
    throw new SetbackError({ why: 'refused', path, what });
  };
  if (first === undefined)
    return refuse(`the sender "${from}" does not exist. These have pods: ${namesOf(pods.map(appNameOf))}.`);
  if (found.some(({ metadata }) => metadata.namespace !== first.metadata.namespace))
    return refuse(`"${from}" exists in several namespaces. Write ${name}.${first.metadata.namespace}.`);
  return keyOf('Pod', first.metadata.namespace, first.metadata.name);
}

/** Undefined if what was `written` names the sender itself. */
function workloadIn(cluster: Cluster, written: string, sender: string | undefined): string | undefined {
  const pod = (cluster.list('Pod') as Pod[]).find((one) => keyIn(one) === sender);
  return pod && !written.includes(pod.metadata.name) ? workloadKeyOf(pod) : undefined;
}

/** Of the nodes that have an Ingress controller the first, or else the first of all. */
function nodeOfController(cluster: Cluster): string | undefined {
  const hosts = (cluster.list('Pod') as Pod[]).filter(runsIngressNginx).map(({ spec }) => spec.nodeName);
  const names = cluster.list('Node').map(({ metadata }) => metadata.name);
  return names.find((name) => hosts.includes(name)) ?? names[0];
}

/** The way in for a host that an Ingress or an HTTPRoute names. */
function entranceFor(cluster: Cluster, host: string): string | undefined {
  if (ownObjects<Ingress>(cluster, 'Ingress').some(({ spec }) => spec?.rules?.some((rule) => rule.host === host)))
    return `http://${nodeOfController(cluster)}`;
  type Route = KubernetesObject & {
    spec?: { hostnames?: string[]; parentRefs?: { name: string; namespace?: string }[] };
  };
  const route = ownObjects<Route>(cluster, 'HTTPRoute').find(({ spec }) => spec?.hostnames?.includes(host));
  const [parent] = route?.spec?.parentRefs ?? [];
  return parent && keyOf('Gateway', parent.namespace ?? route?.metadata.namespace, parent.name);
}

/** The same users as the engine takes them. Throws a `SetbackError` for a name that stands for nothing. */
export function usersIn(cluster: Cluster, { fromWorkload: written, ...users }: UsersSpec, path: string): UsersSpec {
  const from = users.from === undefined ? undefined : senderIn(cluster, users.from, path);
  const fromWorkload = written && workloadIn(cluster, written, from);
  const spec = { ...users, ...(from && { from }), ...(fromWorkload && { fromWorkload }) };
  const plain = spec.to.replace(/^(service|svc)\//, '').replace(/^Service\/(?=[^/]+$)/, '');
  const [, name, port, rest = ''] = /^([a-z\d][a-z\d.-]*)(?::(\d+))?(\/.*)?$/.exec(plain) ?? [];
  if (name === undefined) return spec;
  const entrance = entranceFor(cluster, name);
  if (entrance !== undefined) return { host: name, ...spec, to: entrance + rest };
  const home = from?.startsWith('Pod/') ? from.split('/')[1] : undefined;
  const services = ownObjects<Service>(cluster, 'Service');
  const found = named(services, name, ({ metadata }) => metadata.name);
  const service = found.find(({ metadata }) => metadata.namespace === (home ?? 'default')) ?? found[0];
  if (service === undefined && name.includes('.')) return { ...spec, to: `http://${plain}` };
  if (service === undefined) {
    const known = namesOf(services.map(({ metadata }) => metadata.name));
    throw new SetbackError({
      why: 'refused',
      path,
      what: `there is no Service "${name}". The Services are: ${known}.`,
    });
  }
  const { namespace, name: own } = service.metadata;
  if (home === undefined) return { ...spec, to: `Service/${namespace}/${own}${port ? `:${port}` : ''}${rest}` };
  // A pod calls a Service by its name, so it needs DNS too.
  const number = Number(port ?? service.spec.ports?.[0]?.port ?? 80);
  const host = namespace === home ? own : `${own}.${namespace}`;
  const isDatabase = ownObjects<Pod>(cluster, 'Pod').some(
    ({ metadata, spec: { containers } }) =>
      metadata.namespace === namespace &&
      selectsLabels(service, metadata.labels) &&
      containers.some(({ image = '' }) => imageNamed(image).speaks),
  );
  return {
    ...spec,
    to: isDatabase ? `tcp://${host}:${number}` : `http://${host}${number === 80 ? '' : `:${number}`}${rest}`,
  };
}
