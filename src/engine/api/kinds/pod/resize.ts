import type { Container, Pod, PodSpec, ResourceRequirements } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual, put } from '../../share.ts';
import { type Errors, forbidden, invalid } from '../../validation/field.ts';
import { preparePodForUpdate, qosClassOf } from './strategy.ts';
import { validatePod } from './validation.ts';

const LISTS = ['containers', 'initContainers'] as const;
const SIDES = ['requests', 'limits'] as const;

/** `pods/resize`: only resources and resize policies move. Source: pkg/registry/core/pod/strategy.go (podResizeStrategy) */
export function preparePodForResize(pod: Pod, old: Pod, version?: string): Pod {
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
  const spec = hasFeature(version, 'InPlacePodLevelResourcesVerticalScaling')
    ? put(old.spec, 'resources', pod.spec.resources)
    : old.spec;
  return preparePodForUpdate(put(put(old, 'metadata', metadata), 'spec', LISTS.reduce(resized, spec)), old);
}

/** Source: pkg/apis/core/validation/validation.go (ValidatePodResize) */
export function validatePodResize(errors: Errors, pod: Pod, old: Pod): void {
  if (old.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) {
    forbidden(errors, '[]', 'static pods cannot be resized');
    return;
  }
  validatePod(errors, pod);
  if (qosClassOf(pod.spec, errors.version) !== old.status?.qosClass)
    invalid(errors, 'spec', old.status?.qosClass ?? '', 'Pod QOS Class may not change as a result of resizing');
  if (SIDES.some((side) => pod.spec.resources?.[side] ?? old.spec.resources?.[side])) {
    if (!hasFeature(errors.version, 'InPlacePodLevelResourcesVerticalScaling')) {
      forbidden(
        errors,
        '[]',
        'resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled',
      );
      return;
    }
    validatePodLevel(errors, pod.spec.resources, old.spec.resources);
  }
  for (const list of LISTS) {
    const now = pod.spec[list] ?? [];
    const before = old.spec[list] ?? [];
    if (now.length !== before.length)
      forbidden(errors, `spec.${list}`, `${list} may not be added or removed on resize`);
    else
      for (const [i, container] of now.entries()) validateContainer(errors, list, i, container, before[i] as Container);
  }
}

function validateContainer(errors: Errors, list: string, i: number, now: Container, before: Container): void {
  const at = `spec.${list}[${i}]`;
  if (now.name !== before.name) forbidden(errors, `${at}.name`, `${list} may not be renamed or reordered on resize`);
  const changesPolicy = !deepEqual(now.resizePolicy, before.resizePolicy);
  if (!changesPolicy && deepEqual(now.resources, before.resources)) return;
  for (const side of sidesWithRemovals(now.resources, before.resources))
    forbidden(errors, `${at}.resources.${side}`, `resource ${side} cannot be removed`);
  const changesOthers = changesPolicy || !deepEqual(otherResources(now.resources), otherResources(before.resources));
  const runsOnce = list === 'initContainers' && now.restartPolicy !== 'Always';
  if (list === 'initContainers' && hasFeature(errors.version, 'InPlacePodVerticalScalingInitContainers')) {
    if (changesOthers)
      forbidden(errors, at, 'only cpu and memory resources for init or sidecar containers are mutable');
    if (runsOnce && now.resizePolicy?.some(({ restartPolicy }) => restartPolicy === 'RestartContainer'))
      forbidden(errors, at, 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized');
  } else if (runsOnce) forbidden(errors, 'spec', 'resources for non-sidecar init containers are immutable');
  else if (changesOthers) forbidden(errors, 'spec', 'only cpu and memory resources are mutable');
}

function validatePodLevel(errors: Errors, now?: ResourceRequirements, before?: ResourceRequirements): void {
  if (now === undefined) {
    forbidden(errors, 'spec.resources', 'pod-level resources cannot be removed');
    return;
  }
  for (const side of sidesWithRemovals(now, before))
    forbidden(errors, `spec.resources.${side}`, `pod-level resource ${side} cannot be removed`);
  if (!deepEqual(otherResources(now), otherResources(before)))
    forbidden(errors, 'spec', 'only cpu and memory resources are mutable at pod-level');
}

const sidesWithRemovals = (now?: ResourceRequirements, before?: ResourceRequirements): string[] =>
  SIDES.filter((side) => Object.keys(before?.[side] ?? {}).some((name) => now?.[side]?.[name] === undefined));

const otherResources = (resources?: ResourceRequirements): object[] =>
  SIDES.map((side) => ({ ...resources?.[side], cpu: '', memory: '' }));
