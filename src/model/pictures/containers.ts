/** What a container has inside it, and how often it has run. */

export interface ContainerName {
  /** `namespace/name`. */
  readonly pod: string;
  readonly node: string;
  readonly container: string;
}

export interface ContentsQuestion extends ContainerName {
  /** The names of the variables and the paths of the files that are of interest. */
  readonly variables: readonly string[];
  readonly files: readonly string[];
}

/** Those that a running container lacks are left out. */
export interface ContainerContents {
  readonly variables: Readonly<Partial<Record<string, string>>>;
  readonly files: Readonly<Partial<Record<string, string>>>;
}

/** The paths of the first hundred files that programs have written. */
export interface WrittenFiles {
  /** Outside any volume. Absent while the container does not run. */
  readonly own?: readonly string[];
  /** By the name of the pod's volume, below its root. */
  readonly volumes: Readonly<Partial<Record<string, readonly string[]>>>;
  /** The volumes to which something has been written since the running container started. */
  readonly changed: readonly string[];
}

/** The API server keeps these times in whole seconds, so they can be off by less than one. */
export interface ContainerRun {
  readonly startedAt: number;
  readonly end?: { readonly at: number; readonly exitCode: number };
}
