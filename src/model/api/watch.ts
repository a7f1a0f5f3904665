import type { KubernetesObject } from './object.ts';

export interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  /** The object after the change (before it, for DELETED, with the revision of the deletion); a `Status` for ERROR. */
  readonly object: KubernetesObject;
}
