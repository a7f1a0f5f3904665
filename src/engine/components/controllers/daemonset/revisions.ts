import type { ControllerRevision, DaemonSet, Pod, PodTemplateSpec } from '../../../../model/api/generated/types.ts';
import { computeHash } from '../hash.ts';
import { HASH_LABEL, revisionOf } from '../history.ts';
import { daemonTolerations } from './placement.ts';

const GENERATION_LABEL = 'pod-template-generation';
const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

export function newRevision(set: DaemonSet, revision: number): ControllerRevision {
  return revisionOf(set, revision, HASH_LABEL, computeHash(set.spec.template, set.status?.collisionCount));
}

/** Revisions beyond the history limit that no pod has, lowest first. */
export function expiredRevisions(
  set: DaemonSet,
  old: readonly ControllerRevision[],
  isLive: (hash: string) => boolean,
): ControllerRevision[] {
  const excess = old.length - (set.spec.revisionHistoryLimit ?? 10);
  if (excess <= 0) return [];
  const unused = old.filter(({ metadata }) => !isLive(metadata.labels?.[HASH_LABEL] ?? ''));
  return unused.sort((a, b) => a.revision - b.revision).slice(0, excess);
}

/** Counts changes of the template; kept in an annotation since apps/v1 has no field for it. */
export function templateGeneration(set: DaemonSet): string | undefined {
  return set.metadata.annotations?.[TEMPLATE_GENERATION];
}

/** Whether the pod has the present template. Source: pkg/controller/daemon/util/daemonset_util.go (IsPodUpdated) */
export function isUpdated(pod: Pod, hash: string, generation: string | undefined): boolean {
  const { labels } = pod.metadata;
  if (hash !== '' && labels?.[HASH_LABEL] === hash) return true;
  return generation !== undefined && labels?.[GENERATION_LABEL] === generation;
}

/** The template of the pods of one revision, for any node. */
export function podTemplate(set: DaemonSet, hash: string): PodTemplateSpec {
  const { template } = set.spec;
  const generation = templateGeneration(set);
  const labels = {
    ...template.metadata?.labels,
    ...(generation !== undefined && { [GENERATION_LABEL]: generation }),
    [HASH_LABEL]: hash,
  };
  return {
    metadata: { ...template.metadata, labels },
    spec: { ...template.spec, tolerations: [...daemonTolerations(template)] } as PodTemplateSpec['spec'] & object,
  };
}
