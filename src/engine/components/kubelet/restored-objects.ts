import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { EMPTY_STATUS, type Kubelet, update } from './kubelet.ts';

/** The kubelet takes the older object as the truth, and reports again what has happened since. */
/** An object has an earlier version than the kubelet knew, because etcd was restored. */
export function forgetNewerVersion(k: Kubelet, object: KubernetesObject): void {
  const { kept, pods, mirrors } = k.state;
  if (object.kind === 'Node') kept.set('node', object);
  if (object.kind !== 'Pod') return;
  const key = `${object.metadata.namespace}/${object.metadata.name}`;
  if (mirrors.has(key)) mirrors.set(key, object);
  const base = { base: (object as Pod).status ?? EMPTY_STATUS, baseVersion: Number(object.metadata.resourceVersion) };
  for (const worker of pods.by('key', key)) update(k, worker, base);
}
