import type { Controller } from '../controller.ts';
import { attachDetachController } from './attach-detach.ts';
import { persistentVolumeController } from './binder.ts';
import { ephemeralVolumeController } from './ephemeral.ts';
import { expandController } from './expand.ts';
import { claimProtectionController, volumeProtectionController } from './protection.ts';

/** What the controller manager does for claims and volumes. */
export const VOLUME_CONTROLLERS: readonly Controller[] = [
  persistentVolumeController,
  claimProtectionController,
  volumeProtectionController,
  ephemeralVolumeController,
  expandController,
  attachDetachController,
];
