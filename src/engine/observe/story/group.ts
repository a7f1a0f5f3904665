import type { Happening } from './happening.ts';

/** How long the consequences of a group still belong to it. kube-proxy writes rules once a second. */
export const FOLLOWS_MS = 1_100;

/** What belongs together: three kubelets that do the same, a list that changes and the rules that follow. */
export interface Group<Topic = unknown> {
  readonly topic: Topic;
  readonly list: readonly Happening[];
  /** When the first of it happened, and the last. */
  readonly first: number;
  readonly last: number;
}

interface Open<Topic> extends Group<Topic> {
  readonly list: Happening[];
  last: number;
  isClosed?: true;
}

/** Puts together what happens alike at about the same time. */
export class Grouper<Topic> {
  private open: Open<Topic>[] = [];

  /** Whether something of that topic has just happened. */
  isOpen(topic: Topic): boolean {
    return this.open.some((group) => group.topic === topic);
  }

  /** Which of these topics was the last that something happened to. */
  latestOf(topics: readonly Topic[]): Topic | undefined {
    const among = this.open.filter(({ topic }) => topics.includes(topic));
    return among.reduce<Open<Topic> | undefined>((a, b) => (a === undefined || b.last >= a.last ? b : a), undefined)
      ?.topic;
  }

  /** Whatever comes next of these topics begins a new group. */
  close(topics: readonly Topic[]): void {
    for (const group of this.open) if (topics.includes(group.topic)) group.isClosed = true;
  }

  /** It belongs to the last group of its topic unless more than `gapMs` have passed since then. */
  add(topic: Topic, happening: Happening, gapMs: number): void {
    const { at } = happening;
    const group = this.open.findLast((one) => one.topic === topic);
    if (group === undefined || group.isClosed || at - group.last > gapMs) {
      this.open.push({ topic, list: [happening], first: at, last: at });
      return;
    }
    group.list.push(happening);
    group.last = at;
  }

  /** Virtual time at which the next group is complete, if nothing more comes. */
  get nextAt(): number {
    return this.open.reduce((least, { last }) => Math.min(least, last + FOLLOWS_MS), Number.POSITIVE_INFINITY);
  }

  /** Takes out the groups to which nothing has been added for long enough, in the order in which they were complete. */
  complete(now: number): readonly Group<Topic>[] {
    const done = this.open.filter(({ last }) => last + FOLLOWS_MS <= now);
    if (done.length > 0) this.open = this.open.filter((group) => !done.includes(group));
    return done.sort((a, b) => a.last - b.last || a.first - b.first);
  }
}
