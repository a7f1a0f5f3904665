import type { RestRequest } from '../../../model/api/rest.ts';
import type { MessageView } from '../../../model/cluster.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type Calls, GIVE_UP_MS, unanswered } from './calls.ts';
import { isLastPiece, type Piece } from './pieces.ts';
import { type Tail, takeTail } from './tails.ts';

interface Cluster {
  readonly kernel: Kernel;
  readonly calls: Calls;
  fork(): Cluster;
}

/** Virtual time between two looks at how far the request has come. */
const LOOK_MS = 10;
/** What was sent before a lasting call left the copy has arrived by then. */
const DRAIN_MS = 60;

/**
 * A read that leaves the run as it was: it is made in a copy of the cluster, where it takes its whole way and meets
 * what is broken, and is answered when the original has come to the same time.
 */
export class ReadOnlyCall {
  /** The messages that carried it in the copy. */
  way: readonly MessageView[] = [];
  private readonly heard: { readonly at: number; readonly piece: Piece }[] = [];
  private tail: Tail | undefined;

  constructor(original: Cluster, request: RestRequest) {
    const { kernel, calls } = original.fork();
    let id = 0;
    const hear = (piece: Piece): void => {
      if (this.heard.length === 0) this.way = calls.wayOf(id);
      this.heard.push({ at: kernel.now, piece });
    };
    id = calls.open(request, hear);
    const end = kernel.now + GIVE_UP_MS;
    while (!this.isOver && this.tail === undefined && kernel.now < end) {
      passWithoutWrites(kernel, LOOK_MS);
      this.tail = takeTail(kernel, original.kernel, id);
    }
    if (this.tail !== undefined) passWithoutWrites(kernel, DRAIN_MS);
    if (!this.isOver) hear(this.tail === undefined ? unanswered('timeout') : { is: 'open' });
  }

  private get isOver(): boolean {
    return this.heard.some(({ piece }) => isLastPiece(piece));
  }

  /** What there is to tell now that the original has come so far. */
  take({ kernel }: Pick<Cluster, 'kernel'>): Piece[] {
    if (this.heard.length === 0) return this.tail?.(kernel) ?? [];
    const due = this.heard.findLastIndex(({ at }) => at <= kernel.now) + 1;
    return this.heard.splice(0, due).map(({ piece }) => piece);
  }
}

/** No write reaches etcd in the copy: an answer must not tell of a revision that the original may fill otherwise. */
function passWithoutWrites(kernel: Kernel, ms: number): void {
  const end = kernel.now + ms;
  for (let next = kernel.agenda.next(); next !== undefined && next.dueAt <= end; next = kernel.agenda.next()) {
    if (next.body.type === 'txn') kernel.agenda.take(next);
    else kernel.deliverNext();
  }
  kernel.passTo(end);
}
