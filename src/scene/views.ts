/** The views, by their address. To add one, see CONTRIBUTING.md. */
import { machinesView } from './machines/index.ts';
import type { View } from './scene.ts';

export interface ViewEntry {
  /** Matches the view's addresses. Its groups are passed to `load`. */
  readonly address: RegExp;
  /** A view that is not on the first screen is imported here, so that it is loaded on first use. */
  load(...names: string[]): View | Promise<View>;
}

export const FIRST_VIEW = 'machines';

const VIEWS: readonly ViewEntry[] = [{ address: /^machines$/, load: () => machinesView }];

export const isViewAddress = (address: string): boolean => VIEWS.some((view) => view.address.test(address));

/** The view at an address. An address that names none gives the Machines view. */
export function loadView(address: string): View | Promise<View> {
  for (const view of VIEWS) {
    const match = view.address.exec(address);
    if (match !== null) return view.load(...match.slice(1));
  }
  return machinesView;
}
