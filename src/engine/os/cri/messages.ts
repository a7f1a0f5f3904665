import type { ContainerUser } from '../../../model/api/generated/types.ts';
import type { PortRequest, StreamInput } from '../../api/client/kubelet-api.ts';
import type { BaseBody } from '../../kernel/types.ts';
import type { ContainerConfig, PodSandboxConfig } from './configs.ts';
import type { ListUsage } from './usage.ts';

export type * from './configs.ts';

/**
 * The container runtime interface between `kubelet@host` and `containerd@host`, with CRI's names. All times are virtual
 * milliseconds; all objects are plain and frozen. Source: staging/src/k8s.io/cri-api/pkg/apis/runtime/v1/api.proto
 */

// --- sandboxes ----------------------------------------------------------------------------------------------------

export interface PodSandboxStatus {
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly attempt: number;
  /** NOTREADY: stopped, or lost when the machine went down. */
  readonly state: 'READY' | 'NOTREADY';
  readonly createdAt: number;
  readonly hostNetwork: boolean;
  /** '' for a pod on the host's network. */
  readonly ip: string;
}

/** CNI ADD and the pause container. Fails as a whole when one of them fails. */
export interface RunPodSandbox extends BaseBody {
  readonly type: 'runPodSandbox';
  readonly requestId: number;
  readonly config: PodSandboxConfig;
  /** The way to run it, by the name that the runtime's configuration gives it; the usual one without. */
  readonly runtimeHandler?: string;
}
export interface RunPodSandboxResponse extends CriResponse {
  readonly type: 'runPodSandboxResponse';
  readonly podSandboxId: string;
}

/** Asked after `RunPodSandbox` to learn the pod's IP. */
export interface PodSandboxStatusRequest extends BaseBody {
  readonly type: 'podSandboxStatus';
  readonly requestId: number;
  readonly podSandboxId: string;
}
export interface PodSandboxStatusResponse extends CriResponse {
  readonly type: 'podSandboxStatusResponse';
  readonly status?: PodSandboxStatus;
}

/** Kills what still runs in it and calls CNI DEL; stopping twice is no error. */
export interface StopPodSandbox extends BaseBody {
  readonly type: 'stopPodSandbox';
  readonly requestId: number;
  readonly podSandboxId: string;
}
export interface StopPodSandboxResponse extends CriResponse {
  readonly type: 'stopPodSandboxResponse';
}

/** Also removes its containers and their logs. */
export interface RemovePodSandbox extends BaseBody {
  readonly type: 'removePodSandbox';
  readonly requestId: number;
  readonly podSandboxId: string;
}
export interface RemovePodSandboxResponse extends CriResponse {
  readonly type: 'removePodSandboxResponse';
}

// --- images -------------------------------------------------------------------------------------------------------

export interface ImageStatusRequest extends BaseBody {
  readonly type: 'imageStatus';
  readonly requestId: number;
  readonly image: string;
}
export interface ImageStatusResponse extends CriResponse {
  readonly type: 'imageStatusResponse';
  /** Undefined when the node does not have the image. */
  readonly image?: RuntimeImage;
}
export interface RuntimeImage {
  /** Image id, `sha256:...`. */
  readonly id: string;
  /** Canonical names with tag: `docker.io/library/nginx:1.27`. */
  readonly repoTags: readonly string[];
  /** `docker.io/library/nginx@sha256:...`; the first one is the status field `imageID`. */
  readonly repoDigests: readonly string[];
  readonly sizeBytes: number;
  /** Whom its process runs as: a number or a name; none: root. */
  readonly user?: string;
}

export interface PullImage extends BaseBody {
  readonly type: 'pullImage';
  readonly description?: string;
  readonly requestId: number;
  readonly image: string;
}
/** How far a pull has come; sent a few times while it runs. Not in CRI: the real kubelet does not learn it. */
export interface PullProgress extends BaseBody {
  readonly type: 'pullProgress';
  readonly reply: true;
  readonly requestId: number;
  readonly image: string;
  readonly doneBytes: number;
  readonly totalBytes: number;
}
export interface PullImageResponse extends CriResponse {
  readonly type: 'pullImageResponse';
  readonly image?: RuntimeImage;
  /** What this model does not know of the image and stands in for, as a sentence. Not in CRI. */
  readonly note?: string;
}

