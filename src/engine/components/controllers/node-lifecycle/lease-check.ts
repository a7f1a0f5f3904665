/**
 * Before a node counts as silent, its Lease is read from the API server, in case the cache is stale.
 * Source: pkg/controller/nodelifecycle/node_lifecycle_controller.go (tryUpdateNodeHealth)
 */
import type { Lease } from '../../../../model/api/generated/types.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import type { ControllerContext } from '../controller.ts';
import { GRACE_MS, type NodeLifecycleState } from './state.ts';

export const LEASES = 'kube-node-lease';

export const checksUnderWay = ({ clock }: NodeLifecycleState): number => clock.get('leaseChecks') ?? 0;

export function checkLease(state: NodeLifecycleState, name: string, context: ControllerContext): void {
  state.silent.set(name, true);
  state.clock.set('leaseChecks', checksUnderWay(state) + 1);
  context.call({ method: 'GET', path: `/apis/coordination.k8s.io/v1/namespaces/${LEASES}/leases/${name}` }, name);
}

/** Says whether the node is really silent. If that is still open, the next pass checks again. */
export function finishCheck(
  state: NodeLifecycleState,
  name: string,
  answer: Answer,
  context: ControllerContext,
): boolean {
  state.clock.set('leaseChecks', checksUnderWay(state) - 1);
  // A heartbeat or the node's deletion may have arrived in the meantime.
  if (state.silent.delete(name) === undefined) return false;
  const cached = context.store('leases').get(`${LEASES}/${name}`)?.metadata.resourceVersion;
  if (isSuccess(answer) ? (answer.body as Lease).metadata.resourceVersion === cached : answer.status === 404)
    return true;
  state.heartbeats.set(name, context.now - (context.config.graceMs ?? GRACE_MS));
  return false;
}
