import type { ImageDescription } from '../../os/cri/image-description.ts';
import type { FileRow, Tree } from '../../os/shell/disk.ts';

/** What one image does when it runs: its description, with what only the catalogue can say. It is a model, not the image's content. */
export interface Image
  extends Pick<ImageDescription, 'exitAfterMs' | 'exitCode' | 'leakMiBPerMinute' | 'routes' | 'startCpuMs'>,
    Pick<ImageDescription, 'concurrency' | 'queueLimit' | 'requestMemoryKiB' | 'warmUpMs' | 'warmUpFactor'> {
  /** Short name: `nginx`, `registry.k8s.io/pause`. */
  readonly name: string;
  /** Compressed, as the registry transfers it and the kubelet reports it. */
  readonly sizeBytes: number;
  /** From the start of the process until it serves. */
  readonly startMs: number;
  /** The CPU time that one answer takes. */
  readonly answerCpuMs: number;
  /** Known versions: per major version the highest minor one, `1.29 0.8`. Empty: any tag exists. */
  readonly versions: string;
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  /** Programs, beside the entrypoint, that do what the image is for. */
  readonly programs: readonly string[];
  /** Whether it has `/bin/sh` and the usual small tools. */
  readonly hasShell: boolean;
  /** What it is built on, where it is known to have nothing else but its own programs and `tools`. */
  readonly system: 'busybox' | 'alpine' | 'debian' | undefined;
  /** Patterns for the names of its other programs. */
  readonly tools: readonly string[];
  /** Files that matter, by their paths; a path with a slash at its end is a directory. */
  readonly files: Readonly<Record<string, string>>;
  readonly env: Readonly<Record<string, string>>;
  /** The variable that moves its first port. */
  readonly portVariable: string;
  readonly ports: readonly number[];
  /** Those of the ports that speak TLS. */
  readonly tls: readonly number[];
  /** Those of the ports that answer gRPC health checks. */
  readonly grpc: readonly number[];
  /** It serves the files of `docRoot`, with or without lists of directories. */
  readonly http: HttpKind | undefined;
  /** The commands of which database it understands. */
  readonly speaks?: 'redis' | 'mysql' | 'postgres';
  /** Those of the ports that answer HTTP in another protocol. */
  readonly notHttp?: readonly number[];
  /** Directory whose files it serves. */
  readonly docRoot: string;
  /** Exit code after SIGTERM; undefined: as process 1 it ignores the signal and waits for SIGKILL. */
  readonly onTerm: number | undefined;
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  /** Lines written at the start, with the placeholders of `templates.ts`. */
  readonly logs: readonly string[];
  /** Whom it runs as, a number or a name; undefined: root. */
  readonly user: string | undefined;
  /** Its users beside root, with their numbers. */
  readonly accounts: Readonly<Record<string, number>>;
  /** The further groups that its /etc/group gives a user, by their numbers. */
  readonly memberships?: Readonly<Record<number, readonly number[]>>;
  /** The version of its program, as its tag says it. */
  readonly version?: string;
  /** Its `VOLUME`, which can be written even if the root file system is read-only. */
  readonly volume?: string;
  /** It holds nothing but its `files`, and is meant to be mounted. */
  readonly isArtifact?: true;
  /** The release of its system, where the tag says it. */
  readonly release?: string;
  /** The component of the cluster that this image is. */
  readonly component: string | undefined;
  /** Those of the ports that are bound to 127.0.0.1. */
  readonly local?: readonly number[];
  /** It listens wherever its configuration says. `ports` are those for its health and its metrics. */
  readonly isProxy?: true;
  /** What `cmd` does is code, which its part has under the image's name (image-programs.ts). */
  readonly hasCode?: true;
  /** Its description says that this container works, whatever its command, exec probes and hooks are. */
  readonly isAssumedHealthy?: true;
  /** An unknown program listens on these, besides those that its container declares. */
  readonly assumedPorts?: readonly number[] | undefined;
  /** False for the default given to images that are not in the catalogue. */
  readonly known: boolean;
  /** Only a built image has these two. Its `name`, its `files` and its programs are those of its base. */
  readonly base?: Image;
  readonly layers?: MergedLayers;
}

export interface MergedLayers {
  /** All files of the image, with those of its base. */
  readonly tree: Tree;
  /** What its layers add, change and remove, by path. */
  readonly rows: ReadonlyMap<string, FileRow>;
  readonly hasLinks: boolean;
  /** Whether a program that the build did not know, such as a compiler, may have made a file that `tree` lacks. */
  mayBeBuilt(path: string): boolean;
  /** The group and the home directory of its user. */
  readonly gid: number | undefined;
  readonly home: string;
}

export type HttpKind = 'files' | 'listing';

const MB = 1_000_000;
const MIB = 1_048_576;

export type Row = Partial<Omit<Image, 'name' | 'known' | 'sizeBytes' | 'memoryBytes'>> & {
  sizeMB: number;
  /** Whether it only takes the place of the real program, where that does not follow from the rest (catalogue.ts). */
  isStandIn?: boolean;
  memoryMiB?: number;
};

const NO_STRINGS: readonly string[] = [];

/** An image of what is special about it. */
export function make(
  name: string,
  { sizeMB, memoryMiB = 8, isStandIn: _isStandIn, ...row }: Row,
  known: boolean,
): Image {
  return {
    startMs: 100,
    answerCpuMs: 1,
    versions: '',
    entrypoint: NO_STRINGS,
    cmd: NO_STRINGS,
    programs: NO_STRINGS,
    hasShell: true,
    system: undefined,
    tools: NO_STRINGS,
    files: {},
    env: {},
    portVariable: '',
    ports: [],
    tls: [],
    grpc: [],
    http: undefined,
    docRoot: '',
    onTerm: 0,
    cpuMillis: 1,
    logs: NO_STRINGS,
    user: undefined,
    accounts: {},
    component: undefined,
    ...row,
    name,
    sizeBytes: Math.round(sizeMB * MB),
    memoryBytes: memoryMiB * MIB,
    known,
  };
}

// A Go program as process 1 that does not handle SIGTERM exits 2.
export const GO: Row = { sizeMB: 12, hasShell: false, onTerm: 2, memoryMiB: 12 };

/** What an image that is not in the catalogue does: it runs until it is stopped, and not as root. */
export const UNKNOWN_IMAGE = make(
  '',
  { sizeMB: 60, memoryMiB: 24, startMs: 300, startCpuMs: 20, user: '65532' },
  false,
);
