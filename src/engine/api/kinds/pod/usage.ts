import type { Container, Pod, PodSpec } from '../../../../model/api/generated/types.ts';
import { addQuantities, compareQuantities } from '../../../../model/api/quantity.ts';
import type { Usage } from '../kind.ts';

const COMPUTE = new Set(['cpu', 'memory', 'ephemeral-storage']);

/** Pods that have ended use nothing but their own existence. */
function isCharged(pod: Pod): boolean {
  const phase = pod.status?.phase;
  return phase !== 'Succeeded' && phase !== 'Failed';
}

/** Source: pkg/quota/v1/evaluator/core/pods.go */
export function podUsage(pod: Pod): Usage {
  if (!isCharged(pod)) return {};
  const usage: Record<string, string> = { pods: '1' };
  for (const [name, quantity] of Object.entries(podTotal(pod, 'requests'))) {
    usage[`requests.${name}`] = quantity;
    if (COMPUTE.has(name) || name.startsWith('hugepages-')) usage[name] = quantity;
  }
  for (const [name, quantity] of Object.entries(podTotal(pod, 'limits'))) {
    if (COMPUTE.has(name)) usage[`limits.${name}`] = quantity;
  }
  return usage;
}

/** Requests or limits of a pod as a whole. Source: staging/src/k8s.io/component-helpers/resource/helpers.go */
export function podTotal({ spec }: Pod, which: 'requests' | 'limits'): Record<string, string> {
  const total = containersTotal(spec, which);
  Object.assign(total, spec.resources?.[which]);
  for (const [name, quantity] of Object.entries(spec.overhead ?? {})) {
    if (which === 'requests' || total[name] !== undefined) add(total, { [name]: quantity });
  }
  return total;
}

/** The sum of a pod's containers, or what its start needs where that is more. */
export function containersTotal(
  { containers = [], initContainers = [] }: PodSpec,
  which: 'requests' | 'limits',
): Record<string, string> {
  const total: Record<string, string> = {};
  for (const container of containers) add(total, container.resources?.[which]);
  const sidecars: Record<string, string> = {};
  const start: Record<string, string> = {};
  for (const container of initContainers as Container[]) {
    const own = { ...container.resources?.[which] };
    if (container.restartPolicy === 'Always') {
      add(total, own);
      add(sidecars, own);
      raise(start, sidecars);
    } else {
      add(own, sidecars);
      raise(start, own);
    }
  }
  raise(total, start);
  return total;
}

function add(total: Record<string, string>, more: Usage | undefined): void {
  for (const [name, quantity] of Object.entries(more ?? {})) total[name] = addQuantities(total[name], quantity);
}

function raise(total: Record<string, string>, floor: Usage): void {
  for (const [name, quantity] of Object.entries(floor)) {
    if (compareQuantities(total[name], quantity) < 0) total[name] = quantity;
  }
}
