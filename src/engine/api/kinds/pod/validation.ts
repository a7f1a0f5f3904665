import type { Container, Pod, PodTemplateSpec } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual } from '../../share.ts';
import { type Errors, forbidden, required } from '../../validation/field.ts';
import { validateLabels } from '../../validation/labels.ts';
import { validateAnnotations } from '../../validation/metadata.ts';
import { MIRROR, validateAnnotationsUpdate, validatePodAnnotations, validateProfilesAgree } from './annotations.ts';
import { validateImageSpace } from './container.ts';
import { validatePodSpec } from './spec.ts';
import { internalDiff } from './spec-diff.ts';

/** A new Pod beside its metadata. Source: pkg/apis/core/validation/validation.go (ValidatePodCreate) */
export function validatePodCreate(errors: Errors, pod: Pod): void {
  const { spec } = pod;
  validatePod(errors, pod);
  if ((spec.ephemeralContainers ?? []).length > 0)
    forbidden(errors, 'spec.ephemeralContainers', 'cannot be set on create');
  if (spec.nodeName !== undefined && (spec.schedulingGates ?? []).length > 0)
    forbidden(errors, 'spec.nodeName', 'cannot be set until all schedulingGates have been cleared');
  validateProfilesAgree(errors, pod);
}

/** A Pod, with what templates are not asked for. Source: the same file (validatePodMetadataAndSpec) */
export function validatePod(errors: Errors, pod: Pod): void {
  const { spec } = pod;
  validatePodAnnotations(errors, pod);
  validatePodSpec(errors, 'spec', spec, pod);
  for (const [index, { projected, image }] of (spec.volumes ?? []).entries()) {
    const at = `spec.volumes[${index}]`;
    if (image !== undefined && !image.reference) required(errors, `${at}.image.reference`);
    if (spec.serviceAccountName !== undefined) continue;
    for (const [position, source] of (projected?.sources ?? []).entries())
      if (source.serviceAccountToken !== undefined)
        forbidden(
          errors,
          `${at}.projected.sources[${position}].serviceAccountToken`,
          'must not be specified when serviceAccountName is not set',
        );
  }
  for (const list of ['containers', 'initContainers'] as const) {
    const containers = spec[list];
    if (containers === undefined) continue;
    for (let index = 0; index < containers.length; index++)
      validateImageSpace(errors, `spec.${list}[${index}]`, containers[index] as Container);
  }
}

/** A template's metadata has no path of its own upstream, so neither has it here. Source: ValidatePodTemplateSpec */
export function validatePodTemplate(errors: Errors, at: string, template: PodTemplateSpec): void {
  validateLabels(errors, `${at}.labels`, template.metadata?.labels);
  validateAnnotations(errors, `${at}.annotations`, template.metadata?.annotations);
  validatePodSpec(errors, `${at}.spec`, template.spec ?? { containers: [] });
  for (const [index, { image }] of (template.spec?.volumes ?? []).entries())
    if (image && !image.reference && hasFeature(errors.version, 'TemplateImageVolumeReference'))
      required(errors, `${at}.spec.volumes[${index}].image.reference`);
  if ((template.spec?.ephemeralContainers ?? []).length > 0)
    forbidden(errors, `${at}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template');
}

/**
 * pods/ephemeralcontainers: debug containers can be added, and then neither changed nor taken away.
 * Source: pkg/apis/core/validation/validation.go (ValidatePodEphemeralContainersUpdate)
 */
export function validatePodDebugUpdate(errors: Errors, pod: Pod, old: Pod): void {
  if (old.metadata.annotations?.[MIRROR] !== undefined) {
    forbidden(errors, '[]', 'static pods do not support ephemeral containers');
    return;
  }
  validatePod(errors, pod);
  validateAnnotationsUpdate(errors, pod, old);
  const field = 'spec.ephemeralContainers';
  for (const before of old.spec.ephemeralContainers ?? []) {
    const name = JSON.stringify(before.name);
    const now = pod.spec.ephemeralContainers?.find((container) => container.name === before.name);
    if (now === undefined) forbidden(errors, field, `existing ephemeral containers ${name} may not be removed\n`);
    else if (!deepEqual(now, before))
      forbidden(
        errors,
        field,
        `existing ephemeral containers ${name} may not be changed\n${internalDiff('EphemeralContainer', before, now)}`,
      );
  }
}
