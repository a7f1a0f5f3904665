/** Where an image is, for the diagnosis and the details. */
import type { ImagePlaces } from '../../model/views/registry.ts';
import { parseImageReference } from '../components/runtime/image-reference.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { NamedImage } from '../os/cri/built-image.ts';
import { REGISTRIES, type Registries } from '../os/cri/registries.ts';
import { IMAGES } from '../programs/docker/local-images.ts';
import { laptopNote } from './registry-view.ts';

/** Takes a name as a pod has it, such as `hello:1`. */
export function placesOfImage(kernel: Kernel, image: string): ImagePlaces {
  const parsed = parseImageReference(image);
  const name = parsed.ok ? parsed.name : '';
  const idIn = (images: unknown = []): string | undefined =>
    (images as readonly NamedImage[]).find(({ names }) => names.includes(name))?.id;
  const nodes = [...kernel.machines.keys()].flatMap((node) => {
    const id = kernel.state<ContainerdState>(`containerd@${node}`)?.images.get(name)?.id;
    return id === undefined ? [] : [[node, id] as const];
  });
  return {
    laptop: idIn(laptopNote(kernel, IMAGES)),
    registry: idIn((laptopNote(kernel, REGISTRIES) as Registries | undefined)?.pushed),
    nodes: Object.fromEntries(nodes),
  };
}

/** Whether the image is on the laptop, or has been pushed or loaded from there. */
export function isOwnImage(kernel: Kernel, image: string): boolean {
  const { laptop, registry, nodes } = placesOfImage(kernel, image);
  const isLoaded = ([node, id]: [string, string]): boolean =>
    kernel.state<ContainerdState>(`containerd@${node}`)?.contents?.[id] !== undefined;
  return (laptop ?? registry) !== undefined || Object.entries(nodes).some(isLoaded);
}
