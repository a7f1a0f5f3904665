// The two ways in which `exec` and `attach` carry their streams. Source: staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { isFlagSet } from '../../engine/api/strconv.ts';
import type { RestRequest } from '../../model/api/rest.ts';
import { Spdy } from './spdy.ts';

/** In the order of their numbers in a WebSocket. */
const STREAMS = ['stdin', 'stdout', 'stderr', 'error', 'resize'] as const;
export type Stream = (typeof STREAMS)[number];
/** In place of a stream's number: the next byte is that of a stream that has ended. */
const CLOSE = 255;

/** The streams between a client and its session. */
export interface Channels {
  /** The outcome is a `Status`. Older protocols report only failures, and as plain text. */
  readonly hasStatus: boolean;
  send(stream: Stream, data: Buffer): void;
  close(): void;
  listen(listener: { input(data: Buffer): void; inputEnded(): void; closed(): void }): void;
}

const hasStatus = (protocol: string): boolean => /^v[45]\./.test(protocol);

/** Each message begins with the number of its stream: a byte, or a digit before base64. */
export function overWebSocket(socket: WebSocket): Channels {
  const isBase64 = socket.protocol.includes('base64');
  return {
    hasStatus: hasStatus(socket.protocol),
    send(stream, data) {
      const number = STREAMS.indexOf(stream);
      socket.send(isBase64 ? number + data.toString('base64') : Buffer.concat([Buffer.of(number), data]));
    },
    close: () => socket.close(1000),
    listen({ input, inputEnded, closed }) {
      socket.on('close', closed).on('message', (data: Buffer) => {
        if (isBase64 && String(data).startsWith('0')) input(Buffer.from(String(data).slice(1), 'base64'));
        else if (data[0] === 0) input(data.subarray(1));
        else if (data[0] === CLOSE && data[1] === 0) inputEnded();
      });
    },
  };
}

/** The client opens a stream for each thing that it has asked for. When all are there, `begin` is called. */
export function overSpdy(
  wire: Duplex,
  protocol: string,
  { query = {} }: RestRequest,
  begin: (channels: Channels) => void,
): void {
  const isTerminal = isFlagSet(query.tty);
  const wanted = STREAMS.filter((name) => {
    if (name === 'resize') return isTerminal && protocol !== 'v2.channel.k8s.io';
    return name === 'error' || (isFlagSet(query[name]) && !(isTerminal && name === 'stderr'));
  });
  const streams = new Map<string | undefined, Duplex>();
  new Spdy(wire, (stream, headers) => {
    const name = headers.get('streamtype');
    if (!wanted.some((one) => one === name) || streams.has(name)) return void stream.destroy();
    streams.set(name, name === 'resize' ? stream.resume() : stream);
    if (streams.size < wanted.length) return;
    begin({
      hasStatus: hasStatus(protocol),
      send: (to, data) => void streams.get(to)?.write(data),
      close() {
        for (const one of streams.values()) one.end();
      },
      listen({ input, inputEnded, closed }) {
        streams.get('stdin')?.on('data', input).on('end', inputEnded);
        wire.on('close', closed);
      },
    });
  });
}
