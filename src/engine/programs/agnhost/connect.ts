import { CONNECT_ONLY, type HttpQuestion } from '../../os/shell/network.ts';
import { pause } from '../../os/shell/tools/basics.ts';
import { addressOf } from '../../os/shell/tools/name-lookups.ts';
import { directly } from '../../os/shell/tools/network.ts';
import { message, noSuchHost, textOf } from './go-network.ts';
import type { Subcommand } from './subcommand.ts';

/** Without `--timeout`, Linux gives up a connection after so long. */
const KERNEL_TIMEOUT_MS = 130_000;

export const connect: Subcommand = {
  summary: 'Opens a TCP, UDP or SCTP connection to HOST:PORT, and says why that fails',
  flags: 'protocol:s=tcp sctp-data:s=hostname timeout:d udp-data:s=hostname',
  operands: 1,
  *run({ flags, io }) {
    const fail = (line: string): number => {
      io.err(line);
      return 1;
    };
    const [destination] = flags.args;
    if (destination === undefined) return fail('Error: accepts 1 arg(s), received 0');
    const protocol = flags.text('protocol') || 'tcp';
    if (protocol !== 'tcp' && protocol !== 'udp' && protocol !== 'sctp')
      return fail(`Unsupported protocol\n${protocol}`);
    const [, name, port] = /^([^:]*):(\d+)$/.exec(destination) ?? [];
    if (name === undefined) return fail(`UNKNOWN: address ${destination}: missing port in address`);
    const host = yield* addressOf(io, directly, name || 'localhost');
    if (host === undefined) return fail(`DNS: ${noSuchHost(name)}`);
    const place = { host, port: Number(port) };
    const timeoutMs = flags.duration('timeout') || KERNEL_TIMEOUT_MS;
    const question: HttpQuestion =
      protocol === 'tcp'
        ? {
            for: 'http',
            url: { scheme: 'tcp', ...place, path: '/' },
            request: { method: CONNECT_ONLY, path: '/', headers: {} },
          }
        : message(protocol, place, `${flags.text(`${protocol}-data`)}\n`);
    const reply = yield* directly(io, { ...question, timeoutMs });
    if (textOf(reply) !== undefined) return 0;
    const isRefused = 'failure' in reply && reply.failure === 'refused';
    // The server has taken the message and says nothing.
    if ('status' in reply) yield* pause(io, timeoutMs);
    if (protocol !== 'udp')
      return fail(isRefused ? (protocol === 'tcp' ? 'REFUSED' : 'OTHER: connection refused') : 'TIMEOUT');
    const read = `read udp ${host}:${port}`;
    return fail(isRefused ? `REFUSED: ${read}: read: connection refused` : `TIMEOUT: ${read}: i/o timeout`);
  },
};
