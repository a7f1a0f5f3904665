import { type Body, type Message, send } from '../../kernel/types.ts';
import type { ListUsage } from '../../os/cri/usage.ts';
import { callRuntime, type Kubelet } from './kubelet.ts';

/** `/metrics/resource`: the kubelet asks its runtime. Source: pkg/kubelet/metrics/collectors/resource_metrics.go */
export function usageRequested(k: Kubelet, { from, body: { requestId = 0 } }: Message): void {
  if (!k.state.node.runtimeReady) return;
  const id = callRuntime<ListUsage>(k, { type: 'listUsage' }, { uid: '' }, true);
  k.state.callers.set(String(id), { from, requestId });
}

/** Hands the runtime's answer to whoever asked. */
export function usageMeasured(k: Kubelet, answer: Body): void {
  const caller = k.state.callers.delete(String(answer.requestId));
  if (caller) k.out.push(send(caller.from, { ...answer, requestId: caller.requestId }));
}
