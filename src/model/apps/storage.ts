/** Where a workload keeps its data, and what it loses. */

/** A pod was replaced by one that does not have its data. */
export interface DataLoss {
  readonly workload: string;
  readonly place: FragilePlace;
  readonly path?: string;
  /** The node on which the data has stayed, and the node of the new pod. */
  readonly from?: string;
  readonly to?: string;
}

/** A volume that outlives its pod, and to which a workload can write. */
export interface MountedVolume {
  readonly workload: string;
  readonly mountPath: string;
  readonly kind: 'claim' | 'hostPath' | 'nfs';
  /** The key of the claim, which for a StatefulSet is that of its first pod, or else the path. */
  readonly name: string;
  readonly subPath?: string;
  /** Where in what is mounted a well-known server keeps its data. */
  readonly directory?: string;
}

/** Where a workload keeps what it writes. */
export interface Storage {
  readonly workload: string;
  /**
   * A `localVolume` ties its pod to a node. `scratch` is an emptyDir of something that is not known to store data, and a
   * `cache` is meant to forget. With `unclear`, the fields do not show whether a server writes to its volume.
   * With `node`, each pod of a
   * DaemonSet writes to a hostPath.
   */
  readonly place: FragilePlace | 'volume' | 'localVolume' | 'scratch' | 'cache' | 'unclear' | 'node';
  readonly path?: string;
  /** With `container`: where it mounts a persistent volume instead. */
  readonly mountPath?: string;
}

/** Data in these does not follow its pod. A `hostPathVolume` is a PersistentVolume with a hostPath and no node affinity. */
export type FragilePlace = 'hostPath' | 'hostPathVolume' | 'emptyDir' | 'container';
