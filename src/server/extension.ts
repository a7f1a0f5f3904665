import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';

/**
 * Something that the page's server has besides files: a WebSocket at `/NAME`. The page learns of it from
 * `<meta name="orrery-NAME">`, so that on any other host it does not ask in vain.
 */
export interface Extension {
  readonly name: string;
  /** The content of that element for whoever asks for the page; undefined: it is not for them. */
  offer(request: IncomingMessage): string | undefined;
  /** Where somebody who opens `/NAME` in a browser is sent. */
  lead?(): string;
  upgrade(request: IncomingMessage, wire: Duplex, unread: Buffer): void;
}
