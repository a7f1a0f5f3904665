import type {
  CreateContainer,
  CreateContainerResponse,
  RemoveContainer,
  RemoveContainerResponse,
  StartContainer,
  StartContainerResponse,
  StopContainer,
  StopContainerResponse,
} from './containers.ts';
import type {
  ExecSync,
  ExecSyncResponse,
  NetworkProbe,
  NetworkProbeResponse,
  PortForward,
  PortForwardResponse,
  ReadLogs,
  ReadLogsResponse,
  ResumeProbes,
  UpdateContainerResources,
  UpdateContainerResourcesResponse,
  WriteVolume,
} from './exec.ts';
import type { ImageStatusRequest, ImageStatusResponse, PullImage, PullImageResponse, PullProgress } from './images.ts';
import type {
  PodSandboxStatusRequest,
  PodSandboxStatusResponse,
  RemovePodSandbox,
  RemovePodSandboxResponse,
  RunPodSandbox,
  RunPodSandboxResponse,
  StopPodSandbox,
  StopPodSandboxResponse,
} from './sandboxes.ts';
import type {
  ContainerEvent,
  DiskUsage,
  GetContainerEvents,
  GetContainerEventsResponse,
  ListPodStats,
  ListPodStatsResponse,
  ListPods,
  ListPodsResponse,
  MemoryNotification,
  RuntimeStatus,
  StatusRequest,
} from './status.ts';
import type { ListUsage } from './usage.ts';

export type * from './configs.ts';
export type * from './containers.ts';
export type * from './exec.ts';
export type * from './images.ts';
export type * from './response.ts';
export type * from './sandboxes.ts';
export type * from './status.ts';

/**
 * The container runtime interface between `kubelet@host` and `containerd@host`, with CRI's names. All times are virtual
 * milliseconds; all objects are plain and frozen. Source: staging/src/k8s.io/cri-api/pkg/apis/runtime/v1/api.proto
 */

export type CriRequest =
  | RunPodSandbox
  | PodSandboxStatusRequest
  | StopPodSandbox
  | RemovePodSandbox
  | ImageStatusRequest
  | PullImage
  | CreateContainer
  | StartContainer
  | StopContainer
  | RemoveContainer
  | ListPods
  | GetContainerEvents
  | StatusRequest
  | ListPodStats
  | ListUsage
  | ExecSync
  | PortForward
  | UpdateContainerResources
  | NetworkProbe
  | ReadLogs;

export type CriReply =
  | RunPodSandboxResponse
  | PodSandboxStatusResponse
  | StopPodSandboxResponse
  | RemovePodSandboxResponse
  | ImageStatusResponse
  | PullImageResponse
  | CreateContainerResponse
  | StartContainerResponse
  | StopContainerResponse
  | RemoveContainerResponse
  | ListPodsResponse
  | GetContainerEventsResponse
  | RuntimeStatus
  | ListPodStatsResponse
  | ExecSyncResponse
  | NetworkProbeResponse
  | ReadLogsResponse
  | PortForwardResponse
  | UpdateContainerResourcesResponse;

declare module '../../kernel/types.ts' {
  interface Bodies {
    cri:
      | CriRequest
      | CriReply
      | PullProgress
      | ContainerEvent
      | MemoryNotification
      | DiskUsage
      | WriteVolume
      | ResumeProbes;
  }
}