// --- containers ---------------------------------------------------------------------------------------------------

export interface CreateContainer extends BaseBody {
  readonly type: 'createContainer';
  readonly requestId: number;
  readonly podSandboxId: string;
  readonly config: ContainerConfig;
}
export interface CreateContainerResponse extends CriResponse {
  readonly type: 'createContainerResponse';
  readonly containerId: string;
}

export interface StartContainer extends BaseBody {
  readonly type: 'startContainer';
  readonly requestId: number;
  readonly containerId: string;
}
export interface StartContainerResponse extends CriResponse {
  readonly type: 'startContainerResponse';
  readonly runsAs?: ContainerUser['linux'];
  /** When the process began to run. */
  readonly startedAt: number;
}

/** Stop signal, then SIGKILL after the timeout; 0 is SIGKILL at once. The answer comes when it has stopped. */
export interface StopContainer extends BaseBody {
  readonly type: 'stopContainer';
  readonly requestId: number;
  readonly containerId: string;
  readonly timeoutSeconds: number;
}
export interface StopContainerResponse extends CriResponse {
  readonly type: 'stopContainerResponse';
}

/** A dead container that is not needed any more, with its log. */
export interface RemoveContainer extends BaseBody {
  readonly type: 'removeContainer';
  readonly requestId: number;
  readonly containerId: string;
}
export interface RemoveContainerResponse extends CriResponse {
  readonly type: 'removeContainerResponse';
}

