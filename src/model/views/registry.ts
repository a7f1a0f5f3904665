/** The user's own images. Their names are written as people write them, but always with a tag, such as `me/hello:latest`. */

/** All registries, seen as one. */
export interface RegistryView {
  /** The tags that the user has pushed. Those of the newest image come last. */
  readonly pushed: readonly string[];
  /** The repositories that the laptop has built or tagged an image for, whether or not it was pushed. */
  readonly repositories: readonly string[];
}

/** The id of the image that a name stands for in each place. A place that lacks it has none. */
export interface ImagePlaces {
  readonly laptop: string | undefined;
  /** Only what somebody has pushed counts, and not the catalogue. */
  readonly registry: string | undefined;
  /** By the names of the nodes whose runtimes run. */
  readonly nodes: Readonly<Record<string, string>>;
}

export interface OwnImage extends ImagePlaces {
  readonly name: string;
}
