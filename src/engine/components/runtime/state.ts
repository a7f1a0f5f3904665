import type { Access } from '../../../model/protocol/access.ts';
import type { StreamInput } from '../../api/client/kubelet-api.ts';
import type { ApiResponse, WatchClosed, WatchEvents } from '../../api/client/messages.ts';
import type { Table } from '../../kernel/table.ts';
import type { Address, KernelBody } from '../../kernel/types.ts';
import type { BuiltImage } from '../../os/cri/built-image.ts';
import type { CniConfig, CniResult } from '../../os/cri/cni.ts';
import type { DiskContent, DiskMount, DiskRead } from '../../os/cri/disks.ts';
import type { RuntimeFault } from '../../os/cri/faults.ts';
import type { MemoryHeld } from '../../os/cri/held-memory.ts';
import type { ChangeImages } from '../../os/cri/images.ts';
import type {
  ContainerConfig,
  ContainerStatus,
  CriRequest,
  PodSandboxConfig,
  ResumeProbes,
  RuntimeImage,
  WriteVolume,
} from '../../os/cri/messages.ts';
import type { ConfigureProxy, ConnectAnswer } from '../../os/network/messages.ts';
import type { ProxyConfig, RequestExcess } from '../../os/network/proxy-config.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { MachineResponse } from '../../os/node/machine-requests.ts';
import type { Disk } from '../../os/shell/disk.ts';
import type { HttpRequest, Question, Url } from '../../os/shell/network.ts';
import type { ShellState, ShellWait } from '../../os/shell/state.ts';
import type { Behaviour } from './software/behaviour.ts';
import type { Command } from './software/database-command.ts';
import type { NodeWork } from './work/state.ts';

/** A pod's shared namespaces, held by its pause container. Rows are never changed in place. */
export interface Sandbox {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly state: 'READY' | 'NOTREADY';
  readonly createdAt: number;
  /** '' on the host's network and before CNI has answered. */
  readonly ip: string;
  /** Its files are about to be measured; false once they have been. */
  readonly isMeasured?: boolean;
  /** The routes that an Ingress or Gateway controller has given the pod's proxy. */
  readonly proxy?: ProxyConfig;
}

/** A container and, while it runs, its main process. */
export interface Container {
  readonly id: string;
  /** Absent until a client has attached and sent something. */
  readonly input?: UnreadInput;
  readonly podSandboxId: string;
  readonly podUid: string;
  readonly config: ContainerConfig;
  readonly state: ContainerStatus['state'];
  readonly createdAt: number;
  readonly startedAt: number;
  /** `startedAt`, when it is about how long it has been running. */
  readonly upSince: number;
  readonly finishedAt: number;
  readonly exitCode: number;
  readonly reason: string;
  readonly message: string;
  readonly image: string;
  readonly imageRef: string;
  readonly program: Behaviour;
  /** The script, for programs of kind `shell`. */
  readonly shell?: ShellState;
  readonly wait?: ShellWait;
  /** What the model has taken for granted while it ran, beside what its program says of itself. */
  readonly assumed?: readonly string[];
  /** How many requests it has answered, where its answers depend on that. */
  readonly requests?: number;
  /** Of a proxy with rate limits. */
  readonly excess?: RequestExcess;
  /** What its servers remember between requests, by their command lines. */
  readonly remembered?: Readonly<Record<string, unknown>>;
  /** Its Node.js processes with their memory (programs/node/app.ts). */
  readonly apps?: Readonly<Record<string, object>>;
  /** The limit of Orrery's at which one of those has ended, as a sentence. */
  readonly limitMet?: string;
  /** The real bytes that those keep in files, and whether the log says that they have come to the limit. */
  readonly appFiles?: { readonly bytes: number; readonly isNoted?: true };
  /** The memory that its unfinished requests take. */
  readonly queuedBytes?: number;
  /** It has ended in the middle of a line. */
  readonly lacksLineEnd?: true;
  /** How often the script has waited. */
  readonly waits: number;
  /** What its own script and those of execs are running. */
  readonly processes?: readonly ScriptProcess[];
  /** The installer that runs beside its program, and the call to the API server that it waits for. */
  readonly installer?: { readonly requestId: number; readonly shell: ShellState };
  /**
   * What keeps a component of the cluster from getting ready: its node's rules for the `kubernetes` Service, or its
   * first lists from the API server. `flags` are those with which its process is to start.
   */
  readonly awaits?: { readonly what: 'rules' | 'lists'; readonly flags?: object };
  /** See refused-requests.ts. */
  readonly forDisplay?: readonly RefusedRequest[];
  /** Calls that are answered once it has stopped. */
  readonly stopping?: readonly { readonly from: Address; readonly requestId: number }[];
}

