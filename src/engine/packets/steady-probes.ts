/** What reaches a node without a message to its runtime may change the answers of its probes (runtime/shortcuts/). */
import { onceForText } from '../../model/once-for-each.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { FORGOTTEN } from '../kernel/types.ts';

const runtimeOn = onceForText((node) => `containerd@${node}`);

/** Ends the skipping of a pod's probes, or of all on the node. */
export function resumeProbesOn(kernel: Kernel, node: string, podUid?: string): void {
  const runtime = runtimeOn(node);
  const steady = kernel.state<ContainerdState>(runtime)?.steady;
  if (podUid === undefined ? steady?.size : steady?.hasAny('pod', podUid))
    kernel.post(runtime, runtime, { type: 'resumeProbes', podUid }, kernel.now, FORGOTTEN, true);
}
