import { Duplex } from 'node:stream';
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import { DICTIONARY, ZLIB_HEADER } from './spdy-dictionary.ts';

const FRAME = { synStream: 1, synReply: 2, reset: 3, ping: 6, goAway: 7 } as const;
const CONTROL = 0x8003_0000;
const FIN = 1;
const HEAD_BYTES = 8;
const WINDOW_BYTES = 32_768;
const MOST_STREAMS = 1_000;
const NO_HEADERS = deflateRawSync(Buffer.alloc(4), { finishFlush: constants.Z_SYNC_FLUSH });

type OnStream = (stream: Duplex, headers: ReadonlyMap<string, string>) => void;

/**
 * As much of a SPDY/3.1 server as `exec`, `attach` and `port-forward` need, the last also inside a WebSocket: streams
 * that the client opens, without flow control, as in moby/spdystream.
 */
export class Spdy {
  private readonly wire: Duplex;
  private readonly onStream: OnStream;
  private readonly streams = new Map<number, Duplex>();
  private unread: Buffer = Buffer.alloc(0);
  /** All headers of a connection are one zlib stream: what the next ones may refer to. */
  private window: Buffer = DICTIONARY;

  constructor(wire: Duplex, onStream: OnStream) {
    this.wire = wire;
    this.onStream = onStream;
    wire.on('data', (chunk: Buffer) => this.read(chunk));
    wire.on('end', () => wire.destroy());
    wire.on('error', () => wire.destroy());
    wire.on('close', () => {
      for (const stream of this.streams.values()) stream.destroy();
    });
  }

  private read(chunk: Buffer): void {
    this.unread = Buffer.concat([this.unread, chunk]);
    while (this.unread.length >= HEAD_BYTES && !this.wire.destroyed) {
      const frame = this.unread;
      const end = HEAD_BYTES + frame.readUIntBE(5, 3);
      if (frame.length < end) return;
      this.unread = frame.subarray(end);
      try {
        this.take(frame.readUInt32BE(0), frame.readUInt8(4), frame.subarray(HEAD_BYTES, end));
      } catch (error) {
        this.wire.destroy(error as Error);
      }
    }
  }

  private take(first: number, flags: number, body: Buffer): void {
    const type = first - CONTROL;
    if (type === FRAME.synStream) this.accept(body);
    else if (type === FRAME.reset) this.streams.get(body.readUInt32BE(0))?.destroy();
    else if (type === FRAME.ping) this.write(first, 0, body);
    else if (type === FRAME.goAway) this.wire.end();
    else {
      this.streams.get(first)?.push(body);
      if (flags & FIN) this.streams.get(first)?.push(null);
    }
  }

  private accept(body: Buffer): void {
    if (this.streams.size >= MOST_STREAMS) throw new Error('too many streams');
    const id = body.readUInt32BE(0);
    const opening = this.window === DICTIONARY ? ZLIB_HEADER : Buffer.alloc(0);
    const options = { dictionary: this.window, finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: WINDOW_BYTES };
    const block = inflateRawSync(body.subarray(10 + opening.length), options);
    this.window = Buffer.concat([this.window, block]).subarray(-WINDOW_BYTES);
    this.write(CONTROL + FRAME.synReply, 0, Buffer.concat([body.subarray(0, 4), opening, NO_HEADERS]));
    const stream = streamTo((chunk) => this.write(id, 0, chunk));
    stream.on('close', () => {
      this.streams.delete(id);
      this.write(id, FIN, Buffer.alloc(0));
    });
    this.streams.set(id, stream);
    this.onStream(stream, headersOf(block));
  }

  private write(first: number, flags: number, body: Buffer): void {
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeUInt32BE(first, 0);
    head.writeUInt8(flags, 4);
    head.writeUIntBE(body.length, 5, 3);
    if (this.wire.writable) this.wire.write(Buffer.concat([head, body]));
  }
}

/** One of several streams on a connection: what comes is pushed into it, and it closes when its writer ends it. */
export function streamTo(send: (chunk: Buffer) => void): Duplex {
  const stream = new Duplex({
    read() {},
    write(chunk: Buffer, _encoding, done) {
      if (chunk.length > 0) send(chunk);
      done();
    },
  });
  return stream.on('finish', () => stream.destroy()).on('error', () => stream.destroy());
}

function headersOf(block: Buffer): Map<string, string> {
  let at = 4;
  const next = (): string => {
    const from = at + 4;
    at = from + block.readUInt32BE(at);
    return block.toString('utf8', from, at);
  };
  const headers = new Map<string, string>();
  while (at < block.length) headers.set(next(), next());
  return headers;
}
