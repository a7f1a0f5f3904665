/**
 * Each write of Endpoints lists all pods of its Service, so one for each change takes quadratic time. A large Service
 * collects the changes of its pods instead, much as with the controller manager's `--endpoint-updates-batch-period`.
 * Readers get the collected changes all the same (`api/shortcuts/delayed-endpoints.ts`).
 */
import { LARGE } from '../../../../model/runs/sizes.ts';
import type { ControllerContext } from '../controller.ts';
import { takesShortcuts } from './index.ts';

/** When the first and the last of the changes came that have yet to be written. */
export interface Batch {
  readonly firstAt: number;
  readonly lastAt: number;
}

const PAUSE_MS = 2_000;
const LONGEST_MS = 30_000;
/** A write that is later than this is not held up by the shortcut, but by a controller that is slow or gone. */
const WRITE_MS = 1_000;

export const areRead = ({ shortcuts }: ControllerContext): boolean => shortcuts?.heartbeats?.areEndpointsRead === true;

/** Whether a Service that selects by this label collects changes. None does once somebody has read Endpoints. */
export const isBatched = (context: ControllerContext, label: string): boolean =>
  takesShortcuts(context) &&
  !areRead(context) &&
  context.store('pods').keysBy('label', label).size > LARGE.podsOfService;

export const dueAt = ({ firstAt, lastAt }: Batch): number => Math.min(lastAt + PAUSE_MS, firstAt + LONGEST_MS);

/** Tells readers of a Service's batch, or that it has none. */
export function announceBatch({ shortcuts }: ControllerContext, key: string, batch: Batch | undefined): void {
  const delayed = shortcuts?.heartbeats?.delayedEndpoints;
  if (batch === undefined) delayed?.delete(key);
  else delayed?.set(key, dueAt(batch) + WRITE_MS);
}
