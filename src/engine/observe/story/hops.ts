import type { MessageView } from '../../../model/cluster.ts';
import type { Hop } from '../../../model/protocol/story.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { componentOf, hasType, type Message } from '../../kernel/types.ts';
import type { Happening, What } from '../happenings/happening.ts';
import { viewMessage } from '../labels.ts';
import { BALANCER } from '../narrate/speakers.ts';

/** Messages that are shown together, each on its own wire. `count` includes those that share a wire. */
interface Wave {
  readonly messages: readonly Message[];
  readonly count?: number;
}

/** What leads to a deed, and what comes back afterwards. */
interface Exchange {
  readonly before: readonly Wave[];
  readonly after?: Wave;
}

/** A step has no time for more kinds of deeds, and a picture no room for more senders. */
const MOST_KINDS = 2;
const MOST_SENDERS = 12;
/** More causes than lie between a watch event and the request that it leads to. */
const MOST_CAUSES = 40;
/** More messages than a busy cluster sends between a request and its answer. */
const MOST_BETWEEN = 2_000;
/** An event that is older has not woken its component: a timer has. */
const WAKES_WITHIN_MS = 2_000;
/** The clock all but stands while messages are shown, because what no step tells of goes on by it. */
const LONGEST_MS = 12;

/** Chooses the few messages of a step that a reader can follow: the watch event, the request, and the answer. */
export class Hops {
  private readonly kernel: Kernel;
  /** Watch events that an earlier step has shown. */
  private readonly shown = new Set<number>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /**
   * The real messages overlap, and some were over before the step began. So they get times of their own: those that lead to
   * the deeds follow each other until `arrivesAt`, and the answer comes at the step's end.
   */
  of(deeds: readonly Happening[], from: number, arrivesAt: number, to: number): Hop[] {
    const kinds = [...new Set(deeds.map(({ what }) => what))].slice(0, MOST_KINDS);
    const exchanges = kinds.map((what) => this.exchangeOf(what, deeds));
    const waves = exchanges.flatMap(({ before }) => before).filter(({ messages }) => messages.length > 0);
    const start = Math.max(from, arrivesAt - LONGEST_MS);
    const at = (place: number): number => arrivesAt - ((arrivesAt - start) * (waves.length - place)) / waves.length;
    const hops = waves.map((wave, i) => this.hop(wave, at(i), at(i + 1)));
    const after = exchanges.at(-1)?.after;
    if (!after?.messages.length || to <= arrivesAt) return hops;
    return [...hops, { ...this.hop(after, to - Math.min(1, to - arrivesAt) / 4, to), isAnswer: true }];
  }

  private hop({ messages, count = 0 }: Wave, from: number, to: number): Hop {
    const view = (message: Message): MessageView => viewMessage(message, (id) => this.kernel.message(id));
    return { messages: messages.map(view), from, to, ...(count > 1 && messages.length === 1 && { count }) };
  }

  private exchangeOf(what: What, all: readonly Happening[]): Exchange {
    const deeds = all.filter((one) => one.what === what);
    const first = deeds[0] as Happening;
    if (what === 'etcd-led') return this.electionOf(first.message);
    if (first.causeId === undefined && first.message.from !== first.by)
      return { before: [{ messages: [first.message] }] };
    const firsts = [...new Map(deeds.toReversed().map((one) => [one.by, one])).values()].sort((a, b) => a.at - b.at);
    const requests = firsts.slice(0, MOST_SENDERS).flatMap((one) => this.requestOf(one) ?? []);
    const [request] = requests;
    if (request === undefined) return { before: [] };
    if (hasType(request, 'apiResponse')) {
      const refused = this.cause(request, (one) => one.from === request.to);
      return { before: [{ messages: refused ? [refused] : [] }, { messages: [request] }] };
    }
    const count = deeds.filter(({ object }) => object?.kind === first.object?.kind).length;
    const passedOn = requests.flatMap((one) => (componentOf(one.to) === BALANCER && this.next(one, isNext(one))) || []);
    const stored = what === 'desired-state-stored' ? this.kernel.message(first.causeId ?? 0) : undefined;
    const answers = requests.flatMap((one) => this.answerTo(one) ?? []);
    const news = what === 'leader-chosen' ? this.candidacyOf(request) : [this.newsFor(requests)];
    return {
      before: [...news, { messages: requests, count }, { messages: passedOn }, { messages: stored ? [stored] : [] }],
      after: { messages: answers },
    };
  }

