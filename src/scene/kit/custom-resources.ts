import type { KubernetesObject } from '../../model/api/object.ts';
import { isBuiltIn } from '../../model/objects/references.ts';
import { operatorsIn } from '../../model/operators.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';

/** Custom resources of these kinds adjust how an app is served or watched, and are no part of its structure. */
export const EXTRA =
  /^((Service|Pod)Monitor|PrometheusRule|Middleware(TCP)?|Certificate|(Cluster)?Issuer|DestinationRule|AuthorizationPolicy|PeerAuthentication|(External|Sealed)Secret|(Cluster)?SecretStore|(Back|Front)endConfig|ManagedCertificate|VerticalPodAutoscaler)$/;

const MONITORING =
  /^((Service|Pod)Monitor|PrometheusRule|Probe|ScrapeConfig|AlertmanagerConfig|(Cluster)?PodMonitoring|PodLogs|VM(\w+Scrape|Rule|Probe)|Grafana(Dashboard|Datasource|Folder|AlertRuleGroup))$/;

/** It only tells a monitoring system what to scrape, alert on or show. Grafana's sidecar finds dashboards by a label. */
export const isMonitoring = ({ kind, metadata }: KubernetesObject): boolean =>
  MONITORING.test(kind) || (kind === 'ConfigMap' && metadata.labels?.grafana_dashboard !== undefined);

export const customResourcesIn = (state: ClusterState): KubernetesObject[] =>
  state.kinds().flatMap((kind) => {
    const keys = state.keysOfKind(kind);
    const first = state.object(keys[0] ?? '');
    return first === undefined || isBuiltIn(first) ? [] : objectsOf(state, keys);
  });

/**
 * A custom resource that shows no trace of a controller: it has no status, no finalizer, no owner and no children.
 * People's own controllers need leave none, so while one runs nothing is claimed.
 */
export function isUnattended(state: ClusterState, object: KubernetesObject): boolean {
  const { uid = '', finalizers, ownerReferences } = object.metadata;
  const hasStatus = Object.keys((object as { status?: object }).status ?? {}).length > 0;
  const hasTrace = hasStatus || finalizers || ownerReferences || state.ownedBy(uid).length > 0;
  return !isBuiltIn(object) && !hasTrace && operatorsIn(state).length === 0;
}
