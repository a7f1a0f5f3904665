import type { Pod, PriorityClass } from '../../../../model/api/generated/types.ts';
import { kindNamed } from '../../../api/kinds/index.ts';
import { extended, put } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import { current, spokenName } from '../server.ts';
import type { Plugin } from './plugin.ts';

const CLASSES = '/registry/priorityclasses/';

/**
 * A pod's priority is that of its class, or of the default class.
 * Source: plugin/pkg/admission/priority/admission.go
 */
export const priority: Plugin = (handling, verb, object, old) => {
  if (object.kind !== 'Pod' || handling.info.subresource !== '') return { object };
  const pod = object as Pod;
  if (old !== undefined) return { object: withPriorityOf(old as Pod, pod) };
  if (verb !== 'create') return { object };
  const { objects } = handling.state;
  const { priorityClassName } = pod.spec;
  const refuse = (detail: string) => ({ status: forbidden(PODS, spokenName(pod), detail) });
  let found: PriorityClass | undefined;
  if (priorityClassName) {
    found = current(handling, CLASSES + priorityClassName) as PriorityClass | undefined;
    if (found === undefined) return refuse(`no PriorityClass with name ${priorityClassName} was found`);
  } else {
    for (const key of objects.keysBy('collection', CLASSES)) {
      const candidate = objects.get(key) as PriorityClass;
      if (candidate.globalDefault && (found === undefined || candidate.value < found.value)) found = candidate;
    }
  }
  const value = found?.value ?? 0;
  const preemptionPolicy = found?.preemptionPolicy ?? 'PreemptLowerPriority';
  if (pod.spec.priority !== undefined && pod.spec.priority !== value) {
    return refuse(
      `the integer value of priority (${pod.spec.priority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`,
    );
  }
  if (pod.spec.preemptionPolicy !== undefined && pod.spec.preemptionPolicy !== preemptionPolicy) {
    return refuse(
      `the string value of PreemptionPolicy (${pod.spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} from the given PriorityClass name`,
    );
  }
  const spec = extended(pod.spec, { priority: value, preemptionPolicy });
  if (found !== undefined && !priorityClassName) spec.priorityClassName = found.metadata.name;
  return { object: extended(pod, { spec }) };
};

/** Whoever sends a pod as it was written need not know what was filled in then. */
function withPriorityOf({ spec: old }: Pod, pod: Pod): Pod {
  let { spec } = pod;
  if (spec.priority === undefined) spec = put(spec, 'priority', old.priority);
  if (spec.preemptionPolicy === undefined) spec = put(spec, 'preemptionPolicy', old.preemptionPolicy);
  return put(pod, 'spec', spec);
}

const PODS = kindNamed('Pod') as { group: string; plural: string };
