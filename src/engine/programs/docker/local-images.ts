/** The images that Docker has on the laptop. */
import type { BuiltImage } from '../../os/cri/built-image.ts';
import type { Run } from '../laptop/program.ts';

export interface LocalImage {
  /** `sha256:...` */
  readonly id: string;
  /** Full names such as `docker.io/library/hello:1`. An image that has lost its tags to a newer one has none. */
  readonly names: readonly string[];
  /** What `docker build` has made, or the full name of the catalogue's image that was pulled. */
  readonly content: BuiltImage | string;
}

const NOTE = 'docker/images';

/** Oldest first. */
export function* localImages(): Run<readonly LocalImage[]> {
  return ((yield { ask: 'recall', name: NOTE }) ?? []) as readonly LocalImage[];
}

/** Adds an image, or names to one that is there. Other images lose these names. */
export function* keepImage({ id, names, content }: LocalImage): Run<void> {
  const before = yield* localImages();
  const all = before.some((one) => one.id === id) ? before : [...before, { id, names: [], content }];
  const value = all.map((one) => ({
    ...one,
    names: [...one.names.filter((name) => !names.includes(name)), ...(one.id === id ? names : [])],
  }));
  yield { ask: 'remember', name: NOTE, value };
}
