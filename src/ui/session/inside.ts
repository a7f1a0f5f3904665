/** The way into a node, a pod or the control plane, and out again. */
import { componentOf, hostOf } from '../../model/address.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { splitKey } from '../../model/keys.ts';
import type { Selection } from '../../model/selection.ts';
import { isInside, isViewAddress } from '../../model/view-addresses.ts';
import type { Session } from './session.ts';
import { openView } from './view.ts';

const NODE_AGENTS = ['kubelet', 'containerd', 'cni', 'kindnet', 'kube-proxy'];
const CONTROL_PLANE = ['apiserver', 'etcd', 'scheduler', 'controller-manager', 'cloud-controller-manager'];

/** The address of the view that shows the inside of what is selected, if there is one. */
export function insideOf(selection: Selection | null): string | undefined {
  const address = candidateFor(selection);
  return address !== undefined && isViewAddress(address) ? address : undefined;
}

function candidateFor(selection: Selection | null): string | undefined {
  if (selection?.type === 'object') {
    const { kind, namespace, name } = splitKey(selection.key);
    if (kind === 'Node') return `node/${name}`;
    return kind === 'Pod' ? `pod/${namespace}/${name}` : undefined;
  }
  if (selection?.type !== 'component') return undefined;
  const component = componentOf(selection.address);
  if (NODE_AGENTS.includes(component)) return `node/${hostOf(selection.address)}`;
  return CONTROL_PLANE.includes(component) ? 'control-plane' : undefined;
}

/** The addresses from the outermost view to the one that is shown. A pod lies inside its node, if it has one. */
export function pathToView({ view, mirror }: Session): string[] {
  const { address, outer } = view.getState();
  if (!isInside(address)) return [address];
  if (address.startsWith('control-plane/')) return [outer, 'control-plane', address];
  const node = address.startsWith('pod/') ? mirror.object<Pod>(`P${address.slice(1)}`)?.spec.nodeName : undefined;
  return node === undefined ? [outer, address] : [outer, `node/${node}`, address];
}

/** Goes out one level. False when the view is an outermost one. */
export function leaveView(session: Session): boolean {
  const outside = pathToView(session).at(-2);
  if (outside !== undefined) openView(session, outside);
  return outside !== undefined;
}
