import { toRFC3339 } from '../../api/time.ts';
import { serviceFragments } from '../../os/network/fragments.ts';
import { isCurrent, type KubeProxyState, type Listener } from './state.ts';

interface HttpAnswer {
  readonly status: number;
  readonly body: string;
}

const USUAL_HEALTHZ: Listener = { port: 10_256, isLocal: false };

/** Where it serves /healthz; null if nowhere. */
export const healthzOf = ({ healthz = USUAL_HEALTHZ }: KubeProxyState): Listener | null => healthz;

/**
 * What kube-proxy answers to load balancers on a port of its machine; undefined when it does not listen there. The port
 * of a Service tells how many of its pods run here, shutting down ones not counted.
 * Source: kubernetes/pkg/proxy/healthcheck/service_health.go, proxy_health.go.
 */
export function healthOfProxy(
  state: KubeProxyState,
  port: number,
  now: number,
  isLoopback = false,
): HttpAnswer | undefined {
  const isHealthy = isCurrent(state, now);
  const healthz = healthzOf(state);
  if (port === healthz?.port) {
    if (healthz.isLocal && !isLoopback) return undefined;
    const currentTime = toRFC3339(now);
    const lastUpdated = isHealthy ? currentTime : toRFC3339(state.queuedAt);
    const { nodeEligible } = state;
    return answer(isHealthy && nodeEligible, { lastUpdated, currentTime, nodeEligible, healthy: isHealthy });
  }
  const node = { name: state.nodeName, ip: state.nodeIP, zone: state.zone };
  for (const { service, slices } of state.written.values()) {
    if (service.spec?.healthCheckNodePort !== port) continue;
    const [fragment] = serviceFragments(service, slices, node);
    const here = fragment?.port.endpoints.filter(({ nodeName, ready }) => ready && nodeName === node.name) ?? [];
    const { namespace, name } = service.metadata;
    const body = { service: { namespace, name }, localEndpoints: here.length, serviceProxyHealthy: isHealthy };
    return answer(isHealthy && here.length > 0, body);
  }
  return undefined;
}

const answer = (isWell: boolean, body: object): HttpAnswer => ({
  status: isWell ? 200 : 503,
  body: JSON.stringify(body),
});
