import {
  isLastPiece,
  isRead,
  type Piece,
  ReadOnlyCall,
  type RestRequest,
  type SimulatedCluster,
  unanswered,
} from '../engine/cluster.ts';
import { stopIfPartMissed } from '../engine/kernel/parts.ts';
import type { Act } from '../model/protocol/act.ts';
import type { BridgeRequest, BridgeResponse } from '../model/protocol/bridge.ts';
import type { History } from '../runs/history/history.ts';
import type { Detours } from './detours.ts';
import type { Player } from './playback/player.ts';
import { type Clock, Ticker } from './playback/real-time.ts';
import { SlowReplay } from './slow-replay.ts';

/** What visitors need of whoever runs the cluster. */
interface BridgeHost {
  readonly clock: Clock;
  readonly player: Player;
  readonly detours: Detours;
  history(): History | undefined;
  returnToNewest(): void;
  /** Runs what may make the engine fail; `stop` says when the processor has had enough. */
  work(run: (stop: () => boolean) => void): void;
  tell(piece: BridgeResponse): void;
}

/** A read that is made aside, or a call in the cluster itself. */
type Exchange = { isWaiting: boolean } & (
  | { readonly readOnlyCall: ReadOnlyCall }
  | { readonly call: number; readonly cluster: SimulatedCluster; readonly isSession: boolean }
);

const BUSY_MS = 16;
const REST_MS = 1_000;
/** kubectl hangs up after each command; whoever types the next one expects that time has passed in between. */
const LINGER_MS = 120_000;
/** So much of what a saved run may hold is left to visitors. */
const SHARE = 0.8;

const FULL = {
  kind: 'Status',
  apiVersion: 'v1',
  status: 'Failure',
  code: 507,
  message: 'this run has as many writes as can be saved: make a new cluster in the page, or use `kube-orrery serve`',
};

/** Real programs that talk to the page's cluster: their writes are acts of the run, their reads are not, and time goes on for them. */
export class BridgeClients {
  readonly slowReplay = new SlowReplay();
  private readonly host: BridgeHost;
  private readonly ticker: Ticker;
  private readonly exchanges = new Map<number, Exchange>();
  private allowsWebhooks = false;
  /** Calls to webhooks on the user's computer that wait for their answers. Meanwhile time is real. */
  private readonly webhooks = new Set<string>();
  private heardAt = Number.NEGATIVE_INFINITY;
  /** The run and branch that they talk to. */
  private script: History['script'] | undefined;

  constructor(host: BridgeHost) {
    this.host = host;
    this.ticker = new Ticker(host.clock, (realMs) => this.beat(realMs));
  }

  /** Whether time is theirs just now. The past can be looked at in peace, and a pause counts once all have hung up. */
  get haveTime(): boolean {
    if (this.host.detours.guardsStop) return false;
    if (!this.areThere || this.host.history()?.isPast !== false) return false;
    return this.exchanges.size > 0 || this.host.player.playing || this.slowReplay.isFlying(this.now);
  }

  private get areThere(): boolean {
    return this.exchanges.size > 0 || this.host.clock.now() - this.heardAt < LINGER_MS;
  }

  private get now(): number {
    return this.host.history()?.cluster.now ?? 0;
  }

  /** Null: nobody may visit any more. */
  receive(visit: BridgeRequest | null): void {
    if (visit === null || visit.do === 'allowWebhooks') this.allowsWebhooks = visit !== null;
    if (visit?.do === 'allowWebhooks') return;
    this.ticker.catchUp(2 * BUSY_MS);
    this.dropStale();
    this.heardAt = visit === null || this.host.detours.guardsStop ? Number.NEGATIVE_INFINITY : this.host.clock.now();
    this.ticker.wake(BUSY_MS);
    if (visit === null) for (const id of [...this.exchanges.keys()]) this.take({ do: 'close', id });
    else this.take(visit);
  }

  /** The user has done something, which is not to wait for the end of a rest. */
  wake(): void {
    if (this.areThere) this.ticker.wake(BUSY_MS);
  }

  private take(visit: BridgeRequest): void {
    const { id } = visit;
    const history = this.host.history();
    if (history === undefined) this.tell(id, unanswered('refused'));
    else if (visit.do === 'answerWebhook') {
      const { answer } = visit;
      if (this.webhooks.delete(`${answer.server} ${answer.call}`) && !history.isPast)
        history.input({ act: 'answerWebhook', answer }, () => {});
    } else if (visit.do === 'open') {
      const { guardsStop } = this.host.detours;
      if (history.isPast && !guardsStop) this.host.returnToNewest();
      if (this.allowsWebhooks && !guardsStop && !history.cluster.calls.allowsWebhooks)
        history.input({ act: 'allowWebhooks' }, () => {});
      this.listenForWebhooks(history);
      if (isRead(visit.request)) this.read(history, id, visit.request);
      else this.write(history, id, visit.request);
    } else {
      const exchange = this.exchanges.get(id);
      if (visit.do === 'close') this.exchanges.delete(id);
      if (exchange === undefined || 'readOnlyCall' in exchange || !exchange.isSession) return;
      const said = visit.do === 'type' ? { text: visit.text } : { isOver: true };
      this.act(history, id, { act: 'stream', call: exchange.call, ...said });
    }
  }

