import { useMemo, useState } from 'react';
import type { Annotations } from '../../../model/annotating.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import type { CallEdits } from '../../../model/edit-calls.ts';
import { withPreview } from '../../../scene/apps-view/preview.ts';

export interface Edits {
  readonly edits: CallEdits;
  /** The cluster as it would be with them. */
  readonly state: ClusterState;
  annotate(key: string, annotations: Annotations): void;
  undo(): void;
}

export function useEdits(real: ClusterState): Edits {
  const [steps, setSteps] = useState<readonly (readonly [string, Annotations])[]>([]);
  return useMemo(() => {
    const edits = Object.fromEntries(steps);
    const objects = Object.entries(edits).flatMap(([key, annotations]) => {
      const object = real.object(key);
      return object ? annotated(object, annotations) : [];
    });
    return {
      edits,
      state: withPreview(real, objects),
      annotate: (key, annotations) => setSteps([...steps, [key, annotations]]),
      undo: () => setSteps(steps.slice(0, -1)),
    };
  }, [real, steps]);
}

function annotated(object: KubernetesObject, changes: Annotations): KubernetesObject {
  const all = Object.entries({ ...object.metadata.annotations, ...changes });
  const annotations = Object.fromEntries(all.flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
  return { ...object, metadata: { ...object.metadata, annotations } };
}
