import type { Job } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { endOf } from '../../../api/jobs.ts';
import { timeOf } from '../../../api/time.ts';
import { type Controller, DONE } from '../controller.ts';
import { deleteCall } from '../object-calls.ts';

/** A cluster counts as settled while it waits longer than this to clear a Job away. */
const SOON_MS = 60_000;

/** Deletes a Job, pods first, `ttlSecondsAfterFinished` after its end. Source: pkg/controller/ttlafterfinished */
export const ttlAfterFinishedController: Controller = {
  name: 'ttl-after-finished-controller',
  watches: ['jobs'],
  workers: 5,
  wakesOn: ({ object }) => expiryOf(object as Job) !== undefined,
  create: () => ({}),
  observe(_state, { object }, context) {
    if (expiryOf(object as Job) !== undefined) context.enqueue(objectKey(object));
  },
  sync(_state, key, context) {
    const job = context.store<Job>('jobs').get(key);
    const expiry = job && expiryOf(job);
    if (job === undefined || expiry === undefined) return DONE;
    const leftMs = expiry - context.wallNow;
    if (leftMs <= 0) return { calls: [deleteCall(job, 'Foreground')] };
    context.enqueueAfter(key, leftMs, { periodic: leftMs > SOON_MS });
    return DONE;
  },
};

function expiryOf(job: Job): number | undefined {
  const seconds = job.spec.ttlSecondsAfterFinished;
  const endedAt = timeOf(endOf(job)?.lastTransitionTime);
  return seconds === undefined || endedAt === undefined || isBeingDeleted(job) ? undefined : endedAt + seconds * 1000;
}
