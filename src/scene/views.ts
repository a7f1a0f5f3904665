/** The code of each view. To add one, see CONTRIBUTING.md. */
import { machinesView } from './machines/index.ts';
import type { View } from './scene.ts';
import { FIRST_VIEW, parseViewAddress, type ViewName } from './view-addresses.ts';

/** Each gets the names in its address. A view that is not on the first screen is loaded on first use. */
const VIEWS: Readonly<Record<ViewName, (...names: string[]) => View | Promise<View>>> = {
  machines: () => machinesView,
  apps: async () => (await import('./apps-view/index.ts')).appsView,
};

/** The view at an address. An address that names none gives the first view. */
export function loadView(address: string): View | Promise<View> {
  const { view = FIRST_VIEW, names = [] } = parseViewAddress(address) ?? {};
  return VIEWS[view](...names);
}
