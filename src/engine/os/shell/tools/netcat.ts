import { assumeOutput } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import { CONNECT_ONLY, type HttpRequest, NO_ANSWER, type Page, RAW } from '../network.ts';
import type { Io, Network, Programs, Run } from '../world.ts';
import { pause } from './basics.ts';
import { dig } from './dig.ts';
import { headOf } from './http-clients.ts';
import { hostsEntry } from './name-lookups.ts';
import { boundTo, TROUBLES } from './network.ts';
import { readOptions, within } from './options.ts';

/** The network tools that few scripts use, and that are loaded on first use. */
export const diagnosticTools = (network: Network): Programs =>
  boundTo(network, {
    dig,
    nc,
    ncat: nc,
    netcat: nc,
    telnet: ([, ...words], io) => nc(['telnet', '-v', ...words], io, network),
  });

/** Sends its input in one piece, and prints the one answer to it. */
function* nc(argv: readonly string[], io: Io, network: Network): Run {
  const { operands, has, value } = readOptions(argv, 'w i p s q');
  const [name, port] = operands.flatMap((word) => word.split(':'));
  if (name === undefined || !/^\d+$/.test(port ?? '')) throw new Failure('a host and a port are needed');
  const isUdp = has('u');
  const isScan = has('z');
  const text = io.isPiped && !isScan ? io.input() : '';
  const raw = { method: isScan ? CONNECT_ONLY : RAW, path: '/', headers: {}, body: text };
  const request: HttpRequest = isUdp ? { ...raw, transport: 'udp' } : (httpRequestIn(text) ?? raw);
  const url = { scheme: 'tcp', host: hostsEntry(io, name) ?? name, port: Number(port), path: request.path };
  const { timeoutMs } = within(value('w'));
  const began = io.world.now;
  const reply = yield* network(io, { for: 'http', url, request, ...within(value('w')) });
  // Only a refusal tells the sender of a datagram that it has not arrived.
  const trouble = 'failure' in reply && !(isUdp && reply.failure === 'silence') ? reply.failure : undefined;
  if (trouble === 'no-name') throw new Failure(`bad address '${name}'`);
  if (has('v')) io.err(trouble ? `${argv[0]}: ${name}:${port}: ${TROUBLES[trouble]}` : `${name}:${port} open`);
  if (trouble) return 1;
  if ('failure' in reply || isScan) return 0;
  if (request.method !== RAW) io.out(responseText(reply));
  else if (!reply.headers?.['X-Orrery']) io.out(reply.text);
  else if (text.trim() !== '')
    assumeOutput(
      io,
      `a conversation over ${isUdp ? 'UDP' : 'a plain TCP connection'}`,
      'the server is assumed to say nothing',
    );
  // UDP has no end, so it waits for more until its time is up.
  return isUdp && timeoutMs ? yield* pause(io, Math.max(1, began + timeoutMs - io.world.now)) : 0;
}

function httpRequestIn(text: string): HttpRequest | undefined {
  const [head = '', body] = text.split(/\r?\n\r?\n(.*)/s);
  const [first = '', ...lines] = head.trimEnd().split(/\r?\n/);
  const [, method, path] = /^([A-Z]+) (\/\S*) HTTP\/1\.[01]$/.exec(first) ?? [];
  if (method === undefined || path === undefined || method === RAW) return undefined;
  const pairs = lines.map((line) => line.split(/:\s*(.*)/s));
  const headers = Object.fromEntries(pairs.map(([name = '', content = '']) => [name.toLowerCase(), content]));
  return { method, path, headers, ...(body?.trim() && { body }) };
}

const responseText = (page: Page): string =>
  page.status === NO_ANSWER ? '' : `${headOf(page).join('\r\n')}\r\n\r\n${page.text}`;
