/** The messages between the bridge and a cluster that carry the requests of real programs. */

import type { RestRequest, RestResponse } from '../api/rest.ts';
import type { WatchEvent } from '../api/watch.ts';

export type BridgeRequest = { readonly id: number } & (
  | { readonly do: 'open'; readonly request: RestRequest }
  /** A line for a session; without text, the end of its input. */
  | { readonly do: 'type'; readonly text?: string }
  | { readonly do: 'close' }
  /** The bridge was started with `--local-webhooks`. */
  | { readonly do: 'allowWebhooks' }
  | { readonly do: 'answerWebhook'; readonly answer: WebhookAnswer }
);

/** A review that an API server sends to a webhook on the user's own computer. */
export interface WebhookCall {
  readonly is: 'webhook';
  /** The address of the API server, and its number for the call. */
  readonly server: string;
  readonly call: number;
  readonly url: string;
  readonly caBundle: string;
  readonly review: string;
  readonly timeoutMs: number;
}

/** With status 0 nothing was answered, and the text says why. */
export type WebhookAnswer = Pick<WebhookCall, 'server' | 'call'> & { readonly status: number; readonly text: string };

/** The address to connect to, if a webhook's URL names the computer that calls it. */
export function loopbackOf(url: string): string | undefined {
  const host = /^https:\/\/(127\.0\.0\.1|localhost|\[::1\])(:\d+)?([/?]|$)/.exec(url)?.[1];
  return host && (host === '[::1]' ? '::1' : '127.0.0.1');
}

/** One piece of the response to a real program's request. */
export type Piece =
  /** A streaming request was accepted. */
  | { readonly is: 'open' }
  | { readonly is: 'events'; readonly events: readonly WatchEvent[] }
  /** Of a log that is followed, or of a session in a container. */
  | { readonly is: 'data'; readonly text: string; readonly isError?: true }
  /** Status 0: the API server could not be reached. */
  | { readonly is: 'answer'; readonly response: RestResponse }
  /** A watch or a log is over. */
  | { readonly is: 'end' };

export interface BridgeResponse {
  readonly id: number;
  readonly piece: Piece | WebhookCall;
}

/** What the bridge says to a page. */
export type ToPage =
  /** `isYours`: no other page is the cluster. */
  { readonly do: 'greet'; readonly isYours: boolean; readonly exportLine: string } | BridgeRequest;
