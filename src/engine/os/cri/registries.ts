/** The registries, as far as they differ from the catalogue. The laptop keeps this note, so it outlives every cluster. */
import type { NamedImage } from './built-image.ts';

export const REGISTRIES = 'docker/registries';

export interface Registries {
  /** Their names are their tags, and `REPOSITORY@DIGEST` for each repository that has them. */
  readonly pushed: readonly NamedImage[];
  /** The repositories that the laptop has built or tagged an image for. No stand-in is pulled from these. */
  readonly own: readonly string[];
  /** The full names of the catalogue's images that the laptop has pulled or built on. They go on existing. */
  readonly used: readonly string[];
}
