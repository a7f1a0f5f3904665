import type { RestRequest } from '../../../model/api/rest.ts';
import type { MessageView } from '../../../model/cluster.ts';
import type { ApiServerProcess } from '../../components/apiserver/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type Calls, GIVE_UP_MS, unanswered } from './calls.ts';
import { isLastPiece, type Piece } from './pieces.ts';
import { type Tail, takeTail } from './tails.ts';

interface Cluster {
  readonly kernel: Kernel;
  readonly calls: Calls;
  fork(): Cluster;
  runRequests(): void;
}

/** How often, in virtual time, the request's progress is checked. */
const LOOK_MS = 10;
/** Time for data to arrive that was sent before a streaming call was detached from the copy. */
const DRAIN_MS = 60;

/** How many shortcuts are at work that a request could end. A watch of Events must also keep them from being deferred later. */
const shortcutsOf = ({ heartbeats, backlog }: Kernel, { path }: RestRequest): number =>
  [
    heartbeats?.isQuiet,
    !heartbeats?.isWatched,
    !heartbeats?.areEndpointsRead,
    /\/events\b/.test(path) ? !backlog?.isWatched : backlog?.isBusy,
  ].filter(Boolean).length;

/**
 * A read that does not change the run. It is made in a copy of the cluster, where it takes its real path and meets any
 * faults. Its answer is handed out when the original reaches the same time.
 */
export class ReadOnlyCall {
  /** The messages that carried it in the copy. */
  way: readonly MessageView[] = [];
  /**
   * The request has to change the cluster, which a copy cannot do: a read or a watch can end a shortcut.
   * Nor can a copy wait for a webhook on the user's computer.
   */
  needsWrite = false;
  private readonly heard: { readonly at: number; readonly piece: Piece }[] = [];
  private tail: Tail | undefined;

  constructor(original: Cluster, request: RestRequest) {
    const copy = original.fork();
    const { kernel, calls } = copy;
    let id = 0;
    let callsOut = false;
    calls.onWebhook = () => {
      callsOut = true;
    };
    const hear = (piece: Piece): void => {
      if (this.heard.length === 0) this.way = calls.wayOf(id);
      this.heard.push({ at: kernel.now, piece });
    };
    id = calls.open(request, hear);
    const end = kernel.now + GIVE_UP_MS;
    while (!this.isOver && this.tail === undefined && kernel.now < end) {
      this.needsWrite =
        passWithoutWrites(kernel, LOOK_MS) || shortcutsOf(kernel, request) < shortcutsOf(original.kernel, request);
      this.needsWrite ||= callsOut;
      if (this.needsWrite) return;
      // The API server may have to call a webhook.
      copy.runRequests();
      this.tail = takeTail(kernel, original.kernel, id);
    }
    if (this.tail !== undefined) passWithoutWrites(kernel, DRAIN_MS);
    if (!this.isOver) hear(this.tail === undefined ? unanswered('timeout') : { is: 'open' });
  }

  private get isOver(): boolean {
    return this.heard.some(({ piece }) => isLastPiece(piece));
  }

  /** The pieces of the response that are due at the original's current time, or at that one. */
  take({ kernel }: Pick<Cluster, 'kernel'>, now = kernel.now): Piece[] {
    if (this.heard.length === 0) return this.tail?.(kernel) ?? [];
    const due = this.heard.findLastIndex(({ at }) => at <= now) + 1;
    return this.heard.splice(0, due).map(({ piece }) => piece);
  }
}

/**
 * Drops the copy's writes, because an answer must not name a revision that the original may use for something else.
 * Returns whether a read was waiting for one of them.
 */
function passWithoutWrites(kernel: Kernel, ms: number): boolean {
  let isAwaited = false;
  const end = kernel.now + ms;
  for (let next = kernel.agenda.next(); next !== undefined && next.dueAt <= end; next = kernel.agenda.next()) {
    if (next.body.type === 'txn') {
      isAwaited ||=
        kernel.state<ApiServerProcess>(next.from)?.server?.waiting.get(next.body.requestId)?.wait === 'list';
      kernel.agenda.take(next);
    } else kernel.deliverNext();
  }
  kernel.passTo(end);
  return isAwaited;
}