/** A request that the API server has forbidden, or a `login` that a database has refused. */
export interface RefusedRequest {
  readonly id: string;
  readonly message: string;
  readonly login?: Pick<Command, 'speaks' | 'user' | 'password' | 'database'> & { readonly host: string };
}

export interface Running {
  readonly program: Behaviour;
  readonly since: number;
}

export interface ScriptProcess {
  /** Key of the exec that has started it; '' for the container's own script. */
  readonly owner: string;
  readonly pid: number;
  readonly argv: readonly string[];
  /** It runs in the background, and outlives an exec. */
  readonly isJob: boolean;
  readonly isBusy: boolean;
  readonly running?: Running;
}

/** A command that runs in a container beside its main process. */
export interface Exec {
  readonly containerId: string;
  readonly from: Address;
  readonly requestId: number;
  readonly shell: ShellState;
  readonly wait: ShellWait;
  readonly lines: readonly string[];
  /** A person has asked for it; otherwise it is a probe or a hook. */
  readonly isTyped?: true;
  /** Somebody watches what it says, and may type. */
  readonly session?: Session;
  /** What the command of a session has read and written so far. */
  readonly forDisplay?: Access;
}

export interface Session {
  /** It has a terminal: its shell shows a prompt. */
  readonly tty: boolean;
  /** Lines that it has not read yet; an empty entry: nobody will type any more. */
  readonly typed: readonly Line[];
  /** The beginning of a command of several lines. */
  readonly unfinished: string;
}

export interface Line {
  readonly text?: string;
}

/** Somebody who hears of every line that a container writes. */
export interface Follower {
  readonly from: Address;
  readonly requestId: number;
  readonly containerId: string;
  /** Lines that were there already. */
  readonly seen: number;
  readonly timestamps: boolean;
  /** Characters of the next line that it has been shown before that line is complete. */
  readonly seenOfLine?: number;
  /** What is typed goes to the container's own process. */
  readonly attach?: true;
  /** Has been shown the prompt for the next line. */
  readonly isPrompted?: boolean;
}

/** A pull under way. */
export interface Pull {
  readonly from: Address;
  readonly requestId: number;
  readonly image: string;
  readonly description?: string;
  /** What the registry serves, unless that is the catalogue's image, and how much of it the node lacks. */
  readonly built?: BuiltImage;
  readonly bytes?: number;
  /** Quarters downloaded; -1 while the registry is asked. */
  readonly quarter: number;
  /** When the next quarter of a pushed image began to arrive, and when it will be there. */
  readonly forDisplay?: { readonly from: number; readonly until: number };
}

/** Fifty lines of a container's log. */
export type LogChunk = readonly (readonly [at: number, text: string])[];

/** A line that has come at even intervals. It is kept once, because thousands of pods are probed every few seconds. */
export interface RepeatedLine {
  /** With `{date}` for its time. */
  readonly text: string;
  readonly first: number;
  readonly last: number;
  readonly count: number;
}

/** A probe that the kubelet has offered to skip: see shortcuts/steady-probes.ts. */
export interface SteadyProbe {
  readonly key: string;
  readonly podUid: string;
  readonly since: number;
  readonly everyMs: number;
  /** Its request, until that is answered. */
  readonly pending: number | undefined;
  /** What it leaves in the access log of a container, and when it did so last. */
  readonly line: { readonly of: string; readonly text: string; readonly at: number } | undefined;
}

/** A container's CPU in the window that ended at `at`, and the CPU time that its answers had taken by then. */
export interface Meter {
  readonly at: number;
  readonly windowMs: number;
  readonly millis: number;
  readonly answeredMs: number;
}

/** What a container has wanted and been allowed from this moment on. `end` is the reason for which it has ended. */
export interface UseSample {
  readonly at: number;
  readonly millis: number;
  readonly bytes: number;
  readonly cpuLimit: number;
  readonly memoryLimit: number;
  readonly end?: string;
}

export interface UseRecord {
  /** The last container of this name whose start is among the samples. */
  readonly id: string;
  readonly samples: readonly UseSample[];
  /** The CPU time that its answers have taken in earlier periods, and in the latest. */
  readonly work: readonly (readonly [period: number, ms: number])[];
  readonly period: number;
  readonly workMs: number;
}

