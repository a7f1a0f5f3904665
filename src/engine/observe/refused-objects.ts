import type { Kernel } from '../kernel/kernel.ts';
import type { KubectlState } from '../programs/api-client/state.ts';
import type { FailedCommand } from '../programs/laptop/state.ts';

const NONE: readonly string[] = [];

/** For each object of the last manifest that did not get into the cluster, the reason as Kubernetes gave it. Each apply gives a new list. */
export function refusedObjects(kernel: Kernel): readonly string[] {
  const { laptop, forDisplay } = kubectlIn(kernel) ?? {};
  return laptop?.forDisplay?.refused ?? forDisplay?.refused ?? NONE;
}

/** The last programs at the terminals that ended with an error. */
export const failedCommands = (kernel: Kernel): readonly FailedCommand[] =>
  kubectlIn(kernel)?.laptop?.forDisplay?.failures ?? [];

const kubectlIn = (kernel: Kernel): KubectlState | undefined => kernel.state<KubectlState>('kubectl@laptop');
