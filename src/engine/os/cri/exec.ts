/** The calls of CRI that reach into a running container: commands, probes, ports and logs. */

import type { Access } from '../../../model/protocol/access.ts';
import type { PortRequest, StreamInput } from '../../api/client/kubelet-api.ts';
import type { BaseBody } from '../../kernel/types.ts';
import type { Url } from '../shell/network.ts';
import type { ContainerConfig, PodSandboxConfig } from './configs.ts';
import type { CriResponse } from './response.ts';

/** Not in CRI: the kubelet offers to skip a probe that passes (runtime/shortcuts/). */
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
  /** More variables and another directory than the container's, as `docker exec` gives them. Not in CRI. */
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string | undefined;
}
export type ProbeKind = 'liveness' | 'readiness' | 'startup';
export interface ExecSyncResponse extends CriResponse, Steady {
  readonly type: 'execSyncResponse';
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** It did not end in time and was killed. */
  readonly timedOut?: boolean;
  /** What the command of a session has read and written. */
  readonly forDisplay?: Access;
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
   * `failed`: `body` has the client's error.
   */
  readonly outcome: 'connected' | 'refused' | 'timeout' | 'plain' | 'failed';
  /** Where redirects have led. */
  readonly url?: Url | undefined;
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
  /** The resources of the whole pod, if they change too. CRI has a call of its own for them. */
  readonly pod?: PodSandboxConfig['resources'];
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
