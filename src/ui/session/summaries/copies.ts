import type { DaemonSet, Deployment, ReplicaSet } from '../../../model/api/generated/types.ts';
import { cellsOf, type KindSummary } from './summary.ts';
import { TEXT } from './text.ts';

/** Whatever asks for a number of pods that are all alike. */
export const copies: KindSummary<Deployment | ReplicaSet> = {
  of: ({ metadata, spec, status }) => {
    if (metadata.ownerReferences?.length) return undefined;
    const replicas = spec?.replicas ?? 1;
    const ready = status?.readyReplicas ?? 0;
    return { says: TEXT.ready(ready, replicas), cells: cellsOf(replicas, status?.replicas ?? 0, ready), replicas };
  },
};

/** One pod on each node that will have it. */
export const daemons: KindSummary<DaemonSet> = {
  of: ({ status }) => {
    const { desiredNumberScheduled: wanted = 0, currentNumberScheduled: made = 0, numberReady = 0 } = status ?? {};
    return { says: TEXT.ready(numberReady, wanted), cells: cellsOf(wanted, made, numberReady) };
  },
};
