import type { Address, Body, Message } from './types.ts';

/** Old messages that were not periodic, in columns, which take less than half the memory of an object for each. */
export class PackedMessages {
  private readonly times: Float64Array;
  private readonly ids: readonly number[];
  private readonly causes: readonly number[];
  private readonly senders: readonly Address[];
  private readonly receivers: readonly Address[];
  private readonly bodies: readonly Body[];

  constructor(messages: readonly Message[], bodyOf: (message: Message) => Body) {
    this.times = new Float64Array(2 * messages.length);
    messages.forEach(({ sentAt, dueAt }, i) => {
      this.times[2 * i] = sentAt;
      this.times[2 * i + 1] = dueAt;
    });
    this.ids = messages.map(({ id }) => id);
    this.causes = messages.map(({ cause }) => cause);
    this.senders = messages.map(({ from }) => from);
    this.receivers = messages.map(({ to }) => to);
    this.bodies = messages.map(bodyOf);
  }

  get length(): number {
    return this.ids.length;
  }

  at(i: number): Message | undefined {
    const id = this.ids[i];
    if (id === undefined) return undefined;
    const { senders, receivers, times, causes, bodies } = this;
    return {
      id,
      from: senders[i],
      to: receivers[i],
      sentAt: times[2 * i],
      dueAt: times[2 * i + 1],
      cause: causes[i],
      periodic: false,
      body: bodies[i],
    } as Message;
  }
}
