import { isLastPiece, type PieceListener } from '../../engine/inputs/calls/pieces.ts';
import type { RestRequest } from '../../model/api/rest.ts';
import type { BridgeRequest, BridgeResponse, WebhookCall } from '../../model/protocol/bridge.ts';
import { callLocalWebhook } from './local-webhooks.ts';
import { Refusal } from './refusal.ts';
import { TokenSigner } from './tokens.ts';

/** Requests of which nothing has been heard yet: upstream's `--max-mutating-requests-inflight`. */
const MOST_WAITING = 200;
/** With watches, logs and sessions. */
const MOST_OPEN = 1_000;
/** Longer than any cluster takes to say no: a page that is silent for so long is frozen. */
const SILENCE_MS = 90_000;

const NO_CLUSTER =
  'no page lets programs into its cluster: open Orrery in the browser, and see "Use your own kubectl" in its menu';

/** A client's end of one request. */
export interface Exchange {
  /** A line for a session; without text, the end of its input. */
  type(text?: string): void;
  close(): void;
}

/** Connects the requests of all clients with the one cluster, wherever that runs. */
export class Switchboard {
  readonly signer = new TokenSigner();
  private cluster: ((visit: BridgeRequest) => void) | undefined;
  private readonly listeners = new Map<number, PieceListener>();
  private readonly waiting = new Map<number, NodeJS.Timeout>();
  private nextId = 1;

  constructor(private readonly callsLocalWebhooks = false) {}

  /** From now on requests go there, or nowhere; what was open is over. */
  plug(cluster: ((visit: BridgeRequest) => void) | undefined): void {
    this.cluster = cluster;
    for (const id of [...this.listeners.keys()]) this.fail(id, new Refusal(503, NO_CLUSTER));
    if (this.callsLocalWebhooks) cluster?.({ do: 'allowWebhooks', id: 0 });
  }

  /** `hear` is never called before this has returned. */
  open(request: RestRequest, hear: PieceListener): Exchange {
    const id = this.nextId++;
    const refusal = this.refusal();
    const send = (visit: BridgeRequest): void => {
      if (refusal === undefined && this.listeners.has(id)) this.cluster?.(visit);
    };
    this.listeners.set(id, (piece) => queueMicrotask(() => hear(this.signer.signIn(piece, request.path))));
    const giveUp = (): void => {
      send({ do: 'close', id });
      this.fail(id, new Refusal(504, 'the cluster does not answer: if it runs in a page, its tab may be asleep'));
    };
    if (refusal === undefined) this.waiting.set(id, setTimeout(giveUp, SILENCE_MS).unref());
    else this.fail(id, refusal);
    send({ do: 'open', id, request });
    return {
      type: (text) => send({ do: 'type', id, text }),
      close: () => {
        send({ do: 'close', id });
        this.stopWaiting(id);
        this.listeners.delete(id);
      },
    };
  }

  /** Takes what the cluster says. */
  hear({ id, piece }: BridgeResponse): void {
    if (piece.is === 'webhook') {
      if (this.callsLocalWebhooks) void this.callWebhook(piece);
      return;
    }
    this.stopWaiting(id);
    this.listeners.get(id)?.(piece);
    if (isLastPiece(piece)) this.listeners.delete(id);
  }

  private async callWebhook(call: WebhookCall): Promise<void> {
    const { cluster } = this;
    const answer = await callLocalWebhook(call);
    if (cluster === this.cluster) cluster?.({ do: 'answerWebhook', id: 0, answer });
  }

  private refusal(): Refusal | undefined {
    if (this.cluster === undefined) return new Refusal(503, NO_CLUSTER);
    const isFull = this.waiting.size >= MOST_WAITING || this.listeners.size >= MOST_OPEN;
    return isFull ? new Refusal(429, 'Too many requests, please try again later.') : undefined;
  }

  private stopWaiting(id: number): void {
    clearTimeout(this.waiting.get(id));
    this.waiting.delete(id);
  }

  private fail(id: number, { code, status }: Refusal): void {
    this.hear({ id, piece: { is: 'answer', response: { status: code, headers: {}, body: status } } });
  }
}
