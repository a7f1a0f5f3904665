import { isHoldingBack } from '../../../model/api/autoscalers.ts';
import type { CronJob, HorizontalPodAutoscaler } from '../../../model/api/generated/types.ts';
import { parseSchedule, type Schedule } from '../../../model/api/schedule.ts';
import { nextTime } from '../../api/cron.ts';
import type { Happening } from '../happenings/happening.ts';
import type { StoryContext } from './scene.ts';

/** A change of load has been measured and acted on by then. */
const MEASURED_MS = 60_000;
/** A little more than the five minutes for which an autoscaler holds back, and a dead node keeps its pods. */
const LONGEST_WAIT_MS = 370_000;

/** CronJobs and autoscalers never finish. This decides how long a story waits for them. */
export class PeriodicWork {
  private readonly scene: StoryContext;
  private hasNewDemand = false;
  /** The next run of a CronJob that this story's person has written, if that is soon. */
  private runAt = Number.NEGATIVE_INFINITY;

  constructor(scene: StoryContext) {
    this.scene = scene;
  }

  note({ what, object, at }: Happening): void {
    this.hasNewDemand ||= what === 'desired-state-stored' || what === 'users';
    if (what !== 'desired-state-stored' || object?.kind !== 'CronJob') return;
    const { schedule, timeZone, suspend } = (object as CronJob).spec;
    const next = suspend ? undefined : nextTime(parseSchedule(schedule) as Schedule, at, timeZone);
    if (next !== undefined && next - at < LONGEST_WAIT_MS) this.runAt = next;
  }

  /** Whether one of them has still to answer what was done, after so long without news. */
  isAwaited(now: number, quietMs: number): boolean {
    if (now < this.runAt + 1000) return true;
    const scalers = this.hasNewDemand ? (this.scene.all('HorizontalPodAutoscaler') as HorizontalPodAutoscaler[]) : [];
    return scalers.some((scaler) => quietMs < (isHoldingBack(scaler) ? LONGEST_WAIT_MS : MEASURED_MS));
  }

  get exists(): boolean {
    return this.scene.all('CronJob').length + this.scene.all('HorizontalPodAutoscaler').length > 0;
  }

  /** Runs that overlap leave no moment at which nothing is under way. */
  isAllThatIsLeft(quietMs: number): boolean {
    return quietMs > LONGEST_WAIT_MS && this.scene.all('CronJob').length > 0;
  }
}
