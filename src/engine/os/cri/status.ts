/** What the runtime reports: its pods, their events and their use of resources. */

import type { BaseBody } from '../../kernel/types.ts';
import type { ContainerStatus } from './containers.ts';
import type { RuntimeImage } from './images.ts';
import type { CriResponse } from './response.ts';
import type { PodSandboxStatus } from './sandboxes.ts';

/** ListPodSandbox and ListContainers with their statuses in one call: asked when the kubelet starts. */
export interface ListPods extends BaseBody {
  readonly type: 'listPods';
  readonly requestId: number;
}
export interface ListPodsResponse extends CriResponse {
  readonly type: 'listPodsResponse';
  readonly sandboxes: readonly PodSandboxStatus[];
  /** Of each container name of a sandbox the newest one and, while it is kept, the one before. */
  readonly containers: readonly ContainerStatus[];
}

/** Opens the stream of `ContainerEvent` and `RuntimeStatus` messages to the caller, until either side ends. */
export interface GetContainerEvents extends BaseBody {
  readonly type: 'getContainerEvents';
  /** For the user agent of probes and hooks. Not in CRI. */
  readonly kubeletVersion?: string;
  readonly requestId: number;
  /** The kubelet's threshold for `memory.available`, if it has read its configuration file. */
  readonly memoryThresholdBytes?: number;
}
export interface GetContainerEventsResponse extends CriResponse {
  readonly type: 'getContainerEventsResponse';
}

/**
 * A container has exited or a sandbox has stopped, by itself or because it was asked to; sent before the answer to
 * `StopContainer` or `StopPodSandbox`. Starts are not reported: the answer to `StartContainer` says it.
 */
export interface ContainerEvent extends BaseBody {
  readonly type: 'containerEvent';
  readonly reply: true;
  readonly event: 'CONTAINER_STOPPED_EVENT' | 'CONTAINER_DELETED_EVENT' | 'SANDBOX_STOPPED_EVENT';
  readonly podUid: string;
  readonly podSandboxId: string;
  /** For containers: its status after the event. */
  readonly container?: ContainerStatus;
}

/** Runtime and network conditions; asked once, then sent by the runtime when they change. */
export interface StatusRequest extends BaseBody {
  readonly type: 'runtimeStatus';
  readonly requestId: number;
}
export interface RuntimeStatus extends BaseBody {
  readonly type: 'runtimeStatusResponse';
  readonly reply: true;
  /** 0 when nobody asked. */
  readonly requestId: number;
  readonly error?: string;
  readonly runtimeReady: boolean;
  readonly networkReady: boolean;
  /** Of the network condition when it is not ready: `NetworkPluginNotReady`. */
  readonly networkReason: string;
  readonly networkMessage: string;
  /** Images on the node, for `node.status.images`. */
  readonly images: readonly RuntimeImage[];
}

/** Memory of the node is below or again above the kubelet's threshold: stands for the kubelet's own measuring. */
export interface MemoryNotification extends BaseBody {
  readonly type: 'memoryNotification';
  readonly reply: true;
  readonly availableBytes: number;
  /** Or the node has run out of memory, and the kernel has killed this process. */
  readonly victim?: { readonly process: string; readonly pid: number };
}

/** Bytes that a pod has written, by container and by emptyDir: stands for the kubelet's own measuring. */
export interface DiskUsage extends BaseBody {
  readonly type: 'diskUsage';
  readonly reply: true;
  readonly podUid: string;
  readonly layers: Readonly<Record<string, number>>;
  readonly volumes: Readonly<Record<string, number>>;
}

export interface ListPodStats extends BaseBody {
  readonly type: 'listPodStats';
  readonly requestId: number;
}
export interface ListPodStatsResponse extends CriResponse {
  readonly type: 'listPodStatsResponse';
  readonly availableBytes: number;
  readonly containers: readonly {
    readonly podUid: string;
    readonly name: string;
    readonly workingSetBytes: number;
    readonly cpuMillis: number;
  }[];
}
