import type { Frame } from '../../engine/cluster.ts';
import { part, partMissedIn } from '../../engine/kernel/parts.ts';
import type { FromWorker } from '../../model/channel/messages.ts';
import type { Playback } from '../../model/protocol/playback.ts';
import type { RunRecord } from '../../model/runs/run.ts';
import type { History } from '../../runs/history/history.ts';
import { PageObjects } from './page-objects.ts';

/** What a shown run needs of the host. */
interface Sender {
  post(message: FromWorker): void;
  /** Sends what has to arrive before a frame. */
  prepare(history: History): void;
  playback(history: History): Playback;
  /** Adds what is drawn but is no part of the run. */
  decorate(frame: Frame): Frame;
}

/** The run that the page shows. It sends the page the frames of its cluster, and the changes to its branches. */
export class ShownRun {
  history: History | undefined;
  /** How often a cluster was made or loaded. */
  number = 0;
  private readonly sender: Sender;
  private inspected: readonly string[] = [];
  /** Only for a large cluster. */
  private pageObjects: PageObjects | undefined;
  /** What of the history's changes the page knows. */
  private told = -1;
  private epoch = 0;
  /** Frames of work that may yet be undone. */
  private withheld: FromWorker[] | undefined;
  private unobserve: (() => void) | undefined;

  constructor(sender: Sender) {
    this.sender = sender;
  }

  /** Another run takes the place of this one. Call `show` next. */
  replace(history: History): void {
    this.history = history;
    this.pageObjects = history.isLarge ? new PageObjects() : undefined;
    this.number++;
    this.told = -1;
  }

  /** The page drops frames with a lower number than the newest that it has seen. */
  nextEpoch(): number {
    return ++this.epoch;
  }

  inspect(nodes: readonly string[]): void {
    this.inspected = nodes;
    if (this.history?.isLarge) this.publish();
  }

  publish(): void {
    this.history?.cluster.publish();
  }

  /** From now on frames are of the cluster that the history has come to, beginning with all there is. */
  show(record?: RunRecord): void {
    const { history, sender } = this;
    if (history === undefined) return;
    this.unobserve?.();
    const epoch = this.nextEpoch();
    const { cluster } = history;
    let first = record;
    this.unobserve = cluster.observe(
      (frame) => {
        const newest = Math.max(history.newest, frame.now);
        sender.prepare(history);
        this.post({
          type: 'frame',
          epoch,
          frame: sender.decorate(this.pageObjects?.reduce(frame) ?? frame),
          playback: { ...sender.playback(history), ...(cluster.isFull && { isFull: true }) },
          place: { run: this.number, branch: history.branch, newest, fresh: !history.isReplaying },
          ...(first && { record: first }),
        });
        first = undefined;
      },
      () => this.inspected,
    );
    cluster.publish();
    this.tellHistory();
  }

  /** Does work that moves time and enters inputs in one go. If it misses a part, none of it has happened. */
  wholly<Result>(work: () => Result): Result {
    const undo = this.history?.undoing();
    const frames: FromWorker[] = [];
    let result: Result | undefined;
    this.withheld = frames;
    const missed = partMissedIn(() => {
      result = work();
    });
    this.withheld = undefined;
    if (missed !== undefined && undo?.()) this.show();
    else for (const frame of frames) this.post(frame);
    if (missed !== undefined) part(missed);
    this.tellHistory();
    return result as Result;
  }

  private post(frame: FromWorker): void {
    if (this.withheld) this.withheld.push(frame);
    else this.sender.post(frame);
  }

  /** Branches and kept moments, when there is something new to say of them. */
  tellHistory(begun?: number, undone?: string): void {
    const { history } = this;
    if (history === undefined || (this.told === history.tree.changes && begun === undefined)) return;
    this.told = history.tree.changes;
    this.sender.post({
      type: 'history',
      history: { ...history.view(), ...(begun !== undefined && { begun, undone }) },
    });
  }

  close(): void {
    this.history?.tree.close();
    this.history = undefined;
  }
}
