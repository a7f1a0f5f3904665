import type { RuntimeClass, Toleration } from '../../../model/api/generated/types.ts';
import { checkLabel } from '../../../model/api/names.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { complain, duplicate, type Errors, IMMUTABLE, invalid, required } from '../validation/field.ts';
import { validateLabels } from '../validation/labels.ts';
import { validateResources } from '../validation/resources.ts';
import { created } from './columns.ts';
import { internalForm } from './internal-form.ts';
import { kind } from './kind.ts';
import { OLD_NODE_LABELS, oldWords } from './node-labels.ts';
import { validateTolerations } from './pod/scheduling.ts';

export const runtimeClass = kind<RuntimeClass>('node.k8s.io/v1', 'RuntimeClass', {
  namespaced: false,
  isSeldom: true,
  isCreatedByPut: true,
  needsVersion: true,
  checks: {
    create: validate,
    update(errors, given, old) {
      validate(errors, given);
      if (given.handler !== old.handler) invalid(errors, 'handler', given.handler, IMMUTABLE);
    },
  },
  warnings: ({ scheduling }) => oldWords(OLD_NODE_LABELS, scheduling?.nodeSelector, () => 'scheduling.nodeSelector'),
  columns: {
    names: 'Name,Handler,Age',
    cells: (given, now) => [given.metadata.name, given.handler, created(given, now)],
  },
});

/** Source: pkg/apis/node/validation/validation.go (ValidateRuntimeClass) */
function validate(errors: Errors, { handler, overhead, scheduling }: RuntimeClass): void {
  if (handler === '' && hasFeature(errors.version, 'RewordedValidation')) required(errors, 'handler');
  else complain(errors, 'handler', handler, checkLabel(handler));
  if (overhead !== undefined) validateResources(errors, 'overhead', { limits: overhead.podFixed });
  if (scheduling === undefined) return;
  validateLabels(errors, 'scheduling.nodeSelector', scheduling.nodeSelector);
  const { tolerations = [] } = scheduling;
  validateTolerations(errors, 'scheduling.tolerations', tolerations);
  const seen = new Set<string>();
  for (const [index, toleration] of tolerations.entries()) {
    const identity = identityOf(toleration);
    if (seen.has(identity))
      duplicate(errors, `scheduling.tolerations[${index}]`, internalForm('Toleration', toleration));
    seen.add(identity);
  }
}

function identityOf({ key, operator, value, effect }: Toleration): string {
  return JSON.stringify([key, operator, value, effect]);
}
