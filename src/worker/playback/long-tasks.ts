import type { FromWorker, ToWorker } from '../../model/channel/messages.ts';
import type { Progress } from '../../model/protocol/playback.ts';
import type { RunRecord } from '../../model/runs/run.ts';
import type { History } from '../../runs/history/history.ts';
import type { Steps } from '../../runs/history/replays.ts';
import { type Recorder, recordOf } from '../frames/recorder.ts';
import type { Clock } from './real-time.ts';

/** Work that takes seconds in a large cluster, and is therefore done between ticks. */
export interface LongTask {
  /** Goes on until `stop` says true. Returns how far it has come, or at the end a function that shows the result. */
  goOn(stop: () => boolean): Progress | (() => void);
}

/** Any other message waits for the task, as it would if the task blocked the worker. */
const HEARD_MEANWHILE: ReadonlySet<ToWorker['type']> = new Set(['create', 'load', 'cancel', 'visible']);
/** Real time before the first report of progress, and between two. */
export const PROGRESS_MS = 200;

/** Runs one long task at a time, and reports its progress. */
export class LongTasks {
  private readonly clock: Clock;
  private readonly post: (message: FromWorker) => void;
  private readonly receive: (message: ToWorker) => void;
  private readonly waiting: ToWorker[] = [];
  private task: LongTask | undefined;
  private reportedAt = 0;
  private hasReported = false;

  constructor(clock: Clock, post: (message: FromWorker) => void, receive: (message: ToWorker) => void) {
    this.clock = clock;
    this.post = post;
    this.receive = receive;
  }

  get isBusy(): boolean {
    return this.task !== undefined;
  }

  /** It takes the place of the one that is under way. */
  start(task: LongTask): void {
    this.task = task;
    this.reportedAt = this.clock.now();
  }

  /**
   * Takes a history to another time, and then calls `show`. That is a long task only in a large cluster, or in a part of a
   * loaded run that has not been replayed. A branch that the page has never seen comes with its record.
   */
  seek(history: History, at: number, branch: number | undefined, show: (record?: RunRecord) => void): void {
    const isUnseen = history.branches.some(({ id, isUnseen }) => id === branch && isUnseen);
    const isLong = history.isLarge || history.isFar(at, branch);
    let recorder: Recorder | undefined;
    const goOn = history.seekInSteps(at, branch, (cluster) => {
      if (isUnseen) recorder = recordOf(cluster);
    });
    const arrive = (): void => show(recorder?.take());
    if (goOn !== undefined && isLong) this.replay(goOn, arrive);
    else {
      goOn?.();
      arrive();
    }
  }

  replay(goOn: Steps, then: () => void): void {
    this.start({
      goOn: (stop) => {
        const done = goOn(stop);
        return done === undefined ? then : { of: 'time', all: 100, done };
      },
    });
  }

  /** Whether the message has to wait. It is then received when the task has ended. */
  holds(message: ToWorker): boolean {
    return this.isBusy && !HEARD_MEANWHILE.has(message.type) && this.waiting.push(message) > 0;
  }

  goOn(stop: () => boolean): void {
    const progress = this.task?.goOn(stop);
    if (typeof progress === 'function') this.end(progress);
    else if (this.clock.now() - this.reportedAt >= PROGRESS_MS) {
      this.reportedAt = this.clock.now();
      this.hasReported = true;
      this.post({ type: 'making', progress });
    }
  }

  /** Ends the task, if there is one, and calls `last` before the messages that have waited are received. */
  end(last?: () => unknown): void {
    this.task = undefined;
    if (this.hasReported) this.post({ type: 'making' });
    this.hasReported = false;
    last?.();
    for (const message of this.waiting.splice(0)) this.receive(message);
  }
}
