/** What the files of earlier releases leave unsaid. */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';

/** Until 1.0 the calls between apps came from their specs, and a run did not say so. */
export const withSourceOfCalls = (act: Act): Act =>
  act?.act === 'ask' && act.users?.followsCalls ? { ...act, users: { callsFromSpecs: true, ...act.users } } : act;

/** Until c8ab79a5 every cluster was `lenient`, and a run did not say so. */
export const withLeniency = (options: ClusterOptions, statesLeniency: unknown): ClusterOptions =>
  statesLeniency === true ? options : { lenient: true, ...options };

/** Until 1.0.0 minikube made a cluster with kind's add-ons, and a run did not say so. `text` is that of the run. */
export const withMinikube = (options: ClusterOptions, statesMinikube: unknown, text: string): ClusterOptions =>
  statesMinikube === true || !text.includes('minikube') ? options : { ...options, formerMinikube: true };

/** Older runs installed the bundled ingress-nginx without its ConfigMap. Upstream's has a label with its version. */
export const isBundledConfigMap = ({ kind, metadata: { name, labels = {} } }: KubernetesObject): boolean =>
  kind === 'ConfigMap' &&
  name === 'ingress-nginx-controller' &&
  'app.kubernetes.io/component' in labels &&
  !('app.kubernetes.io/version' in labels);
