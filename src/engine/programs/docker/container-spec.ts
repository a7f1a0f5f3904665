/** What `docker create` was told. */
export interface ContainerSpec {
  /** As it was typed. */
  readonly image: string;
  readonly name?: string | undefined;
  /** An empty text removes the image's entry point. */
  readonly entrypoint?: string | undefined;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly workingDir?: string | undefined;
  readonly user?: string | undefined;
  readonly hostname?: string | undefined;
  readonly mounts: readonly MountSpec[];
  /** A `hostPort` of 0 stands for any free one. */
  readonly ports: readonly PublishedPort[];
  readonly exposed: readonly string[];
  readonly publishesAll: boolean;
  readonly network: string;
  readonly aliases: readonly string[];
  /** More lines of /etc/hosts. */
  readonly hosts: readonly string[];
  /** 0 is no limit. */
  readonly memoryBytes: number;
  readonly cpuMillis: number;
  readonly restart: { readonly policy: string; readonly retries: number };
  readonly stopSignal?: string | undefined;
  readonly stopSeconds?: number | undefined;
  readonly isReadOnly: boolean;
  readonly isRemovedAtExit: boolean;
  readonly isInteractive: boolean;
  readonly hasTty: boolean;
  readonly isDetached: boolean;
}

export interface MountSpec {
  readonly type: 'bind' | 'volume' | 'tmpfs';
  /** A path of the laptop, or the name of a volume. The daemon names a volume that has none. */
  readonly source: string;
  readonly target: string;
  readonly isReadOnly: boolean;
}

export interface PublishedPort {
  /** Such as `80/tcp`. */
  readonly port: string;
  /** Empty for all addresses. */
  readonly hostIP: string;
  readonly hostPort: number;
}
