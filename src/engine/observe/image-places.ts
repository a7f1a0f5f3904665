/** Where an image is, for the diagnosis and the map. */
import { parseImageReference } from '../components/runtime/image-reference.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { NamedImage } from '../os/cri/built-image.ts';
import { REGISTRIES, type Registries } from '../os/cri/registries.ts';
import type { KubectlState } from '../programs/api-client/state.ts';
import { IMAGES } from '../programs/docker/local-images.ts';
import { LAPTOP } from '../setup/machines.ts';

/** The id of the image that a name stands for in each place. A place that lacks it has none. */
export interface ImagePlaces {
  readonly laptop: string | undefined;
  /** Only what somebody has pushed counts, and not the catalogue. */
  readonly registry: string | undefined;
  /** By the names of the nodes whose runtimes run. */
  readonly nodes: Readonly<Record<string, string>>;
}

/** Takes a name as a pod has it, such as `hello:1`. */
export function placesOfImage(kernel: Kernel, image: string): ImagePlaces {
  const parsed = parseImageReference(image);
  const name = parsed.ok ? parsed.name : '';
  const notes = kernel.state<KubectlState>(`kubectl@${LAPTOP}`)?.laptop?.notes;
  const idIn = (images: unknown = []): string | undefined =>
    (images as readonly NamedImage[]).find(({ names }) => names.includes(name))?.id;
  const nodes = [...kernel.machines.keys()].flatMap((node) => {
    const id = kernel.state<ContainerdState>(`containerd@${node}`)?.images.get(name)?.id;
    return id === undefined ? [] : [[node, id] as const];
  });
  return {
    laptop: idIn(notes?.get(IMAGES)?.value),
    registry: idIn((notes?.get(REGISTRIES)?.value as Registries | undefined)?.pushed),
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