  /** What the actor has sent. For a write, that is a few causes before etcd's transaction. */
  private requestOf({ causeId, message, by }: Happening): Message | undefined {
    const last = causeId === undefined ? message : this.kernel.message(causeId);
    const isOwn = ({ from, to }: Message): boolean => from === by && to !== by;
    return last && (isOwn(last) ? last : this.cause(last, isOwn));
  }

  /** The watch events that have woken the senders of these requests. */
  private newsFor(requests: readonly Message[]): Wave {
    const messages = requests.flatMap((request) => {
      const event = this.cause(request, (one) => one.to === request.from && hasType(one, 'watchEvents'));
      const isNews = event && !this.shown.has(event.id) && event.dueAt > request.sentAt - WAKES_WITHIN_MS;
      return isNews ? event : [];
    });
    for (const { id } of messages) this.shown.add(id);
    return { messages };
  }

  /** Nobody votes on a Lease: a candidate reads it, finds that it has run out, and is the first to write its own name. */
  private candidacyOf(request: Message): Wave[] {
    const read = this.cause(request, (one) => one.from === request.from && hasType(one, 'apiRequest'));
    return [{ messages: read ? [read] : [] }];
  }

  /** From a new leader's first entry back to its requests for votes, and to all answers that it has got. */
  private electionOf(append: Message): Exchange {
    const isRaft = (one: Message, kind: string): boolean => hasType(one, 'raft') && one.body.kind === kind;
    const alike = (message: Message, kind: string): Message[] =>
      this.around(message).filter(
        (one) => one.cause === message.cause && one.from === message.from && isRaft(one, kind),
      );
    const vote = this.cause(append, (one) => isRaft(one, 'vote'));
    const asked = vote ? alike(vote, 'vote') : [];
    const votes = asked.flatMap(
      (one) =>
        this.next(
          one,
          (answer) => answer.from === one.to && answer.to === one.from && isRaft(answer, 'voteResponse'),
        ) ?? [],
    );
    return { before: [{ messages: asked }, { messages: votes }], after: { messages: alike(append, 'append') } };
  }

  private answerTo(request: Message): Message | undefined {
    if (!hasType(request, 'apiRequest')) return undefined;
    const { from, body } = request;
    return this.next(
      request,
      (one) => one.to === from && hasType(one, 'apiResponse') && one.body.requestId === body.requestId,
    );
  }

  private cause(message: Message, isWanted: (one: Message) => boolean): Message | undefined {
    let cause = this.kernel.message(message.cause);
    for (let i = 0; cause !== undefined && i < MOST_CAUSES; i++) {
      if (isWanted(cause)) return cause;
      cause = this.kernel.message(cause.cause);
    }
    return undefined;
  }

  private next({ id }: Message, isWanted: (one: Message) => boolean): Message | undefined {
    for (let other = id + 1; other <= id + MOST_BETWEEN; other++) {
      const message = this.kernel.message(other);
      if (message !== undefined && isWanted(message)) return message;
    }
    return undefined;
  }

  /** What one step of a component sends has neighbouring ids. */
  private around({ id }: Message): Message[] {
    return Array.from(
      { length: 2 * MOST_SENDERS + 1 },
      (_, i) => this.kernel.message(id - MOST_SENDERS + i) ?? [],
    ).flat();
  }
}

const isNext =
  ({ id, to }: Message) =>
  (one: Message): boolean =>
    one.cause === id && one.from === to && one.to !== to;
