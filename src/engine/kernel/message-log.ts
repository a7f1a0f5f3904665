import { MAX_ACTS, MAX_CAUSES, MAX_HEARTBEATS, MAX_HISTORY } from './limits.ts';
import { PackedMessages } from './packed-messages.ts';
import type { Body, Message, MessageOf } from './types.ts';

/**
 * Non-periodic messages in the order of their ids; packed once their bodies have been shrunk. A log shares its chunks
 * with its copies.
 */
interface Chunk {
  news: Message[] | PackedMessages;
}

const CHUNK = 1024;
const WHOLE_CHUNKS = Math.ceil(MAX_HISTORY / CHUNK);
const MAX_CHUNKS = Math.floor(MAX_CAUSES / CHUNK);
const SHORT_CHUNKS = 4;
/** The longest chain of periodic messages that is kept as the cause of a non-periodic one. */
const MAX_ROOTS_AT_ONCE = 40;
/** About what a message takes in memory; measured with V8. A whole one keeps old versions of objects alive. */
const WHOLE_BYTES = 1_200;
const PACKED_BYTES = 150;

/** The log as a moment keeps it: all that was sent before `newest`. */
export interface KeptLog {
  readonly log: MessageLog;
  readonly newest: number;
}

/** The log as plain data. @internal */
export interface LogDump {
  readonly news: readonly Message[];
  readonly roots: readonly Message[];
  readonly also: readonly (readonly [number, readonly number[]])[];
  readonly acts: readonly Message[];
}

/**
 * Past messages by id. It keeps non-periodic messages, the newest with their whole bodies. Of periodic messages it
 * keeps the newest, and those that caused a non-periodic one. So a chain of causes has no gaps as far back as the log
 * reaches.
 */
export class MessageLog {
  /** Makes a body small, keeping what labels and sentences need of it. */
  lighten: (body: Body) => Body = ({ type, requestId, reply }) => ({ type, requestId, reply }) as Body;
  /** What the user did and which faults there were, oldest first. */
  acts: Message[] = [];
  /** The further causes of a message. */
  readonly also = new Map<number, readonly number[]>();
  /** The message that is being delivered, which may be older than the periodic messages that are kept. */
  atHand: Message | undefined;
  /** Nobody will ask for causes, so only the last few thousand messages are kept. */
  isShort = false;
  private chunks: Chunk[] = [];
  /** By id, in a ring. */
  private readonly heartbeats = new Array<Message | undefined>(MAX_HEARTBEATS);
  private roots = new Map<number, Message>();

  /** A message of the past or on its way, while it is kept. */
  get(id: number): Message | undefined {
    const news = this.chunks[this.chunkOf(id)]?.news ?? [];
    const found = news.at(lastAtOrBefore(news, id, (message) => message.id));
    return found?.id === id ? found : this.heartbeat(id);
  }

  /** A periodic message: one of the newest, or one that caused a non-periodic message. */
  heartbeat(id: number): Message | undefined {
    const beat = this.heartbeats[id % MAX_HEARTBEATS];
    return beat?.id === id ? beat : this.roots.get(id);
  }

  /** Every message from this id on that was no heartbeat, oldest first. */
  *from(id: number): Generator<Message> {
    for (let at = Math.max(0, this.chunkOf(id)); at < this.chunks.length; at++) {
      for (const message of unpacked(this.chunks[at] as Chunk)) if (message.id >= id) yield message;
    }
  }

  /** Non-periodic messages, newest first. */
  *backwards(): Generator<Message> {
    for (let at = this.chunks.length - 1; at >= 0; at--) {
      const news = unpacked(this.chunks[at] as Chunk);
      for (let i = news.length - 1; i >= 0; i--) yield news[i] as Message;
    }
  }

  /** Takes note of a message when it is sent. */
  remember(message: Message): void {
    const { cause } = message;
    if (message.periodic) {
      this.heartbeats[message.id % MAX_HEARTBEATS] = message;
      return;
    }
    if (this.atHand?.id !== cause) this.keepRoots(this.heartbeats[cause % MAX_HEARTBEATS], cause);
    else if (this.atHand.periodic) this.keepRoots(this.atHand);
    const news = this.chunks[this.chunks.length - 1]?.news;
    if (Array.isArray(news) && news.length < CHUNK) news.push(message);
    else this.begin(message);
  }

  /** Takes back the message that was remembered last. */
  forget(message: Message): void {
    const news = this.chunks.at(-1)?.news;
    if (!Array.isArray(news) || news.at(-1) !== message) return;
    news.pop();
    if (news.length === 0) this.chunks.pop();
  }

  /** Takes note of what the user or a fault does. */
  rememberAct(act: Message): void {
    this.acts.push(act);
    if (this.acts.length > MAX_ACTS) this.acts.shift();
  }

  /** Those that have caused a non-periodic message stay. */
  forgetHeartbeats(): void {
    this.heartbeats.fill(undefined);
  }

  /** Lets go of the messages that a newer log of the same run has let go of because it is full. */
  forgetAsMuchAs({ chunks }: MessageLog): void {
    if (chunks.length < MAX_CHUNKS) return;
    const oldest = chunks[0]?.news.at(0) as Message;
    this.chunks = this.chunks.slice(Math.max(0, this.chunkOf(oldest.id)));
    if ((this.chunks[0]?.news.at(this.chunks[0].news.length - 1)?.id ?? oldest.id) < oldest.id) this.chunks.shift();
    this.forgetCausesUpTo(oldest.id);
  }

