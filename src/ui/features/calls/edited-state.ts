import type { Annotations } from '../../../model/annotating.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import type { CallEdits } from '../../../model/edit-calls.ts';
import { withPreview } from '../../../scene/apps-view/preview.ts';

/** The cluster as it would be with the edits. */
export function editedState(real: ClusterState, edits: CallEdits): ClusterState {
  const objects = Object.entries(edits).flatMap(([key, annotations]) => {
    const object = real.object(key);
    return object ? annotated(object, annotations) : [];
  });
  return withPreview(real, objects);
}

function annotated(object: KubernetesObject, changes: Annotations): KubernetesObject {
  const all = Object.entries({ ...object.metadata.annotations, ...changes });
  const annotations = Object.fromEntries(all.flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
  return { ...object, metadata: { ...object.metadata, annotations } };
}
