import { componentOf, hostOf } from '../../model/machines/address.ts';
import { wiresOf } from '../../model/state/links.ts';
import type { Selection } from '../../model/state/selection.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { selectedNode } from './view.ts';

/** In a large cluster the page knows most nodes' agents only from their machines. */
export const isRunning = (mirror: Mirror, address: string): boolean =>
  (mirror.component(address)?.running ?? mirror.machine(hostOf(address))?.running.includes(componentOf(address))) ===
  true;

/** What a machine or component is called as one side of a cut; undefined for one that is down. */
export function sideNamed(mirror: Mirror, target: Selection | null): string | undefined {
  if (target?.type === 'component') return isRunning(mirror, target.address) ? wiresOf(target.address) : undefined;
  const name = target?.type === 'machine' ? target.name : selectedNode(target);
  return mirror.machine(name ?? '')?.powered ? name : undefined;
}
