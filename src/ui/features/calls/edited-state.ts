import { annotated, type CallEdits } from '../../../model/apps/edit-calls.ts';
import { withPreview } from '../../../model/objects/with-preview.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';

/** The cluster as it would be with the edits. */
export function editedState(real: ClusterState, edits: CallEdits): ClusterState {
  const objects = Object.entries(edits).flatMap(([key, annotations]) => {
    const object = real.object(key);
    return object ? annotated(object, annotations) : [];
  });
  return withPreview(real, objects);
}
