import type { KubernetesObject } from '../../model/api/object.ts';

export const METRICS_VERSION = 'metrics.k8s.io/v1beta1';

/** Quantities by resource: `cpu` and `memory`. */
export type Usage = Readonly<Record<string, string>>;

/** What was used in the `window` that ended at `timestamp`. Source: staging/src/k8s.io/metrics/pkg/apis/metrics/v1beta1/types.go */
interface Measured extends KubernetesObject {
  readonly timestamp: string;
  readonly window: string;
}

export interface NodeMetrics extends Measured {
  readonly usage: Usage;
}

export interface PodMetrics extends Measured {
  readonly containers: readonly { readonly name: string; readonly usage: Usage }[];
}

/** What a path of the metrics API asks for; namespace and name are '' where it has none. */
export function metricsTarget(path: string): { plural: string; namespace: string; name: string } | undefined {
  const [, namespace = '', plural, name = ''] =
    /^\/apis\/metrics\.k8s\.io\/v1beta1(?:\/namespaces\/([^/]+))?\/(pods|nodes)(?:\/([^/]*))?$/.exec(path) ?? [];
  return plural === undefined ? undefined : { plural, namespace, name };
}
