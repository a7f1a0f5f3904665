// A slow line to a server on this machine: all connections share its rate, and each waits for every round trip.
import { connect, createServer } from 'node:net';
import { Transform } from 'node:stream';

const BYTES_AT_ONCE = 4096;

/** Opens a port that leads to another one as slowly as told; resolves to the server behind that port. */
export async function slowLine(to, { bitsPerSecond, roundTripMs }) {
  /** When the line has room again for what comes from the server. */
  let freeAt = 0;
  const down = () =>
    new Transform({
      highWaterMark: BYTES_AT_ONCE,
      transform(chunk, _encoding, done) {
        freeAt = Math.max(freeAt, performance.now()) + (chunk.length * 8000) / bitsPerSecond;
        setTimeout(() => done(null, chunk), freeAt - performance.now());
      },
    });
  const up = () =>
    new Transform({
      transform: (chunk, _encoding, done) => void setTimeout(() => done(null, chunk), roundTripMs),
    });
  const server = createServer((client) => {
    const behind = connect({ port: to, host: '127.0.0.1', highWaterMark: BYTES_AT_ONCE });
    const end = () => {
      client.destroy();
      behind.destroy();
    };
    for (const socket of [client, behind]) socket.on('error', end).on('close', end);
    // The connection itself takes a round trip.
    setTimeout(() => client.pipe(up()).pipe(behind), roundTripMs);
    behind.pipe(down()).pipe(client);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}
