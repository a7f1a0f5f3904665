import type { Service } from '../../model/api/generated/types.ts';
import { CLOUD_HOST, type CloudResponse } from '../api/client/cloud-api.ts';
import { balancerName, wantsBalancer } from '../components/controllers/cloud/balancer-spec.ts';
import type { Kernel } from '../kernel/kernel.ts';

/**
 * Why a Service still waits for its address, which no write of it says: the cloud's answer to the newest order
 * of its load balancer, or that order itself. Undefined when it does not wait, or nobody has asked.
 */
export function pendingAddress(kernel: Kernel, service: Service | undefined): number | undefined {
  if (service === undefined || !kernel.machines.has(CLOUD_HOST)) return undefined;
  if (!wantsBalancer(service) || service.status?.loadBalancer?.ingress?.length) return undefined;
  const wanted = balancerName(service);
  for (const { id, body } of kernel.log.backwards()) {
    const { action, name } = body as Partial<CloudResponse>;
    if (action === 'EnsureLoadBalancer' && name === wanted) return id;
  }
  return undefined;
}
