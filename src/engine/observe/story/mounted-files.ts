import type { ConfigMap, Pod, VolumeMount } from '../../../model/api/generated/types.ts';
import type { Happening } from '../happenings/happening.ts';
import { changedKeysOf, isUpdated, mountsOf, updatesFiles } from '../mounts.ts';
import { keyOf, type StoryContext } from './scene.ts';

/** Kubelets write their pods' volumes all the time. That is news when it brings a person's change to the last pod. */
export class MountedFiles {
  private readonly scene: StoryContext;
  private awaited: { readonly pod: Pod; readonly mounts: readonly VolumeMount[] }[] = [];
  private updated = 0;

  constructor(scene: StoryContext) {
    this.scene = scene;
  }

  note({ what, key, before, object }: Happening): void {
    if (what === 'pod-ending' || what === 'pod-gone')
      this.awaited = this.awaited.filter(({ pod }) => keyOf(pod) !== key);
    if (what !== 'desired-state-stored' || !before || (object?.kind !== 'ConfigMap' && object?.kind !== 'Secret'))
      return;
    const changed = changedKeysOf(before as ConfigMap, object as ConfigMap);
    const pods = changed.length === 0 ? [] : (this.scene.all('Pod', object.metadata.namespace) as Pod[]);
    for (const pod of pods) {
      const mounts = mountsOf(pod, object as ConfigMap, changed);
      const isRunning = pod.status?.phase === 'Running' && pod.metadata.deletionTimestamp === undefined;
      if (isRunning && mounts.some(isUpdated)) this.awaited.push({ pod, mounts });
    }
  }

  updateIn({ what, at, message, by, host, detail = '' }: Happening): Happening | undefined {
    if (what !== 'volume-written') return undefined;
    const found = this.awaited.find(({ pod, mounts }) => updatesFiles(detail, pod, mounts));
    if (found === undefined) return undefined;
    this.awaited = this.awaited.filter(({ pod }) => keyOf(pod) !== keyOf(found.pod));
    this.updated++;
    if (this.awaited.length > 0) return undefined;
    const fact = { say: 'files-updated', pods: this.updated } as const;
    this.updated = 0;
    const { key } = this.scene.appOf(keyOf(found.pod));
    return { what: 'machine-news', at, message, by, host, key, fact };
  }
}
