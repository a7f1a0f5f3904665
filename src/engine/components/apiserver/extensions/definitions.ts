import type { CustomResourceDefinition, CustomResourceDefinitionNames } from '../../../../model/api/generated/types.ts';
import { isEstablished } from '../../../api/kinds/custom/resources.ts';
import { deepEqual } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { type Finding, withFinding } from './conditions.ts';

/** Keeps a deleted definition until its objects are gone. */
export const CLEANUP = 'customresourcecleanup.apiextensions.k8s.io';

/**
 * A definition with the status that it should have: it is served once no other of its group has one of its names.
 * Source: staging/src/k8s.io/apiextensions-apiserver/pkg/controller/{status,establish}
 */
export function withNamesJudged(
  definition: CustomResourceDefinition,
  all: readonly CustomResourceDefinition[],
  now: number,
): CustomResourceDefinition {
  const { spec, status } = definition;
  const others = all.filter((other) => other !== definition && other.spec.group === spec.group);
  const isSettled = deepEqual(status?.acceptedNames, spec.names);
  const conflict = isSettled
    ? undefined
    : conflictOf(
        spec.names,
        others.flatMap((other) => other.status?.acceptedNames ?? []),
      );
  const named = withFinding(
    status?.conditions,
    'NamesAccepted',
    conflict ?? [true, 'NoConflicts', 'no conflicts found'],
    now,
  );
  const established: Finding =
    conflict && !isEstablished(definition)
      ? [false, 'NotAccepted', 'not all names are accepted']
      : [true, 'InitialNamesAccepted', 'the initial names have been accepted'];
  const conditions = withFinding(named, 'Established', established, now);
  return { ...definition, status: { ...status, conditions, ...(!conflict && { acceptedNames: spec.names }) } };
}

/** Of several conflicts upstream tells the one that it looks for last. */
function conflictOf(
  names: CustomResourceDefinitionNames,
  taken: readonly CustomResourceDefinitionNames[],
): Finding | undefined {
  const resources = taken.flatMap(({ plural, singular, shortNames = [] }) => [plural, singular, ...shortNames]);
  const kinds = taken.flatMap(({ kind, listKind }) => [kind, listKind]);
  for (const [what, wanted, used] of [
    ['ListKind', [names.listKind], kinds],
    ['Kind', [names.kind], kinds],
    ['ShortNames', names.shortNames ?? [], resources],
    ['Singular', [names.singular], resources],
    ['Plural', [names.plural], resources],
  ] as const) {
    const name = wanted.find((one) => used.includes(one));
    if (name) return [false, `${what}Conflict`, `"${name}" is already in use`];
  }
  return undefined;
}

/** A definition at its first deletion. Source: pkg/registry/customresourcedefinition/etcd.go there */
export function terminating(definition: CustomResourceDefinition, now: number): CustomResourceDefinition {
  const { metadata, status } = definition;
  const finalizers = [...new Set([...(metadata.finalizers ?? []), CLEANUP])];
  const conditions = withFinding(
    status?.conditions,
    'Terminating',
    [true, 'InstanceDeletionInProgress', 'CustomResource deletion is in progress'],
    now,
  );
  return {
    ...definition,
    metadata: { ...metadata, finalizers, deletionTimestamp: toRFC3339(now) },
    status: { ...status, conditions },
  };
}
