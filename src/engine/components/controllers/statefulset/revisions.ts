import type { ControllerRevision, StatefulSet } from '../../../../model/api/generated/types.ts';
import { controllerReference, isBeingDeleted } from '../../../../model/api/object.ts';
import { selects } from '../../../../model/api/selectors.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Call } from '../../../api/client/messages.ts';
import { creating, replacing } from '../../../api/client/writes.ts';
import type { Table } from '../../../kernel/table.ts';
import { computeHash } from '../hash.ts';
import { historyOf, revisionOf } from '../history.ts';
import { revisionOfPod, type World } from './plan.ts';

const LABEL = 'controller.kubernetes.io/hash';

/**
 * The revision that the pods had before the last update began and the one of the present template; or the writes that
 * have to come first. Source: pkg/controller/statefulset/stateful_set_control.go (getStatefulSetRevisions)
 */
export function revisionsOf(
  set: StatefulSet,
  store: Table<ControllerRevision>,
): Pick<World, 'current' | 'update'> | Call[] {
  const orphans = store
    .by('orphan', set.metadata.namespace ?? '')
    .filter(({ metadata }) => selects(set.spec.selector, metadata.labels));
  const own = store.by('controller', set.metadata.uid ?? '');
  const { current: update, revision } = historyOf(set, own);
  if (isBeingDeleted(set) && (update === undefined || orphans.length > 0)) return [];
  if (orphans.length > 0)
    return orphans.map((one) =>
      replacing({
        ...one,
        metadata: {
          ...one.metadata,
          ownerReferences: [...(one.metadata.ownerReferences ?? []), controllerReference(set)],
        },
      }),
    );
  if (update === undefined) return [creating(withFreeName(set, revision, store))];
  // Back to an earlier template: its revision becomes the newest.
  if (update.revision < revision - 1) return [replacing({ ...update, revision } as ControllerRevision)];
  return { current: own.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? update, update };
}

function withFreeName(set: StatefulSet, number: number, store: Table<ControllerRevision>): ControllerRevision {
  for (let collisions = 0; ; collisions++) {
    const revision = revisionOf(set, number, LABEL, computeHash(set.spec.template, collisions));
    if (!store.has(objectKey(revision))) return revision;
  }
}

/** Revisions that nothing uses, beyond the limit of the history. Source: the same file (truncateHistory) */
export function expiredRevisions(
  { set, pods, current, update }: World,
  store: Table<ControllerRevision>,
): ControllerRevision[] {
  const { revisionHistoryLimit: limit = 10 } = set.spec;
  const own = store.by('controller', set.metadata.uid ?? '');
  if (limit < 0 || own.length <= limit) return [];
  const live = new Set([current.metadata.name, update.metadata.name, ...[...pods.values()].map(revisionOfPod)]);
  return own
    .filter(({ metadata }) => !live.has(metadata.name))
    .sort((a, b) => b.revision - a.revision)
    .slice(limit);
}
