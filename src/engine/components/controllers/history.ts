import type {
  ControllerRevision,
  DaemonSet,
  PodTemplateSpec,
  StatefulSet,
} from '../../../model/api/generated/types.ts';
import { controllerReference } from '../../../model/api/object.ts';
import { withSortedKeys } from '../../api/json.ts';
import { deepEqual } from '../../api/share.ts';

type Versioned = DaemonSet | StatefulSet;

/** Says of a pod which revision it was made from. */
export const HASH_LABEL = 'controller-revision-hash';

/** The template as a revision keeps it: a patch that puts it in place of another. */
interface RevisionData {
  readonly spec: { readonly template: PodTemplateSpec & { readonly $patch: 'replace' } };
}

/** Revisions by whether they hold the present template: the highest that does, and all others. */
export interface History {
  readonly current: ControllerRevision | undefined;
  readonly old: readonly ControllerRevision[];
  /** What the current one's number has to be. */
  readonly revision: number;
}

/** Source: pkg/controller/daemon/update.go (constructHistory) */
export function historyOf(set: Versioned, revisions: readonly ControllerRevision[]): History {
  let current: ControllerRevision | undefined;
  const old: ControllerRevision[] = [];
  let highest = 0;
  for (const revision of revisions) {
    if (!isOf(set, revision)) {
      old.push(revision);
      highest = Math.max(highest, revision.revision);
    } else if (current === undefined || revision.revision > current.revision) {
      current = revision;
    }
  }
  return { current, old, revision: highest + 1 };
}

/** The template that each revision was last found to hold: every sync asks again. */
const heldTemplates = new WeakMap<ControllerRevision, PodTemplateSpec>();

export function isOf({ spec: { template } }: Versioned, revision: ControllerRevision): boolean {
  if (heldTemplates.get(revision) === template) return true;
  if (!deepEqual(templateIn(revision), template)) return false;
  heldTemplates.set(revision, template);
  return true;
}

/** The template that a revision keeps. */
export function templateIn(revision: ControllerRevision): PodTemplateSpec {
  const { $patch: _patch, ...template } = (revision.data as unknown as RevisionData)?.spec?.template ?? {};
  return template;
}

/** The present template as a revision; `label` is the one that holds its hash. */
export function revisionOf(set: Versioned, revision: number, label: string, hash: string): ControllerRevision {
  const { template } = set.spec;
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${set.metadata.name}-${hash}`,
      namespace: set.metadata.namespace as string,
      labels: { ...template.metadata?.labels, [label]: hash },
      ...(set.metadata.annotations && { annotations: set.metadata.annotations }),
      ownerReferences: [controllerReference(set)],
    },
    // Clients find the revision of a template by comparing bytes (daemon.Match), so the order of the keys matters.
    data: { spec: { template: withSortedKeys({ ...template, $patch: 'replace' }) } } as never,
    revision,
  };
}
