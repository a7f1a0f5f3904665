/** The port of Node's streams, which looks for these globals while it loads. */
import '../core/process.ts';
import '../web/events.ts';
import './buffer.ts';
import ported from 'node:stream';

export const { Readable, Writable, Stream } = ported;
export type Readable = ported.Readable;
export type Writable = ported.Writable;

/** The port exports Readable where Node exports its parent. */
export const stream: typeof ported = Stream;
