import type { KubernetesObject } from '../../../model/api/object.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { Outcome } from '../../../model/protocol/act.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';

export type FileState = 'empty' | 'new' | 'differs' | 'same' | 'invalid';

/** How a file compares with the cluster, from what applying it would give. Undefined when the cluster gave no answer. */
export function fileStateOf(
  text: string,
  outcome: Outcome,
  state: Pick<ClusterState, 'object'>,
): FileState | undefined {
  if (text.replace(/#.*|^---/gm, '').trim() === '') return 'empty';
  const { error, results } = outcome;
  if (error !== undefined || results?.some(({ verb }) => verb === 'failed')) return 'invalid';
  if (results === undefined) return undefined;
  if (results.every(({ verb }) => verb === 'created')) return 'new';
  const isSame = results.every(({ verb, object }) => {
    if (verb !== 'configured' || object === undefined) return verb === 'unchanged';
    const live = state.object(keyOf(object.kind, object.metadata.namespace, object.metadata.name));
    return live !== undefined && wantedBy(live) === wantedBy(object);
  });
  return isSame ? 'same' : 'differs';
}

/** The first apply of an object that a command created changes only kubectl's own annotation. */
function wantedBy({ metadata: { labels, annotations = {} }, ...rest }: KubernetesObject): string {
  const { 'kubectl.kubernetes.io/last-applied-configuration': _applied, ...own } = annotations;
  return JSON.stringify([labels, own, { ...rest, status: undefined }]);
}
