import type { Kernel } from '../../kernel/kernel.ts';
import type { Message } from '../../kernel/types.ts';
import type { Happening, What } from './happening.ts';

/** What a person does, and what controllers do about it at once. Later steps count whatever is there. */
const OF_AN_ACTION: ReadonlySet<What> = new Set(['desired-state-stored', 'pod-made', 'pod-ending']);
/** These are routine, unless they answer a person's write. */
const REACTIONS: ReadonlySet<What> = new Set(['endpoints-listed', 'set-made', 'set-scaled']);
/** An action that was still under way when the story began is at most so much older. */
const UNDER_WAY_MS = 5_000;
/** More messages than lie between a write and a controller's reaction to it. */
const MAX_HOPS = 40;

/** Acts of one moment are one action, such as a button that creates a Deployment and its Service. */
interface Action {
  readonly id: number;
  readonly at: number;
  readonly written: Set<string | undefined>;
}

/** Follows the causes that messages record, back to the write or the action that something answers. */
export class Causes {
  private readonly kernel: Kernel;
  private readonly oldest: number;
  /** What people have written, by revision. */
  private readonly writes = new Map<number, Happening>();
  /** By the id of a message: the act that it goes back to. */
  private readonly acts = new Map<number, Message | undefined>();
  /** By the id of an act. */
  private readonly actions = new Map<number, Action>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
    this.oldest = kernel.now - UNDER_WAY_MS;
  }

  /** The same happening with its `action`, and with the write that it `answers`. */
  trace(happening: Happening): Happening {
    const { what, write, causeId } = happening;
    if (causeId === undefined) return happening;
    if (REACTIONS.has(what)) return { ...happening, answers: this.writeBehind(causeId) };
    if (!OF_AN_ACTION.has(what)) return happening;
    const traced = { ...happening, action: this.actionOf(this.actBehind(causeId), happening) };
    if (what === 'desired-state-stored' && write !== undefined) this.writes.set(write.revision, traced);
    return traced;
  }

  /** Undefined unless the nearest write in the chain is a person's. */
  private writeBehind(id: number): Happening | undefined {
    let message = this.writes.size === 0 ? undefined : this.kernel.message(id);
    for (let hops = 0; message !== undefined && hops < MAX_HOPS; hops++) {
      const { body, cause } = message;
      if (body.type === 'watchResponse')
        return body.events?.map(({ kv }) => this.writes.get(kv.modRevision)).find(Boolean);
      message = this.kernel.message(cause);
    }
    return undefined;
  }

  /** A heartbeat or a probe on the way ends the search: it would have come without any act. */
  private actBehind(id: number): Message | undefined {
    const way: number[] = [];
    let message = this.kernel.message(id);
    while (message !== undefined && message.cause !== 0 && !this.acts.has(message.id)) {
      way.push(message.id);
      message = message.periodic || message.sentAt < this.oldest ? undefined : this.kernel.message(message.cause);
    }
    const act = message?.from === 'user@outside' ? message : message && this.acts.get(message.id);
    for (const passed of way) this.acts.set(passed, act);
    return act;
  }

  private actionOf(act: Message | undefined, { what, key }: Happening): number | undefined {
    if (act === undefined) return undefined;
    const isWrite = what === 'desired-state-stored';
    const action = this.actions.get(act.id) ??
      [...this.actions.values()].findLast(({ at, written }) => at === act.sentAt && !(isWrite && written.has(key))) ?? {
        id: act.id,
        at: act.sentAt,
        written: new Set(),
      };
    this.actions.set(act.id, action);
    if (isWrite) action.written.add(key);
    return action.id;
  }
}
