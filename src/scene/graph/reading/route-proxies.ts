/** An app may bring the proxy that serves its routes. Its users then reach the routes through that workload. */
import type { Ingress } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Known } from '../../../model/apps/known-calls.ts';
import { imageNameOf } from '../../../model/apps/known-images.ts';
import { rulesOf } from '../../../model/network/route-rules.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';

const CONTROLLER = /^(?:(traefik)$|(haproxy|nginx)-ingress)/;

export function proxyOf(route: KubernetesObject, { workloads, behind }: Known): KubernetesObject | undefined {
  const { kind, apiVersion, metadata, spec } = route as Ingress;
  const ingressClass = spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'];
  const all = workloads.filter((one) => {
    // One without an account of its own gets its routes from a file.
    const { serviceAccountName, containers = [] } = podTemplateOf(one)?.spec ?? {};
    const product = CONTROLLER.exec(imageNameOf(containers[0]?.image))?.slice(1).join('');
    if (!serviceAccountName || !product) return false;
    if (rulesOf(route).some(({ service }) => behind.get(service)?.includes(one))) return false;
    if (kind !== 'Ingress') return apiVersion.startsWith(`${product}.`);
    const isOff = containers[0]?.args?.some((arg) => /kubernetesingress=false/i.test(arg));
    return !isOff && (ingressClass ?? product).includes(product);
  });
  const near = all.length > 1 ? all.filter((one) => one.metadata.namespace === metadata.namespace) : all;
  return near.length === 1 ? near[0] : undefined;
}