  /** Leaves only so many bytes of its newest messages whole. Other logs of the same run hold many of the same. */
  packEarly(wholeBytes: number, others: Iterable<MessageLog>): void {
    const first = this.chunks.at(-Math.max(1, Math.floor(wholeBytes / WHOLE_BYTES / CHUNK)))?.news.at(0);
    const now = this.chunks.at(-1)?.news.at(0)?.sentAt;
    if (first === undefined || now === undefined) return;
    for (const log of [this, ...others])
      for (const chunk of log.chunks)
        if ((chunk.news.at(chunk.news.length - 1) as Message).id < first.id) this.pack(chunk, now);
  }

  /** About how much memory its non-periodic messages take. */
  get bytes(): number {
    const bytesOf = ({ news }: Chunk): number => news.length * (Array.isArray(news) ? WHOLE_BYTES : PACKED_BYTES);
    return this.chunks.reduce((bytes, chunk) => bytes + bytesOf(chunk), 0);
  }

  keep(newest: number): KeptLog {
    return { log: this, newest };
  }

  /** A log that continues from an image, without the messages that were sent after it. */
  static of({ log, newest }: KeptLog): MessageLog {
    const copy = new MessageLog();
    const isBefore = ({ id }: Message): boolean => id < newest;
    copy.lighten = log.lighten;
    copy.isShort = log.isShort;
    copy.acts = log.acts.filter(isBefore);
    for (const chunk of log.chunks) {
      const { news } = chunk;
      if (!isBefore(news.at(0) as Message)) break;
      const isWhole = news.length === CHUNK && isBefore(news.at(CHUNK - 1) as Message);
      copy.chunks.push(isWhole ? chunk : { news: unpacked(chunk).filter(isBefore) });
    }
    for (const beat of log.heartbeats) {
      if (beat !== undefined && isBefore(beat)) copy.heartbeats[beat.id % MAX_HEARTBEATS] = beat;
    }
    for (const [id, root] of log.roots) if (id < newest) copy.roots.set(id, root);
    for (const [id, also] of log.also) if (id < newest) copy.also.set(id, also);
    return copy;
  }

  /** Of the periodic messages it has only those that a chain of causes can reach, also from the messages that are `due`. @internal */
  dump(due: readonly Message[]): LogDump {
    const copy = MessageLog.of(this.keep(Number.POSITIVE_INFINITY));
    for (const message of due) if (message.periodic) copy.keepRoots(message);
    return { news: [...this.from(0)], roots: [...copy.roots.values()], also: [...this.also], acts: this.acts };
  }

  /** @internal */
  static load({ news, roots, also, acts }: LogDump): MessageLog {
    const log = new MessageLog();
    for (let at = 0; at < news.length; at += CHUNK) log.chunks.push({ news: news.slice(at, at + CHUNK) });
    for (const root of roots) log.roots.set(root.id, root);
    for (const [id, causes] of also) log.also.set(id, causes);
    log.acts = [...acts];
    return log;
  }

  /** Place of the chunk that an id would be in; -1 for one that is older than all. */
  private chunkOf(id: number): number {
    return lastAtOrBefore(this.chunks, id, ({ news }) => (news.at(0) as Message).id);
  }

  /** A new chunk: the newest old one becomes small, and the oldest goes when there are too many. */
  private begin(first: Message): void {
    this.chunks.push({ news: [first] });
    const old = this.chunks[this.chunks.length - 1 - WHOLE_CHUNKS];
    if (old !== undefined) this.pack(old, first.sentAt);
    if (this.chunks.length <= (this.isShort ? SHORT_CHUNKS : MAX_CHUNKS)) return;
    this.chunks.shift();
    const oldest = this.chunks[0]?.news.at(0) as Message;
    this.forgetCausesUpTo(oldest.id);
  }

  private pack(chunk: Chunk, now: number): void {
    // What is still on its way needs all of itself.
    const bodyOf = ({ dueAt, body }: Message): Body => (dueAt >= now ? body : this.lighten(body));
    if (Array.isArray(chunk.news)) chunk.news = new PackedMessages(chunk.news, bodyOf);
  }

  private forgetCausesUpTo(oldest: number): void {
    for (const kept of [this.roots, this.also]) {
      for (const id of kept.keys()) {
        if (id > oldest) break;
        kept.delete(id);
      }
    }
  }

  /** Keeps the periodic messages that caused a non-periodic one, back to the repeating timer that began them. */
  private keepRoots(nearest: Message | undefined, nearestId = nearest?.id): void {
    let root = nearest;
    let id = nearestId as number;
    let timer: Message | undefined;
    for (let hops = 0; hops < MAX_ROOTS_AT_ONCE; hops++) {
      if (root?.id !== id || this.roots.has(id)) return;
      this.roots.set(id, root);
      if (timer === undefined) timer = isTimer(root) ? root : undefined;
      else if (isSameTimer(timer, root)) return;
      id = root.cause;
      root = this.heartbeats[id % MAX_HEARTBEATS];
    }
  }
}

const unpacked = ({ news }: Chunk): readonly Message[] =>
  Array.isArray(news) ? news : Array.from({ length: news.length }, (_, i) => news.at(i) as Message);

/** Place of the last item, in the order of their ids, at or before this id; -1 when there is none. */
export function lastAtOrBefore<T>(
  items: Pick<readonly T[], 'length' | 'at'>,
  id: number,
  idOf: (item: T) => number,
): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (idOf(items.at(middle) as T) <= id) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

export const isTimer = (message: Message): message is MessageOf<'timer'> => message.body.type === 'timer';

export const isSameTimer = (a: Message, b: Message): boolean =>
  isTimer(a) && isTimer(b) && a.to === b.to && a.body.key === b.body.key;
