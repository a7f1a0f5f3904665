/** What the files of earlier releases leave unsaid. */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ClusterOptions } from '../../model/cluster.ts';

/** Until c8ab79a5 every cluster was `lenient`, and a run did not say so. */
export const withLeniency = (options: ClusterOptions, statesLeniency: unknown): ClusterOptions =>
  statesLeniency === true ? options : { lenient: true, ...options };

/** Older runs installed the bundled ingress-nginx without its ConfigMap. Upstream's has a label with its version. */
export const isBundledConfigMap = ({ kind, metadata: { name, labels = {} } }: KubernetesObject): boolean =>
  kind === 'ConfigMap' &&
  name === 'ingress-nginx-controller' &&
  'app.kubernetes.io/component' in labels &&
  !('app.kubernetes.io/version' in labels);