export interface ContainerStatus {
  readonly id: string;
  readonly podSandboxId: string;
  readonly podUid: string;
  readonly name: string;
  readonly attempt: number;
  readonly state: 'CREATED' | 'RUNNING' | 'EXITED' | 'UNKNOWN';
  readonly createdAt: number;
  /** 0 while it has not happened. */
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError`, `Unknown`; '' while it runs. */
  readonly reason: string;
  /** Termination message, or why it could not start. */
  readonly message: string;
  /** Name of the image, as the status shows it: `docker.io/library/nginx:1.27`. */
  readonly image: string;
  /** `docker.io/library/nginx@sha256:...`. */
  readonly imageRef: string;
  readonly hash: string;
  /** Whom it runs as, if its image has a say in that. */
  readonly runsAs?: ContainerUser['linux'];
}

// --- what there is ------------------------------------------------------------------------------------------------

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
  readonly requestId: number;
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

/** Memory of the node is below or again above the kubelet's threshold: stands for the kernel's cgroup notification. */
export interface MemoryNotification extends BaseBody {
  readonly type: 'memoryNotification';
  readonly reply: true;
  readonly availableBytes: number;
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

// --- inside a container -------------------------------------------------------------------------------------------

/** Not in CRI: the kubelet offers to skip a probe that passes (docs/decisions/0008-steady-probes.md). */
interface Repeated {
  readonly everyMs?: number;
}
interface Steady {
  /** The runtime takes the offer: the probe passes in each period until `ResumeProbes` says otherwise. */
  readonly isSteady?: boolean;
}

/** Ends the skipping of a pod's probes, or of all. The runtime tells the kubelet, and anybody may ask the runtime. */
export interface ResumeProbes extends BaseBody {
  readonly type: 'resumeProbes';
  readonly podUid?: string | undefined;
  /** From the runtime: the probes that were due by then have passed. */
  readonly until?: number;
}

/** Runs a command in a running container: probes, lifecycle hooks, `kubectl exec`. */
export interface ExecSync extends BaseBody, Repeated {
  readonly type: 'execSync';
  readonly requestId: number;
  readonly containerId: string;
  readonly command: readonly string[];
  /** 0: no limit. */
  readonly timeoutSeconds: number;
  /** What it is for, when it is a probe: a fault can make the application fail it. */
  readonly probe?: ProbeKind;
  /** What it says is told while it runs (`StreamData`), and it takes lines (`StreamInput`). In the CRI this is `Exec`. */
  readonly session?: { readonly tty: boolean; readonly size?: StreamInput['size'] };
  /** A person has asked for it, not a probe or a hook. Not in CRI. */
  readonly isTyped?: true;
  /** What it reads, when nobody types. */
  readonly input?: string;
}
export type ProbeKind = 'liveness' | 'readiness' | 'startup';
export interface ExecSyncResponse extends CriResponse, Steady {
  readonly type: 'execSyncResponse';
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** It did not end in time and was killed. */
  readonly timedOut?: boolean;
}

/**
 * A connection from the node to a port: the kubelet's HTTP, TCP and gRPC probes and HTTP hooks. In a real node it is a
 * packet and not a CRI call; here the runtime has the processes that listen.
 */
export interface NetworkProbe extends BaseBody, Repeated {
  readonly type: 'networkProbe';
  readonly requestId: number;
  /** The container that is probed; the address may be another one's. */
  readonly containerId: string;
  readonly host: string;
  readonly port: number;
  readonly handler:
    | { readonly kind: 'tcp' }
    | { readonly kind: 'grpc'; readonly service: string }
    | {
        readonly kind: 'http';
        readonly scheme: 'HTTP' | 'HTTPS';
        readonly path: string;
        readonly headers: Readonly<Record<string, string>>;
      };
  readonly timeoutSeconds: number;
  /** What it is for, when it is a probe: a fault can make the application fail it. */
  readonly probe?: ProbeKind;
}
export interface NetworkProbeResponse extends CriResponse, Steady {
  readonly type: 'networkProbeResponse';
  /**
   * `connected`: TCP is open, HTTP gave `statusCode`, gRPC gave `grpcStatus`. `refused`: nobody listens. `timeout`: it
   * listens (or the packets are lost) and nothing came back. `plain`: HTTPS was answered with plain HTTP.
   */
  readonly outcome: 'connected' | 'refused' | 'timeout' | 'plain';
  readonly statusCode?: number;
  readonly grpcStatus?: 'SERVING' | 'NOT_SERVING' | 'UNIMPLEMENTED' | 'NOT_FOUND';
  readonly body?: string;
}

/** A request from inside the pod's own network to one of its ports. */
export interface PortForward extends BaseBody {
  readonly type: 'portForward';
  readonly requestId: number;
  readonly podSandboxId: string;
  readonly http: PortRequest;
}

export interface PortForwardResponse extends CriResponse {
  readonly type: 'portForwardResponse';
  readonly page?: {
    readonly status: number;
    readonly body: string;
    readonly headers?: Readonly<Record<string, string>>;
  };
}

/** New requests and limits for a container that goes on running. */
export interface UpdateContainerResources extends BaseBody {
  readonly type: 'updateContainerResources';
  readonly requestId: number;
  readonly containerId: string;
  readonly linux: Partial<ContainerConfig['linux']>;
}

export interface UpdateContainerResourcesResponse extends CriResponse {
  readonly type: 'updateContainerResourcesResponse';
}

/** The log file of a container; the kubelet reads it from disk. */
export interface ReadLogs extends BaseBody {
  readonly type: 'readLogs';
  readonly requestId: number;
  readonly containerId: string;
  /** The last so many lines; all when undefined. */
  readonly tailLines?: number;
  /** Only lines that are not older. */
  readonly since?: number;
  readonly timestamps?: boolean;
  /** What is written from now on is told too (`StreamData`), until the container ends. */
  readonly follow?: true;
  /** Only what is written from now on; lines go to the container's own process (`StreamInput`). */
  readonly attach?: true;
}
export interface ReadLogsResponse extends CriResponse {
  readonly type: 'readLogsResponse';
  readonly text: string;
}

/** The kubelet writes new content of a ConfigMap, Secret or downward API volume. Not CRI: it stands for the disk. */
export interface WriteVolume extends BaseBody {
  readonly type: 'writeVolume';
  readonly hostPath: string;
  readonly files: Readonly<Record<string, string>>;
}

// --- unions -------------------------------------------------------------------------------------------------------

export interface CriResponse extends BaseBody {
  readonly reply: true;
  readonly requestId: number;
  /** Set when the call failed: the text after `rpc error: code = CODE desc = `, as containerd words it. */
  readonly error?: string;
  /** gRPC status code of the error: `NotFound`, `Unavailable`, ...; `Unknown` when not given. */
  readonly code?: string;
}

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