/** containerd: images, sandboxes, containers. */
export interface ContainerdState {
  /** The cloud's disks that are mounted, each with what was last written to it. */
  disks?: Readonly<Record<string, DiskContent>>;
  readonly config: MachineConfig;
  /** Boot of the machine that the tables belong to. */
  readonly boots: number;
  /** The tables are from before the last boot, and nothing in them runs any more. */
  rebooted: boolean;
  /** The id of the message that told of the last kubelet's end. */
  kubeletLostWith?: number;
  nextId: number;
  /** By their full names. */
  readonly images: Table<RuntimeImage>;
  /** By id, what is in those that have come from the laptop (built/store.ts). */
  contents?: Readonly<Record<string, BuiltImage>>;
  readonly sandboxes: Table<Sandbox>;
  readonly containers: Table<Container>;
  readonly execs: Table<Exec>;
  readonly followers: Table<Follower>;
  readonly pulls: Table<Pull>;
  readonly files: Disk;
  /** What the kubelet put into volumes, by their path on the node. */
  readonly volumes: Table<Readonly<Record<string, string>>>;
  readonly logs: Table<LogChunk>;
  /** Lines written so far, by container. */
  readonly logLengths: Table<number>;
  /** The lines that probes have left in access logs, by container. */
  readonly probeLines: Table<readonly RepeatedLine[]>;
  /** By container and type of probe. */
  readonly steady: Table<SteadyProbe>;
  /** What the answers of CNI and probes belong to, by request id. */
  readonly asked: Table<Asked>;
  readonly asks: Table<Ask>;
  /** Range of pod addresses from the CNI configuration; '' without one. */
  podSubnet: string;
  /** Whom container events go to; '' before somebody asked. */
  subscriber: Address;
  /** The version of the running kubelet, if it is not the one that the machine came with. */
  kubeletVersion?: string;
  memoryUsedBytes: number;
  memoryPressure: boolean;
  /** Absent while the kubelet has its default threshold. */
  memoryThresholdBytes?: number;
  /** By container; absent until somebody asks what they use. */
  meters?: Table<Meter>;
  /** Absent until a container answers a request, or the CPUs are in demand. */
  recentLoad?: NodeWork;
  /** By the pod's UID and the container's name: see use-record.ts. */
  forDisplay?: Table<UseRecord>;
  /** The node's connection table (os/network/conntrack.ts); absent until its first connection. */
  connectionTable?: Table<number> | undefined;
  /** Images whose pulls fail, `*` for all. */
  registryFaults: readonly string[];
  probeFaults: readonly ProbeFault[];
}

export interface ProbeFault {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly probe: string;
}

export type Asked =
  | { readonly for: 'installer'; readonly id: string; readonly from: Address; readonly requestId: number }
  | { readonly for: 'sandbox'; readonly id: string; readonly from: Address; readonly requestId: number }
  | { readonly for: 'teardown'; readonly from: Address; readonly requestId: number }
  | { readonly for: 'probe'; readonly from: Address; readonly requestId: number; readonly peer: Address };

/** Who waits for the network: a script, an exec, a Node.js process, or a request that a server has passed on. */
export type Asker =
  | { readonly for: 'script' | 'exec' /** Id of the container, or key of the exec. */; readonly key: string }
  /** A call of one of the container's `apps`. */
  | { readonly for: 'app'; readonly key: string; readonly app: string; readonly call: number }
  | {
      readonly for: 'probe' | 'portForward';
      readonly key: string;
      readonly request: Incoming;
      /** Where a probe or hook goes. `request.host` is what its Host header says. */
      readonly url?: Url;
      /** When its sender gives up. */
      readonly until?: number | undefined;
      /** What it waits for is the answer itself, and not a request that the server has made. */
      readonly isRemote?: true;
      readonly from: Address;
      readonly requestId: number;
    };

/** An HTTP request as a process gets it. */
export interface Incoming extends Partial<HttpRequest> {
  readonly path: string;
  readonly host: string;
  readonly port: number;
  /** Address and port that it comes from, as the process sees it. */
  readonly client?: string;
  /** It is a probe or a hook. Of the answer's headers, only `Location` matters then. */
  readonly isFromKubelet?: true;
  /** It stands for an app's call in an unknown protocol, so it is work although it only connects. */
  readonly isCall?: true;
  /** How long the server has waited for others before it answers. */
  readonly calledMs?: number;
}

/** A question to the network, on its way. */
export interface Ask {
  readonly asker: Asker;
  readonly question: Question;
  /** Where it goes, when no name server is needed for that. */
  readonly address?: string;
  /** The API server that it has reached. */
  readonly server?: Address;
  /** The answer that a slow server on this node is about to give to the kubelet. */
  readonly said?: Pick<ConnectAnswer, 'status' | 'body' | 'headers'>;
}

export type ContainerdBody =
  | DiskMount
  | DiskRead
  | CriRequest
  | ChangeImages
  | WriteVolume
  | ResumeProbes
  | RuntimeFault
  | CniResult
  | CniConfig
  | ConfigureProxy
  | MemoryHeld
  | ConnectAnswer
  | MachineResponse
  | StreamInput
  | ApiResponse
  | WatchEvents
  | WatchClosed
  | KernelBody;

/** What clients have sent to a container's own process. */
export interface UnreadInput {
  readonly text: string;
  /** After the text, the process finds the end of its input. */
  readonly isEnded: boolean;
}