  /** A look into the past calls nobody again: the answers are acts of the run. */
  private listenForWebhooks(history: History): void {
    history.cluster.calls.onWebhook = (piece) => {
      if (!this.allowsWebhooks || history.isPast || history !== this.host.history()) return;
      this.webhooks.add(`${piece.server} ${piece.call}`);
      this.heardAt = this.host.clock.now();
      this.host.tell({ id: 0, piece });
    };
  }

  private read(history: History, id: number, request: RestRequest): void {
    const { cluster } = history;
    try {
      const readOnlyCall = new ReadOnlyCall(cluster, request);
      if (readOnlyCall.needsWrite) {
        this.write(history, id, request);
        return;
      }
      this.exchanges.set(id, { readOnlyCall, isWaiting: true });
      // A stop's clock does not run for a read, so the answer cannot wait for its time.
      if (this.host.detours.guardsStop) for (const piece of readOnlyCall.take(cluster, Infinity)) this.tell(id, piece);
      else this.slowReplay.add(readOnlyCall.way, cluster.now, this.host.player.visitedRate);
    } catch {
      stopIfPartMissed();
      // Only the copy has failed.
      this.tell(id, unanswered('lost'));
    }
  }

  private write(history: History, id: number, request: RestRequest): void {
    if (this.host.detours.holds({ type: 'visit', visit: { do: 'open', id, request } }, true)) return;
    const { cluster } = history;
    this.act(history, id, { act: 'request', request }, () => {
      const call = cluster.calls.expect(request, (piece) => {
        const exchange = this.exchanges.get(id);
        if (exchange?.isWaiting)
          this.slowReplay.add(cluster.calls.wayOf(call), cluster.now, this.host.player.visitedRate);
        if (exchange !== undefined) this.tell(id, piece);
      });
      this.exchanges.set(id, { call, cluster, isWaiting: true, isSession: request.query?.stdout !== undefined });
    });
  }

  private act(history: History, id: number, input: Act, listen?: () => void): void {
    if (!history.hasRoomFor(input, SHARE)) {
      this.tell(id, { is: 'answer', response: { status: FULL.code, headers: {}, body: FULL } });
      return;
    }
    listen?.();
    history.input(input, () => {});
    // A controller's Events and Leases set nothing off. A story that is under way has to be foreseen again, though.
    const isRemark = input.act === 'request' && input.request.program && /\/(events|leases)\b/.test(input.request.path);
    if (!isRemark || !this.host.player.story.isOverAt(history.cluster.now)) this.host.player.begin(history);
  }

  private tell(id: number, piece: Piece): void {
    const exchange = this.exchanges.get(id);
    if (exchange !== undefined) exchange.isWaiting = false;
    if (isLastPiece(piece)) this.exchanges.delete(id);
    this.host.tell({ id, piece });
  }

  /** Another run or branch is another cluster to them; a call does not even outlive a look into the past. */
  private dropStale(): void {
    const history = this.host.history();
    const isOther = history?.script !== this.script;
    this.script = history?.script;
    if (isOther) {
      this.slowReplay.clear();
      this.webhooks.clear();
    }
    for (const [id, exchange] of this.exchanges) {
      const isLeft =
        'readOnlyCall' in exchange ? exchange.isWaiting && history?.isPast : exchange.cluster !== history?.cluster;
      if (isOther || isLeft) this.tell(id, unanswered('lost'));
    }
  }

  private beat(realMs: number): number | undefined {
    this.dropStale();
    const history = this.host.history();
    if (history === undefined) return undefined;
    const { cluster } = history;
    this.host.work((stop) => {
      if (!this.areThere) cluster.publish();
      if (this.haveTime) {
        this.listenForWebhooks(history);
        const open = this.webhooks.size;
        const ms = open > 0 ? realMs / this.host.player.visitedRate : realMs;
        this.host.player.advanceVisited(history, ms, () => this.webhooks.size > open || stop());
      }
      if (history.isPast) return;
      for (const [id, exchange] of this.exchanges)
        if ('readOnlyCall' in exchange) for (const piece of exchange.readOnlyCall.take(cluster)) this.tell(id, piece);
    });
    if (!this.areThere) return undefined;
    const isWaitedFor = this.webhooks.size > 0 || [...this.exchanges.values()].some(({ isWaiting }) => isWaiting);
    return isWaitedFor || !cluster.settled || cluster.isAsked || this.slowReplay.isFlying(cluster.now)
      ? BUSY_MS
      : REST_MS;
  }
}
