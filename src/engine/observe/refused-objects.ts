import type { Kernel } from '../kernel/kernel.ts';
import type { KubectlState } from '../programs/api-client/state.ts';

const NONE: readonly string[] = [];

/** For each object of the last manifest that did not get into the cluster, the reason as Kubernetes gave it. Each apply gives a new list. */
export function refusedObjects(kernel: Kernel): readonly string[] {
  const { laptop, forDisplay } = kernel.state<KubectlState>('kubectl@laptop') ?? {};
  return laptop?.forDisplay?.refused ?? forDisplay?.refused ?? NONE;
}
