/** What the pictures say about a server that an operator would run. */
import type { LabelSelector } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { selects } from '../../model/api/selectors.ts';
import { fieldsAt, listAt } from '../../model/api/unvalidated.ts';
import { type AppRole, SOFTWARE, serverOfChart } from '../../model/apps/known-images.ts';
import { releaseOf } from '../../model/helm/helm-release.ts';
import { keyOf } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { selectsLabels } from '../../model/objects/relations.ts';

/** The kind `Cluster` says little, so the start of its API group comes with it. */
const productOf = ({ kind, apiVersion }: KubernetesObject): string =>
  kind === 'Cluster' ? `${apiVersion.split('.')[0]} ${kind}` : kind;

/** Such as `clickhouse`. */
const productWordOf = (server: KubernetesObject): string =>
  productOf(server)
    .replace(/ ?(Cluster|Installation|Datacenter|Community|Failover|Replication)$/, '')
    .toLowerCase();

/** A name such as `main`, or that of the release, alone says nothing. The Prometheus operator puts the kind before it. */
export function nameOfServer(server: KubernetesObject): string {
  const { name } = server.metadata;
  const product = productWordOf(server);
  if (name.includes(product)) return name;
  if (server.apiVersion.startsWith('monitoring.coreos.com/')) return `${product}-${name}`;
  return name === releaseOf(server.metadata) ? `${name}-${product}` : name;
}

export function kindOfServer(server: KubernetesObject): string {
  const { replicas, instances, numberOfInstances } = fieldsAt(server, 'spec');
  const count = Number(replicas ?? instances ?? numberOfInstances);
  return productOf(server) + (count > 1 ? ` ×${count}` : '');
}

export function roleOfServer(server: KubernetesObject): AppRole | undefined {
  const product = productWordOf(server);
  return Object.entries(SOFTWARE).find(([name]) => product.includes(name))?.[1].role ?? serverOfChart(product)?.role;
}

/** The keys of the Services that its spec points to: the Alertmanagers of a Prometheus, or the database of a Kibana or a pooler. */
export function calledByServer(server: KubernetesObject): string[] {
  const named = (reference: unknown, suffix = ''): string[] => {
    const { name, namespace = server.metadata.namespace } = fieldsAt(reference);
    return typeof name === 'string' ? [keyOf('Service', String(namespace), name + suffix)] : [];
  };
  const spec = fieldsAt(server, 'spec');
  return [
    ...listAt(spec, 'alerting', 'alertmanagers').flatMap((one) => named(one)),
    ...listAt(spec, 'configuration', 'zookeeper', 'nodes').flatMap(({ host }) =>
      named({ name: String(host).replace(/^[^.]*-\d+\.|\..*/g, '') }),
    ),
    ...named(spec.elasticsearchRef, '-es-http'),
    ...named(spec.keeperClusterRef, '-keeper-headless'),
    ...(server.kind === 'Pooler' ? named(spec.cluster, '-rw') : []),
  ];
}

/** Whether the cluster has a Prometheus, and a ServiceMonitor or a PodMonitor that selects the workload. */
export function isScraped(store: ObjectStore, workload: KubernetesObject): boolean {
  if (store.list('Prometheus').length === 0) return false;
  const { namespace } = workload.metadata;
  const isWatched = (kind: string, labels: KubernetesObject['metadata']['labels']): boolean =>
    store.list(kind).some((monitor) => {
      const { any, matchNames = monitor.metadata.namespace } = fieldsAt(monitor, 'spec', 'namespaceSelector');
      const given = fieldsAt(monitor, 'spec', 'selector');
      // A definition that an import has assumed checks no types.
      const matchExpressions = listAt(given, 'matchExpressions').map((one) => ({
        ...one,
        values: [one.values ?? []].flat(),
      }));
      const selector = { matchLabels: fieldsAt(given, 'matchLabels'), matchExpressions } as unknown as LabelSelector;
      return (any === true || [matchNames].flat().includes(namespace)) && selects(selector, labels);
    });
  const labels = podTemplateOf(workload)?.metadata?.labels;
  return (
    isWatched('PodMonitor', labels) ||
    store
      .list('Service', namespace)
      .some((one) => selectsLabels(one, labels) && isWatched('ServiceMonitor', one.metadata.labels))
  );
}
