import type { Container, Pod, PodSpec } from '../../../../model/api/generated/types.ts';
import { deepEqual, put } from '../../share.ts';
import { type Errors, forbidden, invalid } from '../../validation/field.ts';
import { internalForm } from '../internal-form.ts';
import { validateAnnotationsUpdate } from './annotations.ts';
import { validateTolerations } from './scheduling.ts';
import { MAX_INT32 } from './spec.ts';
import { podSpecDiff } from './spec-diff.ts';
import { validatePod } from './validation.ts';

/**
 * What may change in a Pod that exists: images, deadlines, added tolerations, removed gates.
 * Source: pkg/apis/core/validation/validation.go (ValidatePodUpdate)
 */
export function validatePodUpdate(errors: Errors, pod: Pod, old: Pod): void {
  validateAnnotationsUpdate(errors, pod, old);
  if (pod.spec === old.spec && pod.metadata.annotations === old.metadata.annotations) return;
  validatePod(errors, pod);
  if (deepEqual(pod.spec, old.spec)) return;
  for (const list of ['containers', 'initContainers'] as const)
    if ((pod.spec[list]?.length ?? 0) !== (old.spec[list]?.length ?? 0)) {
      forbidden(errors, `spec.${list}`, 'pod updates may not add or remove containers');
      return;
    }
  if (!validateDeadlineUpdate(errors, pod.spec.activeDeadlineSeconds, old.spec.activeDeadlineSeconds)) return;
  validateTolerationsUpdate(errors, pod.spec, old.spec);
  const gates = (old.spec.schedulingGates ?? []).map((gate) => gate.name);
  for (const [index, gate] of (pod.spec.schedulingGates ?? []).entries())
    if (!gates.includes(gate.name))
      forbidden(
        errors,
        `spec.schedulingGates[${index}].name`,
        `only deletion is allowed, but found new scheduling gate '${gate.name}'`,
      );
  const isGated = gates.length > 0;
  if (isGated) validatePlacementUpdate(errors, pod.spec, old.spec);
  const munged = withOldMutableFields(pod.spec, old.spec, isGated);
  if (deepEqual(munged, old.spec)) return;
  forbidden(errors, 'spec', `${MUTABLE_FIELDS}\n${podSpecDiff(old.spec, munged, errors.version)}`);
}

const MUTABLE_FIELDS =
  'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)';

/** Whether the rest of the Pod is still worth a look. */
function validateDeadlineUpdate(errors: Errors, now: number | undefined, before: number | undefined): boolean {
  const field = 'spec.activeDeadlineSeconds';
  if (now === undefined) {
    if (before !== undefined) invalid(errors, field, null, 'must not update from a positive integer to nil value');
    return true;
  }
  if (now < 0 || now > MAX_INT32) invalid(errors, field, now, `must be between 0 and ${MAX_INT32}, inclusive`);
  else if (before !== undefined && before < now)
    invalid(errors, field, now, 'must be less than or equal to previous value');
  else return true;
  return false;
}

function validateTolerationsUpdate(errors: Errors, spec: PodSpec, old: PodSpec): void {
  const same = (a: object, b: object) =>
    deepEqual({ ...a, tolerationSeconds: undefined }, { ...b, tolerationSeconds: undefined });
  const lost = (old.tolerations ?? []).some((before) => !(spec.tolerations ?? []).some((now) => same(before, now)));
  if (lost)
    forbidden(errors, 'spec.tolerations', 'existing toleration can not be modified except its tolerationSeconds');
  else validateTolerations(errors, 'spec.tolerations', spec.tolerations);
}

const ONLY_ADDITIONS = 'only additions are allowed (no mutations or deletions)';

/** While a Pod is gated, its placement may be narrowed. Source: validateNodeSelectorMutation, validateNodeAffinityMutation */
function validatePlacementUpdate(errors: Errors, spec: PodSpec, old: PodSpec): void {
  const isNarrowed = Object.entries(old.nodeSelector ?? {}).every(([key, value]) => spec.nodeSelector?.[key] === value);
  if (!isNarrowed)
    invalid(
      errors,
      'spec.nodeSelector',
      spec.nodeSelector ?? null,
      'only additions to spec.nodeSelector are allowed (no mutations or deletions)',
    );
  const path = 'requiredDuringSchedulingIgnoredDuringExecution';
  const before = old.affinity?.nodeAffinity?.[path]?.nodeSelectorTerms ?? [];
  const nowGiven = spec.affinity?.nodeAffinity?.[path]?.nodeSelectorTerms;
  const now = nowGiven ?? [];
  const field = `spec.affinity.nodeAffinity.${path}.nodeSelectorTerms`;
  if (before.length === 0) return;
  if (now.length !== before.length) {
    invalid(
      errors,
      field,
      internalForm('NodeSelectorTerm', nowGiven),
      'no additions/deletions to non-empty NodeSelectorTerms list are allowed',
    );
    return;
  }
  for (const [index, term] of before.entries())
    for (const key of ['matchExpressions', 'matchFields'] as const) {
      const list = now[index]?.[key] ?? [];
      if (!(term[key] ?? []).every((rule, position) => deepEqual(rule, list[position])))
        invalid(errors, `${field}[${index}]`, internalForm('NodeSelectorTerm', now[index]), ONLY_ADDITIONS);
    }
}

/** The new spec, but for the fields that may change: what then differs may not. */
function withOldMutableFields(spec: PodSpec, old: PodSpec, isGated: boolean): PodSpec {
  const withImages = <List extends 'containers' | 'initContainers'>(list: List) =>
    spec[list]?.map((container, index) =>
      put(container, 'image', (old[list]?.[index] as Container | undefined)?.image),
    );
  const munged: PodSpec = { ...spec, containers: withImages('containers') ?? [] };
  const keep = <Key extends keyof PodSpec>(key: Key) => {
    if (old[key] === undefined) delete munged[key];
    else munged[key] = old[key];
  };
  if (spec.initContainers !== undefined) munged.initContainers = withImages('initContainers');
  keep('activeDeadlineSeconds');
  keep('tolerations');
  keep('schedulingGates');
  if ((old.terminationGracePeriodSeconds ?? 0) < 0 && spec.terminationGracePeriodSeconds === 1)
    keep('terminationGracePeriodSeconds');
  if (!isGated) return munged;
  keep('nodeSelector');
  const before = old.affinity?.nodeAffinity;
  if (deepEqual(spec.affinity?.nodeAffinity, before)) return munged;
  const { nodeAffinity: _now, ...others } = spec.affinity ?? {};
  if (before !== undefined) munged.affinity = { ...others, nodeAffinity: before };
  else if (old.affinity === undefined && Object.keys(others).length === 0) delete munged.affinity;
  else munged.affinity = others;
  return munged;
}
