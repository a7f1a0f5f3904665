import type { Pod, RuntimeClass, Toleration } from '../../../../model/api/generated/types.ts';
import { deepEqual, extended } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import { current, spokenName } from '../server.ts';
import type { Admission, Plugin } from './plugin.ts';

const CLASSES = '/registry/runtimeclasses/';

/**
 * A pod that names a RuntimeClass gets what running it that way costs, and goes where it can be done.
 * Source: plugin/pkg/admission/runtimeclass/admission.go
 */
export const runtimeClass: Plugin = (handling, verb, object): Admission => {
  const { info, fresh } = handling;
  if (object.kind !== 'Pod' || verb !== 'create' || info.subresource !== '') return { object };
  const pod = object as Pod;
  const { runtimeClassName: name, overhead } = pod.spec;
  const refuse = (why: string): Admission => ({ status: forbidden(info.resource, spokenName(pod), why) });
  if (!name && overhead === undefined) return { object };
  const key = CLASSES + name;
  const found = name ? (current(handling, key) as RuntimeClass | undefined) : undefined;
  if (name && found === undefined) {
    // The cache may not know it yet, or not at all.
    return fresh.has(key) ? refuse(`pod rejected: RuntimeClass "${name}" not found`) : { keys: [key] };
  }
  const cost = found?.overhead?.podFixed;
  if (found?.overhead === undefined && overhead !== undefined)
    return refuse('pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead');
  if (overhead !== undefined && !deepEqual(overhead, cost))
    return refuse("pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
  const { nodeSelector: wanted = {}, tolerations = [] } = found?.scheduling ?? {};
  const { nodeSelector = {} } = pod.spec;
  for (const label in wanted) {
    const ours = wanted[label];
    const own = nodeSelector[label];
    if (own !== undefined && own !== ours)
      return refuse(
        `conflict: runtimeClass.scheduling.nodeSelector[${label}] = ${ours}; pod.spec.nodeSelector[${label}] = ${own}`,
      );
  }
  const spec = {
    ...(cost && { overhead: cost }),
    ...(Object.keys(wanted).length > 0 && { nodeSelector: { ...nodeSelector, ...wanted } }),
    ...(tolerations.length > 0 && { tolerations: merged(pod.spec.tolerations ?? [], tolerations) }),
  };
  return { object: extended(pod, { spec: extended(pod.spec, spec) }) };
};

/** The pod's own come first; what one of them says already is not said again. */
function merged(own: readonly Toleration[], more: readonly Toleration[]): Toleration[] {
  return [...own, ...more.filter((toleration) => !own.some((other) => deepEqual(other, toleration)))];
}
