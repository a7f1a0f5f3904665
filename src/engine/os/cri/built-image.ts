/** An image that `docker build` has made. It is plain data that never changes, so every store that has it shares it. */
import type { FileRow } from '../shell/disk.ts';

export interface BuiltImage {
  /** `sha256:...` of its configuration and layers. */
  readonly id: string;
  /** `sha256:...` of its manifest, under which a registry serves it. */
  readonly digest: string;
  /** The full name of the catalogue's image below its layers. Absent for `FROM scratch`. */
  readonly base?: string;
  /** It includes what the image inherits from its base. */
  readonly config: ImageConfig;
  /** Oldest first. An instruction that only changes the configuration has a layer without files. */
  readonly layers: readonly Layer[];
}

/** Source: opencontainers/image-spec config.md */
export interface ImageConfig {
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly workingDir: string;
  readonly user?: string;
  /** Such as `8080/tcp`. They only document the image, and open no port. */
  readonly exposedPorts: readonly string[];
  readonly volumes: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly stopSignal?: string;
}

export interface Layer {
  /** `sha256:...` */
  readonly digest: string;
  /** The instruction, as `docker history` shows it. */
  readonly createdBy: string;
  /** By the laptop's clock. */
  readonly createdAt: number;
  /** What it adds, changes and removes, by absolute path. */
  readonly files: Readonly<Record<string, FileRow>>;
  readonly sizeBytes: number;
  /** A program that the model does not know, such as a compiler, may have put more files at or below these paths. */
  readonly unknownBelow?: readonly string[];
}

/** Whether a path may have a file that the layers do not list, because an unknown program has made it. */
export const mayBeBuilt = (layers: readonly Layer[], path: string): boolean =>
  layers.some(({ unknownBelow }) => unknownBelow?.some((top) => top === '/' || `${path}/`.startsWith(`${top}/`)));

/** What `docker build` has made, or the full name of an image of the catalogue. */
export type ImageContent = BuiltImage | string;

/** The laptop's note of the images that Docker has. */
export const IMAGES = 'docker/images';

/** An image as a store has it. */
export interface NamedImage {
  /** `sha256:...` */
  readonly id: string;
  /** Full names such as `docker.io/library/hello:1`. An image that has lost its tags to a newer one has none. */
  readonly names: readonly string[];
  readonly content: ImageContent;
}
