import type { Container, Pod, PodSpec } from '../../../../model/api/generated/types.ts';
import { deepEqual, put } from '../../share.ts';
import { type Errors, forbidden, invalid } from '../../validation/field.ts';
import { preparePodForUpdate, qosClassOf } from './strategy.ts';
import { validatePod } from './validation.ts';

const LISTS = ['containers', 'initContainers'] as const;
const SIDES = ['requests', 'limits'] as const;

/** `pods/resize`: only resources and resize policies move. Source: pkg/registry/core/pod/strategy.go (podResizeStrategy) */
export function preparePodForResize(pod: Pod, old: Pod): Pod {
  const resized = (spec: PodSpec, list: (typeof LISTS)[number]): PodSpec => {
    const containers = pod.spec[list]?.map((asked, i) => {
      const before = spec[list]?.[i];
      // What was added or renamed stays, to be refused.
      return before?.name === asked.name
        ? put(put(before, 'resources', asked.resources), 'resizePolicy', asked.resizePolicy)
        : asked;
    });
    return deepEqual(containers, spec[list]) ? spec : put(spec, list, containers);
  };
  const { resourceVersion, managedFields } = pod.metadata;
  const metadata = put(put(old.metadata, 'resourceVersion', resourceVersion), 'managedFields', managedFields);
  return preparePodForUpdate(put(put(old, 'metadata', metadata), 'spec', LISTS.reduce(resized, old.spec)), old);
}

/** Source: pkg/apis/core/validation/validation.go (ValidatePodResize) */
export function validatePodResize(errors: Errors, pod: Pod, old: Pod): void {
  if (old.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) {
    forbidden(errors, '[]', 'static pods cannot be resized');
    return;
  }
  validatePod(errors, pod);
  if (qosClassOf(pod.spec) !== old.status?.qosClass)
    invalid(errors, 'spec', old.status?.qosClass ?? '', 'Pod QOS Class may not change as a result of resizing');
  for (const list of LISTS) {
    const [now = [], before = []] = [pod.spec[list], old.spec[list]];
    if (now.length !== before.length)
      forbidden(errors, `spec.${list}`, `${list} may not be added or removed on resize`);
    else
      for (const [i, container] of now.entries()) validateContainer(errors, list, i, container, before[i] as Container);
  }
}

function validateContainer(errors: Errors, list: string, i: number, now: Container, before: Container): void {
  const at = `spec.${list}[${i}]`;
  if (now.name !== before.name) forbidden(errors, `${at}.name`, `${list} may not be renamed or reordered on resize`);
  if (deepEqual(now.resources, before.resources)) return;
  for (const side of SIDES)
    if (Object.keys(before.resources?.[side] ?? {}).some((name) => now.resources?.[side]?.[name] === undefined))
      forbidden(errors, `${at}.resources.${side}`, `resource ${side} cannot be removed`);
  const others = ({ resources }: Container): unknown =>
    SIDES.map((side) => ({ ...resources?.[side], cpu: '', memory: '' }));
  if (list === 'initContainers' && now.restartPolicy !== 'Always')
    forbidden(errors, 'spec', 'resources for non-sidecar init containers are immutable');
  else if (!deepEqual(others(now), others(before)))
    forbidden(errors, 'spec', 'only cpu and memory resources are mutable');
}
