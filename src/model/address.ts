/** `<component>@<host>`, for example `kubelet@kind-worker` or `apiserver@kind-control-plane`. */
export type Address = string;

export const hostOf = (address: Address): string => address.slice(address.indexOf('@') + 1);

/** A name without a host is its own component. */
export function componentOf(address: Address): string {
  const at = address.indexOf('@');
  return at < 0 ? address : address.slice(0, at);
}

/** What runs on every node. */
export const NODE_AGENTS: readonly string[] = ['machine', 'kubelet', 'containerd', 'cni', 'kindnet', 'kube-proxy'];

export const isNodeAgent = (address: Address): boolean => NODE_AGENTS.includes(componentOf(address));
