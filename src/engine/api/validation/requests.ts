import type { Binding, DeleteOptions, Scale } from '../../../model/api/generated/types.ts';
import type { FieldError } from '../status.ts';
import { atLeastZero, type Errors, invalid, required, unsupported } from './field.ts';

/** The body of a scale subresource. Source: pkg/apis/autoscaling/validation/validation.go (ValidateScale) */
export function validateScale(scale: Scale): FieldError[] {
  const errors: Errors = [];
  atLeastZero(errors, 'spec.replicas', scale.spec?.replicas);
  return errors;
}

/** The body of pods/binding. Source: pkg/apis/core/validation/validation.go (ValidatePodBinding) */
export function validatePodBinding(binding: Binding): FieldError[] {
  const errors: Errors = [];
  const { kind = '', name = '' } = binding.target ?? {};
  if (kind !== '' && kind !== 'Node') unsupported(errors, 'target.kind', kind, ['Node', '<empty>']);
  if (name === '') required(errors, 'target.name');
  return errors;
}

const POLICIES = ['Foreground', 'Background', 'Orphan'];

/**
 * What is wrong with the options of a deletion, beside its dry run, which every write may ask for.
 * Source: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go (ValidateDeleteOptions)
 */
export function validateDeleteOptions(options: DeleteOptions): FieldError[] {
  const errors: Errors = [];
  const { propagationPolicy, orphanDependents } = options;
  if (orphanDependents !== undefined && propagationPolicy !== undefined)
    invalid(
      errors,
      'propagationPolicy',
      propagationPolicy,
      'orphanDependents and deletionPropagation cannot be both set',
    );
  if (propagationPolicy !== undefined && !POLICIES.includes(propagationPolicy))
    unsupported(errors, 'propagationPolicy', propagationPolicy, [...POLICIES, 'nil']);
  return errors;
}
