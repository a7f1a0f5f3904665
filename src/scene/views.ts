/** The code of each view. To add one, see CONTRIBUTING.md. */

import { FIRST_VIEW, parseViewAddress, type ViewName } from '../model/view-addresses.ts';
import type { Part } from './control-plane/context.ts';
import { machinesView } from './machines/index.ts';
import type { View } from './scene.ts';

const controlPlane = async (part?: Part): Promise<View> =>
  (await import('./control-plane/index.ts')).controlPlaneView(part);

/** Each gets the names in its address. A view that is not on the first screen is loaded on first use. */
const VIEWS: Readonly<Record<ViewName, (...names: string[]) => View | Promise<View>>> = {
  machines: () => machinesView,
  apps: async () => (await import('./apps-view/index.ts')).appsView,
  'control-plane': () => controlPlane(),
  'control-plane/api-server': () => controlPlane('apiserver'),
  'control-plane/etcd': () => controlPlane('etcd'),
  'control-plane/controllers': () => controlPlane('controller-manager'),
  'control-plane/scheduler': () => controlPlane('scheduler'),
  'control-plane/cloud-controllers': () => controlPlane('cloud-controller-manager'),
  'node/NAME': async (name) => (await import('./node/index.ts')).nodeView(name),
  'pod/NAMESPACE/NAME': async (namespace, name) => (await import('./node/index.ts')).podView(namespace, name),
};

/** The view at an address. An address that names none gives the first view. */
export function loadView(address: string): View | Promise<View> {
  const { view = FIRST_VIEW, names = [] } = parseViewAddress(address) ?? {};
  return VIEWS[view](...names);
}
