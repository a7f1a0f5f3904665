/** The images that Docker has on the laptop. */
import { parseImageReference } from '../../components/runtime/image-reference.ts';
import type { NamedImage } from '../../os/cri/built-image.ts';
import type { Run } from '../laptop/program.ts';

export type LocalImage = NamedImage;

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

/** `docker.io/library/hello:latest` for `hello`; undefined for a text that is no valid reference. */
export function fullName(text: string): string | undefined {
  const parsed = parseImageReference(text);
  return parsed.ok ? parsed.name : undefined;
}

/** By one of its names, or by the beginning of its id if no other begins so. */
export function findImage(images: readonly LocalImage[], wanted: string): LocalImage | undefined {
  const named = images.find(({ names }) => names.includes(fullName(wanted) ?? ''));
  const [, digits] = /^(?:sha256:)?([0-9a-f]{4,64})$/.exec(wanted) ?? [];
  const [found, another] = images.filter(({ id }) => digits !== undefined && id.startsWith(`sha256:${digits}`));
  return named ?? (another ? undefined : found);
}
