/** An image is part of the cluster's value, so every snapshot and every copy that runs ahead carries it. */
import type { Layer } from '../../../os/cri/built-image.ts';
import { BuildError } from './build-error.ts';

const FILES_MAX = 5_000;
/** Files that only have a size, such as those of `dd`, count next to nothing. */
const CHARACTERS_MAX = 10_000_000;
export const INSTRUCTIONS_MAX = 200;

/** @translate notes */
const TOO_LARGE =
  'an image can have 5,000 files and 10 MB of its own in this model. Leave out what it does not need, with a .dockerignore file.';

export function checkSize(files: number, characters: number): void {
  if (files > FILES_MAX || characters > CHARACTERS_MAX)
    throw new BuildError('the image is too large', undefined, TOO_LARGE);
}

const charactersOf = ({ files }: Layer): number =>
  Object.values(files).reduce((sum, { text = '' }) => sum + text.length, 0);

export function checkLayers(layers: readonly Layer[]): void {
  checkSize(
    layers.reduce((sum, { files }) => sum + Object.keys(files).length, 0),
    layers.reduce((sum, layer) => sum + charactersOf(layer), 0),
  );
}

const CACHED_MAX = 200;

/** The newest entries that together are no larger than two images. */
export function newestOf<Entry extends { readonly layer: Layer }>(entries: readonly Entry[]): Entry[] {
  let characters = 0;
  const fits = ({ layer }: Entry): boolean => {
    characters += charactersOf(layer);
    return characters <= 2 * CHARACTERS_MAX;
  };
  return entries.slice(-CACHED_MAX).reverse().filter(fits).reverse();
}
