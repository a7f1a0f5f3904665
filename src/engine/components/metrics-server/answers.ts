import type { Pod, Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { addQuantities, quantityOf } from '../../../model/api/quantity.ts';
import { matches, parseSelector } from '../../../model/api/selectors.ts';
import { objectKey } from '../../api/client/informer.ts';
import type { ApiRequest, ApiResponse } from '../../api/client/messages.ts';
import { matchesFields, parseFieldSelector } from '../../api/kinds/field-selectors.ts';
import { METRICS_VERSION, metricsTarget, type NodeMetrics, type PodMetrics, type Usage } from '../../api/metrics.ts';
import { badRequest, methodNotAllowed, notFound, unknownResource } from '../../api/status.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Amounts } from '../../os/cri/usage.ts';
import type { MetricsServerState } from './state.ts';

type Answered = Pick<ApiResponse, 'status' | 'body'>;
type Metrics = NodeMetrics | PodMetrics;

const refusal = (body: Status): Answered => ({ status: body.code ?? 500, body });

/** To a probe, or to a request that the API server has passed on. Source: kubernetes-sigs/metrics-server pkg/api */
export function answer(
  state: MetricsServerState,
  { method, path, query = {}, accept }: ApiRequest,
  now: number,
): Answered {
  if (path.startsWith('/readyz') && state.nodes.size === 0)
    return { status: 500, body: '[-]metric-storage-ready failed: reason withheld\nreadyz check failed\n' };
  if (/^\/(ready|live|health)z/.test(path)) return { status: 200, body: 'ok' };
  const target = metricsTarget(path);
  if (target === undefined) return refusal(unknownResource());
  if (method !== 'GET' || query.watch === 'true') return refusal(methodNotAllowed());
  const parsed = parseSelector(query.labelSelector ?? '');
  if ('error' in parsed) return refusal(badRequest(parsed.error));
  const fields = parseFieldSelector(undefined, query.fieldSelector ?? '');
  if ('error' in fields) return refusal(badRequest(fields.error));
  const { plural, namespace, name } = target;
  const store = state.client.informers[plural]?.objects;
  const items = [...((namespace ? store?.by('namespace', namespace) : store?.values()) ?? [])]
    .filter(({ metadata }) => metadata.name === (name || metadata.name) && matches(parsed.selector, metadata.labels))
    .filter((object) => matchesFields(fields.terms, object))
    .sort((a, b) => (objectKey(a) < objectKey(b) ? -1 : 1))
    .flatMap((object) => metricsOf(state, object, now) ?? []);
  const kind = plural === 'pods' ? 'PodMetrics' : 'NodeMetrics';
  if (name && items.length === 0)
    return refusal(
      notFound({ group: 'metrics.k8s.io', plural: kind.toLowerCase() }, namespace ? `${namespace}/${name}` : name),
    );
  if (accept?.includes('as=Table')) return { status: 200, body: tableOf(items) };
  return {
    status: 200,
    body: name ? items[0] : { kind: `${kind}List`, apiVersion: METRICS_VERSION, metadata: {}, items },
  };
}

const usageOf = ({ millis, bytes }: Amounts): Usage => ({
  cpu: addQuantities(`${millis}m`, '0'),
  memory: quantityOf(bytes, 'BinarySI'),
});

/** A pod has figures once each of its containers has been looked at twice. */
function metricsOf(state: MetricsServerState, object: KubernetesObject, now: number): Metrics | undefined {
  const { name, namespace, labels, annotations, uid } = object.metadata;
  const node = state.nodes.get(namespace ? ((object as Pod).spec.nodeName ?? '') : name);
  if (node === undefined) return undefined;
  const metadata = {
    name,
    ...(namespace && { namespace }),
    creationTimestamp: toRFC3339(now),
    ...(labels && { labels }),
  };
  const head = (kind: string, windowMs: number) => ({
    kind,
    apiVersion: METRICS_VERSION,
    metadata,
    timestamp: toRFC3339(node.at),
    window: `${Math.round(windowMs) / 1000}s`,
  });
  if (!namespace) return { ...head('NodeMetrics', state.config.resolutionMs), usage: usageOf(node) };
  // On its node a static pod has another uid than its mirror in the API.
  const own = node.containers.filter(({ podUid }) => podUid === (annotations?.['kubernetes.io/config.mirror'] ?? uid));
  if (own[0] === undefined || own.some(({ windowMs }) => windowMs === 0)) return undefined;
  return {
    ...head('PodMetrics', own[0].windowMs),
    containers: own.map((one) => ({ name: one.name, usage: usageOf(one) })),
  };
}

function tableOf(items: readonly Metrics[]): object {
  const columnDefinitions = ['Name', 'cpu', 'memory', 'Window'].map((name) => ({
    name,
    type: 'string',
    format: name === 'Name' ? 'name' : '',
    priority: 0,
  }));
  const rows = items.map((object) => {
    const total = (resource: string): string =>
      ('usage' in object ? [object] : object.containers).reduce(
        (sum, { usage }) => addQuantities(usage[resource], sum),
        '0',
      );
    return { cells: [object.metadata.name, total('cpu'), total('memory'), object.window], object };
  });
  return { kind: 'Table', apiVersion: 'meta.k8s.io/v1', metadata: {}, columnDefinitions, rows };
}
