import { DISK_DRIVER_CONTROLLERS } from '../disk-driver/index.ts';
import { controllerManager } from '../manager.ts';
import { cloudNodeController } from './node.ts';
import { cloudNodeLifecycleController } from './node-lifecycle.ts';
import { routeController } from './route.ts';
import { serviceController } from './service.ts';

/** The cloud controller manager. Source: staging/src/k8s.io/cloud-provider/app/controllermanager.go */
export const definition = controllerManager(
  { component: 'cloud-controller-manager', name: 'cloud-controller-manager' },
  [cloudNodeController, cloudNodeLifecycleController, serviceController, routeController, ...DISK_DRIVER_CONTROLLERS],
);
