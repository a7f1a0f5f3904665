import { shortName } from '../../model/apps/named-images.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import type { RegistryView } from '../../model/views/registry.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { REGISTRIES, type Registries } from '../os/cri/registries.ts';
import { kubectlIn } from './refused-objects.ts';

export const laptopNote = (kernel: Kernel, name: string): unknown => kubectlIn(kernel)?.laptop?.notes.get(name)?.value;

/** Undefined until the user has an image of their own. */
export function registryView(kernel: Kernel): RegistryView | undefined {
  const registries = laptopNote(kernel, REGISTRIES) as Registries | undefined;
  return registries?.own.length ? viewOf(registries) : undefined;
}

const viewOf = onceForEach(
  ({ pushed, own }: Registries): RegistryView => ({
    pushed: pushed.flatMap(({ names }) => names.filter((name) => !name.includes('@')).map(shortName)),
    repositories: own.map(shortName),
  }),
);
