/** Where an image is, for stories, the diagnosis and the details. */
import type { ImagePlaces } from '../../model/views/registry.ts';
import { parseImageReference } from '../components/runtime/image-reference.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { IMAGES, type NamedImage } from '../os/cri/built-image.ts';
import { REGISTRIES, type Registries } from '../os/cri/registries.ts';
import { laptopNote } from './registry-view.ts';

const NONE: readonly NamedImage[] = [];

export const laptopImages = (kernel: Kernel): readonly NamedImage[] =>
  (laptopNote(kernel, IMAGES) as readonly NamedImage[] | undefined) ?? NONE;

export const pushedImages = (kernel: Kernel): readonly NamedImage[] =>
  (laptopNote(kernel, REGISTRIES) as Registries | undefined)?.pushed ?? NONE;

/** Takes a name as a pod has it, such as `hello:1`. By default it looks on all machines. */
export function placesOfImage(
  kernel: Kernel,
  image: string,
  machines: Iterable<string> = kernel.machines.keys(),
): ImagePlaces {
  const parsed = parseImageReference(image);
  const name = parsed.ok ? parsed.name : '';
  const idIn = (images: readonly NamedImage[]): string | undefined =>
    images.find(({ names }) => names.includes(name))?.id;
  const nodes = [...machines].flatMap((node) => {
    const id = kernel.state<ContainerdState>(`containerd@${node}`)?.images.get(name)?.id;
    return id === undefined ? [] : [[node, id] as const];
  });
  return {
    laptop: idIn(laptopImages(kernel)),
    registry: idIn(pushedImages(kernel)),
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
