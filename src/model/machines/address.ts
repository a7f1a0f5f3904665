/** `<component>@<host>`, for example `kubelet@kind-worker` or `apiserver@kind-control-plane`. */
export type Address = string;

export const hostOf = (address: Address): string => address.slice(address.indexOf('@') + 1);

/**
 * A name without a host is its own component. Where a host can run several processes of a component, what follows a
 * colon tells them apart: `operator:websites:1f3a9c0e@kind-worker`.
 */
export function componentOf(address: Address): string {
  const at = address.indexOf('@');
  const colon = address.indexOf(':');
  const end = at < 0 || (colon >= 0 && colon < at) ? colon : at;
  return end < 0 ? address : address.slice(0, end);
}

/** What runs on every node. */
export const NODE_AGENTS: readonly string[] = ['machine', 'kubelet', 'containerd', 'cni', 'kindnet', 'kube-proxy'];

export const isNodeAgent = (address: Address): boolean => NODE_AGENTS.includes(componentOf(address));

/** The component of a real program on the user's computer is this, a colon and the program's name. */
export const OUTSIDE_PROGRAM = 'program';

/** The program in whose name a lesson tries whether a fix lasts. */
export const LESSON_PROGRAM = 'lesson';

/** Whether it is a program that the reader runs. Only those are drawn. */
export const isReadersProgram = (address: Address): boolean =>
  (programAt(address) ?? LESSON_PROGRAM) !== LESSON_PROGRAM;

/** The name of the outside program that an address stands for. */
export const programAt = (address: Address): string | undefined =>
  address.startsWith(`${OUTSIDE_PROGRAM}:`) ? address.split(/[:@]/)[1] : undefined;
