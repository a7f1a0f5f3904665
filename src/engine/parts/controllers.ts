import { validateAutoscaler } from '../api/kinds/autoscaler/validation.ts';
import { validateJobStatus } from '../api/kinds/job/status.ts';
import { validateJob, validateJobSpec, validateJobUpdate } from '../api/kinds/job/validation.ts';
import { autoscalerController } from '../components/controllers/autoscaler/index.ts';
import { certificateController } from '../components/controllers/certificates/index.ts';
import { cronJobController } from '../components/controllers/cronjob/index.ts';
import { mirroringController } from '../components/controllers/endpoints/mirroring.ts';
import { jobController } from '../components/controllers/job/index.ts';
import { statefulSetController } from '../components/controllers/statefulset/index.ts';
import { attachDetachController } from '../components/controllers/volume/attach-detach.ts';
import { persistentVolumeController } from '../components/controllers/volume/binder.ts';
import { claimProtectionController, volumeProtectionController } from '../components/controllers/volume/protection.ts';
import type { Parts } from '../kernel/parts.ts';

/** The larger of the controllers that sleep until their first object exists, and the longer checks of their kinds. */
export default {
  checks: { validateAutoscaler, validateJob, validateJobSpec, validateJobStatus, validateJobUpdate },
  controllers: [
    jobController,
    cronJobController,
    statefulSetController,
    autoscalerController,
    mirroringController,
    certificateController,
    persistentVolumeController,
    claimProtectionController,
    volumeProtectionController,
    attachDetachController,
  ],
} satisfies Parts['controllers'];
