import type { KubernetesObject } from '../api/object.ts';
import { podTemplateOf } from '../objects/references.ts';

/**
 * The ports at which others reach a workload's pods by the addresses of their nodes, or undefined if there are none.
 * With hostNetwork, that is whatever they listen on, so the list of declared ports may be empty.
 */
export function hostPortsOf(workload: KubernetesObject): number[] | undefined {
  const { containers = [], hostNetwork } = podTemplateOf(workload)?.spec ?? {};
  const ports = containers
    .flatMap(({ ports = [] }) => ports)
    .flatMap((one) =>
      hostNetwork ? one.containerPort : (!/^(127\.|::1$)/.test(one.hostIP ?? '') && one.hostPort) || [],
    );
  return hostNetwork || ports.length > 0 ? [...new Set(ports)].sort((a, b) => a - b) : undefined;
}
