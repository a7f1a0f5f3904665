import { part } from '../../kernel/parts.ts';
import type { validateAutoscaler } from './autoscaler/validation.ts';
import type { validateJobStatus } from './job/status.ts';
import type { validateJob, validateJobSpec, validateJobUpdate } from './job/validation.ts';

/** The controller manager adds what it needs of this part. */
export interface ControllersPart {
  readonly checks: {
    readonly validateAutoscaler: typeof validateAutoscaler;
    readonly validateJob: typeof validateJob;
    readonly validateJobSpec: typeof validateJobSpec;
    readonly validateJobStatus: typeof validateJobStatus;
    readonly validateJobUpdate: typeof validateJobUpdate;
  };
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    controllers: ControllersPart;
  }
}

/** The first Job or autoscaler loads its controller, so the checks of those kinds are in the same part. */
export const laterChecks = (): ControllersPart['checks'] => part('controllers').checks;
