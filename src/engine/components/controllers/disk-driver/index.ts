import type { Controller } from '../controller.ts';
import { csiAttacher } from './attacher.ts';
import { csiProvisioner } from './provisioner.ts';
import { csiResizer } from './resizer.ts';

/** The controlling side of the CSI driver for the cloud's disks. */
export const DISK_DRIVER_CONTROLLERS: readonly Controller[] = [csiProvisioner, csiAttacher, csiResizer];
