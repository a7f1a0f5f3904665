import { DueQueue } from './heap.ts';
import { WAITS_ASIDE_MS } from './limits.ts';
import { type Address, hasType, type Message, type MessageOf } from './types.ts';

/** What is still to happen: messages on their way and timers that are set, by when they are due. */
export class Agenda {
  readonly queue = new DueQueue<Message>();
  /** Timers that are set, by process and key. */
  readonly timers = new Map<Address, Map<string, Message>>();
  /** Non-periodic messages that are still on their way or timers that will matter: none means settled. */
  pending = 0;

  push(message: Message): void {
    if (!message.periodic) this.pending++;
    this.queue.push(message);
  }

  /** What is delivered next. A cancelled or replaced timer stays in the heap until it comes to the top, and is dropped here. */
  next(): Message | undefined {
    for (;;) {
      const message = this.queue.peek();
      if (message === undefined || !hasType(message, 'timer') || this.isSet(message)) return message;
      this.queue.pop();
    }
  }

  /** Removes the message that `next` returned. */
  take(message: Message): void {
    this.queue.pop();
    if (message.body.type === 'timer') this.timers.get(message.to)?.delete(message.body.key);
    if (!message.periodic) this.pending--;
  }

  /** Removes messages in flight, so that they can be sent again. */
  takeBack(test: (message: Message) => boolean): Message[] {
    const taken = this.queue.takeOut(test);
    for (const { periodic } of taken) if (!periodic) this.pending--;
    return taken;
  }

  /** Makes a queued timer the current one for its key, replacing any earlier one. */
  set(timer: MessageOf<'timer'>): void {
    this.timers.get(timer.to)?.set(timer.body.key, timer);
  }

  cancel(address: Address, key: string): void {
    const timers = this.timers.get(address);
    const set = timers?.get(key);
    if (set === undefined) return;
    if (!set.periodic) this.pending--;
    timers?.delete(key);
  }

  /** A process can set timers from now on. */
  admit(address: Address): void {
    this.timers.set(address, new Map());
  }

  /** A process has ended, and its timers with it. */
  dismiss(address: Address): void {
    for (const set of this.timers.get(address)?.values() ?? []) if (!set.periodic) this.pending--;
    this.timers.delete(address);
  }

  /** When the next message or timer that is not periodic is due; undefined when settled. */
  nextPendingAt(): number | undefined {
    const { news } = this.queue;
    for (;;) {
      const next = news.peek();
      if (next === undefined || !hasType(next, 'timer') || this.isSet(next)) return next?.dueAt;
      news.pop();
    }
  }

  /** Messages and timers that are not periodic and still to come, in no order. */
  *pendingNews(): Generator<Message> {
    for (const message of this.queue.news.items) if (!hasType(message, 'timer') || this.isSet(message)) yield message;
  }

  /** Messages (not timers) that are on their way now. */
  inFlight(now: number): Message[] {
    return this.queue.all().filter((message) => message.from !== message.to && message.sentAt <= now);
  }

  /** The answers that are still in flight. */
  answers(): Message[] {
    const { news, beats } = this.queue;
    return [news, beats].flatMap(({ items }) =>
      items.filter(({ from, to, body }) => from !== to && body.reply === true),
    );
  }

  /** Drops the requests that a process has put off, such as those behind a client's rate limit: they end with it. */
  dropUnsent(address: Address, now: number): void {
    const isUnsent = ({ from, to, sentAt, body }: Message): boolean =>
      sentAt > now + WAITS_ASIDE_MS && from === address && to !== address && body.reply !== true;
    if (this.queue.news.items.some(isUnsent)) this.takeBack(isUnsent);
  }

  /** Everything that will be delivered, in the order of it: without timers that were cancelled or replaced. */
  all(): Message[] {
    const due = this.queue.all().filter((message) => !hasType(message, 'timer') || this.isSet(message));
    return due.sort((a, b) => a.dueAt - b.dueAt || a.id - b.id);
  }

  private isSet(message: MessageOf<'timer'>): boolean {
    return this.timers.get(message.to)?.get(message.body.key) === message;
  }
}
