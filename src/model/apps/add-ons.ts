import type { KubernetesObject } from '../api/object.ts';
import { isProxy } from '../network/routes.ts';
import { podTemplateOf } from '../objects/references.ts';

const IMAGES = [
  'envoyproxy/gateway',
  'metallb/controller',
  'metallb/speaker',
  'nginx/nginx-gateway-fabric',
  'nginxinc/nginx-gateway-fabric',
  'orrery.local/gateway-controller',
  'ingress-nginx/kube-webhook-certgen',
];

/** Whether a workload brings requests into the cluster, or sets that up, and so is no part of an app. */
export function isAddOn(workload: KubernetesObject): boolean {
  const { image = '' } = podTemplateOf(workload)?.spec?.containers[0] ?? {};
  const repository = `/${image.replace(/[:@][^/]*$/, '')}`;
  return isProxy(workload) || IMAGES.some((one) => repository.endsWith(`/${one}`));
}
