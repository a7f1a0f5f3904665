import type { Namespace } from '../../../model/api/generated/types.ts';
import { checkLabel, checkQualifiedName } from '../../../model/api/names.ts';
import { fill, put } from '../share.ts';
import { complain, type Errors, invalid } from '../validation/field.ts';
import { created } from './columns.ts';
import { selectable } from './fields.ts';
import { kind, subresource, VERBS } from './kind.ts';

export const namespace = kind<Namespace>('v1', 'Namespace', {
  namespaced: false,
  shortNames: ['ns'],
  verbs: VERBS.filter((verb) => verb !== 'deletecollection'),
  subresources: [subresource('finalize', 'Namespace', ['update']), subresource('status', 'Namespace')],
  checkName: checkLabel,
  isUncollected: true,
  defaults: fillIn,
  prepareForCreate,
  prepareForUpdate,
  checks: {
    create(errors, { spec }) {
      for (const finalizer of spec.finalizers ?? []) validateFinalizer(errors, 'spec.finalizers', finalizer);
    },
    update() {},
    finalize(errors, { spec }) {
      for (const [index, finalizer] of (spec.finalizers ?? []).entries())
        validateFinalizer(errors, `spec.finalizers[${index}]`, finalizer);
    },
    status: validateStatus,
  },
  columns: {
    names: 'Name,Status,Age',
    cells: (namespace, now) => [namespace.metadata.name, namespace.status?.phase ?? '', created(namespace, now)],
  },
  fields: selectable('status.phase'),
});

const NAME_LABEL = 'kubernetes.io/metadata.name';

function fillIn(namespace: Namespace): Namespace {
  const { name, labels } = namespace.metadata;
  const withPhase = put(namespace, 'status', fill(namespace.status ?? {}, { phase: 'Active' }));
  // A generated name is not known yet: the label is set again when it is.
  if (name === undefined || labels?.[NAME_LABEL] === name) return withPhase;
  return put(withPhase, 'metadata', { ...namespace.metadata, labels: { ...labels, [NAME_LABEL]: name } });
}

const FINALIZER = 'kubernetes';

/** Source: pkg/registry/core/namespace/strategy.go */
function prepareForCreate(namespace: Namespace): Namespace {
  const finalizers = namespace.spec.finalizers ?? [];
  const spec = finalizers.includes(FINALIZER)
    ? namespace.spec
    : { ...namespace.spec, finalizers: [...finalizers, FINALIZER] };
  return { ...namespace, spec, status: { phase: 'Active' } };
}

function prepareForUpdate(namespace: Namespace, old: Namespace, subresource: string): Namespace {
  if (subresource === 'status') return put(namespace, 'spec', old.spec);
  const withStatus = put(namespace, 'status', old.status);
  if (subresource === 'finalize') return withStatus;
  return put(withStatus, 'spec', put(namespace.spec, 'finalizers', old.spec.finalizers));
}

/** Source: pkg/apis/core/validation/validation.go (validateFinalizerName) */
function validateFinalizer(errors: Errors, field: string, finalizer: string): void {
  complain(errors, field, finalizer, checkQualifiedName(finalizer));
  if (!finalizer.includes('/') && finalizer !== FINALIZER)
    invalid(errors, field, finalizer, 'name is neither a standard finalizer name nor is it fully qualified');
}

/** Source: pkg/apis/core/validation/validation.go (ValidateNamespaceStatusUpdate) */
function validateStatus(errors: Errors, { metadata, status }: Namespace): void {
  const isEnding = metadata.deletionTimestamp !== undefined;
  const phase = isEnding ? 'Terminating' : 'Active';
  if (status?.phase !== phase)
    invalid(
      errors,
      'status.Phase',
      status?.phase ?? '',
      `may only be '${phase}' if \`deletionTimestamp\` is ${isEnding ? 'not ' : ''}empty`,
    );
}
