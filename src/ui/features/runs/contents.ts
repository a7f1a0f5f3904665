import { isSystemKey } from '../../../model/objects/keys.ts';
import { guideOf } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import type { Contents } from './stored-cluster.ts';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job', 'ReplicaSet', 'Pod'];
const MOST_NAMES = 4;

/** What tells the shown cluster from the reader's others. */
export function contentsOf(session: Session): Contents {
  const { mirror } = session;
  const guide = guideOf(session);
  // A large cluster has too many pods to look at every few seconds.
  const kinds = mirror.isCrowded ? WORKLOADS.slice(0, -1) : WORKLOADS;
  const names = kinds
    .flatMap((kind) => mirror.keysOfKind(kind))
    .filter((key) => !isSystemKey(key))
    .flatMap((key) => mirror.object(key)?.metadata ?? [])
    .flatMap(({ name, ownerReferences }) => (ownerReferences?.length ? [] : (name ?? [])));
  return {
    workloads: { names: names.slice(0, MOST_NAMES), count: names.length },
    nodes: mirror.keysOfKind('Node').length,
    lesson: guide && { title: guide.title, isUnsolved: guide.isUnsolved },
  };
}
