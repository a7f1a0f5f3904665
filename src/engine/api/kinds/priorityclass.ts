import type { PriorityClass } from '../../../model/api/generated/types.ts';
import { fill } from '../share.ts';
import { type Errors, forbidden, IMMUTABLE, invalid, required, unsupported } from '../validation/field.ts';
import { created } from './columns.ts';
import { kind } from './kind.ts';

export const priorityClass = kind<PriorityClass>('scheduling.k8s.io/v1', 'PriorityClass', {
  namespaced: false,
  shortNames: ['pc'],
  hasGeneration: true,
  isUncollected: true,
  defaults: (priority) => fill(priority, { preemptionPolicy: 'PreemptLowerPriority' }),
  checks: {
    create: validate,
    update(errors, priority, old) {
      if (priority.value !== old.value) forbidden(errors, 'value', 'may not be changed in an update.');
      if (priority.preemptionPolicy !== old.preemptionPolicy)
        invalid(errors, 'preemptionPolicy', priority.preemptionPolicy, IMMUTABLE);
    },
  },
  columns: {
    names: 'Name,Value:i,Global-Default:b,Age,PreemptionPolicy',
    cells: (priority, now) => [
      priority.metadata.name,
      priority.value,
      priority.globalDefault ?? false,
      created(priority, now),
      priority.preemptionPolicy ?? 'PreemptLowerPriority',
    ],
  },
});

const MAX_USER_PRIORITY = 1_000_000_000;
const SYSTEM_CLASSES: Readonly<Record<string, number>> = {
  'system-node-critical': 2_000_001_000,
  'system-cluster-critical': 2_000_000_000,
};

/** Source: pkg/apis/scheduling/validation/validation.go */
function validate(errors: Errors, priority: PriorityClass): void {
  // A nameless object has already been complained about.
  const { name = '' } = priority.metadata;
  if (name.startsWith('system-') && SYSTEM_CLASSES[name] !== priority.value)
    forbidden(
      errors,
      'metadata.name',
      "priority class names with 'system-' prefix are reserved for system use only. error: " +
        (SYSTEM_CLASSES[name] === undefined
          ? `${name} is not a known system priority class`
          : `value of ${name} PriorityClass must be ${SYSTEM_CLASSES[name]}`),
    );
  if (priority.value > MAX_USER_PRIORITY && !name.startsWith('system-'))
    forbidden(errors, 'value', `maximum allowed value of a user defined priority is ${MAX_USER_PRIORITY}`);
  const policy = priority.preemptionPolicy ?? '';
  if (policy === '') required(errors, 'preemptionPolicy');
  else if (policy !== 'Never' && policy !== 'PreemptLowerPriority')
    unsupported(errors, 'preemptionPolicy', policy, ['PreemptLowerPriority', 'Never']);
}
