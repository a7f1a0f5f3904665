import type { Session } from './session.ts';
/**
 * What a lesson asks of the diagram. Parts are named `kubectl`, `apiserver`, `etcd`, `scheduler`, `controller-manager`,
 * `cloud`, `users`, `workers`, `control-planes`, `services`, `dns`,
 * `node/<name>`, `kubelet@<node>` (or `kubelet` for all of them; the same for
 * `containerd`, `cni` and `kube-proxy`), or by the key of a pod, a Service or a workload.
 */
export interface Direction {
  /** Only these are drawn, around the API server. */
  readonly only?: readonly string[];
  /** These are bright, and all others recede. */
  readonly points?: readonly string[];
  /** Stands beside the first that is pointed at, in the place of the story's own sentence. */
  readonly says?: { readonly lead: string; readonly rest?: string };
}

/** Takes the place of what was asked before; `{}` gives the diagram back to the story. */
export const direct = (session: Session, wanted: Direction): void => session.direction.setState(wanted, true);
