/** What the kubelet tells the runtime of a sandbox and of a container. Source: cri-api, runtime/v1/api.proto */
import type { BuiltImage } from './built-image.ts';

export interface PodSandboxConfig {
  /** The kubelet's `clusterDNS`, if it has read its configuration file. */
  readonly clusterDNS?: readonly string[];
  /** The kubelet's `clusterDomain` and the content of its `resolvConf`, unless they are the usual ones. */
  readonly clusterDomain?: string;
  readonly nodeDns?: DnsConfig;
  readonly name: string;
  readonly namespace: string;
  /** Uid of the pod; for a static pod its config hash. */
  readonly uid: string;
  /** 0 for the first sandbox of a pod, one more for each later one. */
  readonly attempt: number;
  readonly hostname: string;
  readonly hostNetwork: boolean;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly portMappings: readonly PortMapping[];
  /** Name of the headless Service's zone that the pod's own name belongs to. */
  readonly domain?: string;
  readonly hostPID?: true;
  /** By name, with dots. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** The pod's cgroup, where that is more than the sum of its containers. 0 is no limit. */
  readonly resources?: Omit<ContainerConfig['linux'], 'oomScoreAdj'>;
  /** More lines of /etc/hosts. */
  readonly hosts?: readonly string[];
  /** Without one, the cluster's DNS, or on the host's network the node's. */
  readonly dnsPolicy?: string;
  /** What the pod adds to that; all there is with `dnsPolicy: None`. */
  readonly dns?: DnsConfig;
}

export interface DnsConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

export interface PortMapping {
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly containerPort: number;
  readonly hostPort: number;
  readonly hostIP: string;
}

export interface ContainerConfig {
  readonly name: string;
  /** Restart count: number of earlier containers of this name in the pod. */
  readonly attempt: number;
  /** How it has ended in the real cluster that this one is a copy of. */
  readonly observedExit?: { readonly exitCode: number; readonly reason: string };
  readonly image: string;
  /** What a user has said that the image does, as JSON. Not in CRI. */
  readonly description?: string;
  /** What `image` meant in the runtime's store when the container was created, unless that is the catalogue's. Not in CRI. */
  readonly built?: BuiltImage;
  /** Overrides of entrypoint and cmd, with `$(VAR)` expanded; empty for the image's own. */
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly workingDir: string;
  readonly envs: readonly EnvVariable[];
  readonly mounts: readonly Mount[];
  /** The ports that it declares, and with those the ones that its probes and arguments name. */
  readonly ports: readonly number[];
  /** Those of them that nothing but a probe names. */
  readonly onlyProbedPorts?: readonly number[];
  readonly stopSignal: string;
  readonly terminationMessagePath: string;
  readonly terminationMessagePolicy: 'File' | 'FallbackToLogsOnError';
  /** Hash of the container's spec: tells after a kubelet restart whether the definition changed. */
  readonly hash: string;
  /** Somebody may type for its process; `once`: until the first one hangs up. */
  readonly stdin?: 'open' | 'once';
  /** Its input is no terminal. */
  readonly isPipe?: true;
  /** The container whose process namespace it is in, `*` for the pod's. */
  readonly seesProcessesOf?: string;
  /** Variables that stand in files of the node. Not in CRI. */
  readonly envFiles?: readonly { name: string; path: string; key: string; optional?: boolean }[];
  /** Somebody waits for its end: it is an init container, or a Job's. Not in CRI. */
  readonly isTask?: true;
  /** It is an init container that the others wait for. Not in CRI. */
  readonly isInit?: true;
  /** From so many bytes on, the kubelet wants to hear what the pod has on the disk. Not in CRI. */
  readonly storageBytes?: number;
  readonly security?: {
    readonly uid?: number;
    readonly gid?: number;
    readonly groups?: readonly number[];
    readonly isReadOnly?: true;
    readonly fsGroup?: number;
    /** Capabilities that it adds to the usual ones, and that it drops. */
    readonly add?: readonly string[];
    readonly drop?: readonly string[];
    readonly isPrivileged?: true;
    /** `allowPrivilegeEscalation: false`. */
    readonly noNewPrivileges?: true;
    /** It has a seccomp profile. */
    readonly isFiltered?: true;
    /** `supplementalGroupsPolicy: Strict`. */
    readonly ignoresImageGroups?: true;
    /** `fsGroupChangePolicy: OnRootMismatch`. */
    readonly keepsOwners?: true;
  };
  readonly linux: {
    readonly cpuRequestMillis: number;
    /** 0: no limit. */
    readonly cpuLimitMillis: number;
    readonly memoryRequestBytes: number;
    /** 0: no limit. */
    readonly memoryLimitBytes: number;
    readonly oomScoreAdj: number;
  };
}

export interface EnvVariable {
  readonly key: string;
  readonly value: string;
}

export interface Mount {
  readonly containerPath: string;
  /**
   * Directory (or file) of the node. Mounts with the same path share what is in it: emptyDir is
   * `/var/lib/kubelet/pods/<uid>/volumes/kubernetes.io~empty-dir/<name>` and goes with the pod.
   */
  readonly hostPath: string;
  readonly readonly: boolean;
  /** The image whose files it shows. */
  readonly image?: string;
  /** What the kubelet has written there (ConfigMap, Secret, downward API, projected), by path below `hostPath`. */
  readonly files?: Readonly<Record<string, string>>;
  /** It holds the token of this service account. Hardly any pod reads it, so `files` is empty and they are made on reading. */
  readonly serviceAccount?: string;
  /** Permissions of those files that have others than `defaultMode`, which is 0644 if absent. */
  readonly modes?: Readonly<Record<string, number>>;
  readonly defaultMode?: number;
  /** Users of those files that are not root's. */
  readonly owners?: Readonly<Record<string, number>>;
  /** It is a `local` PersistentVolume, to which `fsGroup` applies. Not in CRI. */
  readonly isLocal?: true;
  /** The end of `hostPath` that lies inside the volume. Not in CRI. */
  readonly subPath?: string;
  /** It is a file, a socket or a device, and no directory. Not in CRI. */
  readonly isFile?: true;
  /** It lies in memory, and takes so much. */
  readonly memoryBytes?: number;
}
