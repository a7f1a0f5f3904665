/**
 * A node's images that have come from the laptop. Each is in `state.images` under all its names, and its content is in
 * `state.contents`, which the kubelet is never told. Source: containerd internal/cri/store/image/image.go
 */
import { without } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import type { BuiltImage, NamedImage } from '../../../os/cri/built-image.ts';
import type { ChangeImages, RuntimeImage } from '../../../os/cri/images.ts';
import type { ContainerdState } from '../state.ts';
import { asBuilt, imageOfBuilt } from './image.ts';

type Store = Pick<ContainerdState, 'images' | 'contents'>;

export function changeImages(store: Store, { add = [], remove = [] }: ChangeImages, wallNow: number): void {
  for (const name of remove) (name.startsWith('sha256:') ? removeImage : removeName)(store, name);
  for (const image of add) importImage(store, image, wallNow);
}

/** As `ctr images import --digests` does, which names an archive after the day. Other images lose these names. */
export function importImage(store: Store, { names, content }: NamedImage, wallNow: number): RuntimeImage {
  const built = asBuilt(content);
  const archive = `docker.io/library/import-${toRFC3339(wallNow).slice(0, 10)}@${built.digest}`;
  return addImage(store, built, imageWithId(store, built.id) ? names : [...names, archive]);
}

export const imageWithId = ({ images }: Store, id: string): RuntimeImage | undefined =>
  [...images.values()].find((one) => one.id === id);

/** `names` have either a tag or a digest. */
export function addImage(store: Store, built: BuiltImage, names: readonly string[]): RuntimeImage {
  for (const name of names) if (store.images.get(name)?.id !== built.id) removeName(store, name);
  const { id } = built;
  const { sizeBytes, user } = imageOfBuilt(built);
  const { repoTags = [], repoDigests = [] } = imageWithId(store, id) ?? {};
  const all = [...new Set([...repoTags, ...repoDigests, ...names])];
  store.contents = { ...store.contents, [id]: built };
  return putImage(store, { id, ...byKind(all), sizeBytes, ...(user !== undefined && { user }) });
}

/** The image stays under its other names. */
export function removeName(store: Store, name: string): void {
  const image = store.images.delete(name);
  if (image === undefined) return;
  const names = [...image.repoTags, ...image.repoDigests].filter((one) => one !== name);
  if (names.length > 0) putImage(store, { ...image, ...byKind(names) });
  else removeImage(store, image.id);
}

function removeImage(store: Store, id: string): void {
  for (const [name, image] of [...store.images.entries()]) if (image.id === id) store.images.delete(name);
  if (store.contents?.[id]) store.contents = without(store.contents, id);
}

const byKind = (names: readonly string[]): Pick<RuntimeImage, 'repoTags' | 'repoDigests'> => ({
  repoTags: names.filter((name) => !name.includes('@')),
  repoDigests: names.filter((name) => name.includes('@')),
});

function putImage({ images }: Store, image: RuntimeImage): RuntimeImage {
  for (const name of [...image.repoTags, ...image.repoDigests]) images.set(name, image);
  return image;
}
