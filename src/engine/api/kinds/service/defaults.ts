import type { Service, ServicePort } from '../../../../model/api/generated/types.ts';
import { fill, mapField, mapShared, put } from '../../share.ts';
import { isExternal } from './strategy.ts';

const SESSION_SECONDS = 10_800;

/** Source: pkg/apis/core/v1/defaults.go (SetDefaults_Service) */
export function defaultService(service: Service): Service {
  let spec = fill(service.spec, { type: 'ClusterIP', sessionAffinity: 'None' });
  if (spec.sessionAffinity === 'None') spec = put(spec, 'sessionAffinityConfig', undefined);
  else if (spec.sessionAffinity === 'ClientIP' && spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined)
    spec = put(spec, 'sessionAffinityConfig', { clientIP: { timeoutSeconds: SESSION_SECONDS } });
  spec = mapField(spec, 'ports', (list) => mapShared(list, defaultServicePort));
  if (isExternal(spec)) spec = fill(spec, { externalTrafficPolicy: 'Cluster' });
  if (spec.type !== 'ExternalName') spec = fill(spec, { internalTrafficPolicy: 'Cluster' });
  if (spec.type === 'LoadBalancer') spec = fill(spec, { allocateLoadBalancerNodePorts: true });
  const withSpec = put(service, 'spec', spec);
  if (service.status?.loadBalancer?.ingress === undefined) return withSpec;
  return mapField(withSpec, 'status', (status) =>
    mapField(status, 'loadBalancer', (balancer) =>
      mapField(balancer, 'ingress', (list) =>
        mapShared(list, (entry) => (entry.ip === undefined ? entry : fill(entry, { ipMode: 'VIP' }))),
      ),
    ),
  );
}

function defaultServicePort(port: ServicePort): ServicePort {
  const named = fill(port, { protocol: 'TCP' });
  const isSet = named.targetPort !== undefined && named.targetPort !== 0 && named.targetPort !== '';
  return isSet ? named : put(named, 'targetPort', named.port);
}
