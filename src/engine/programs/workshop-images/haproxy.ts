/** HAProxy as a plain load balancer. Its messages were compared with those of version 2.6. */
import type { Exchange, ImageProgram } from '../../components/runtime/image-programs.ts';
import { option } from '../../components/runtime/software/behaviour.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { warn } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { type HttpQuestion, NO_ANSWER, STAND_IN } from '../../os/shell/network.ts';
import { addressOf } from '../../os/shell/tools/name-lookups.ts';
import { directly } from '../../os/shell/tools/network.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { type Config, type Listener, readConfig, type Server } from './haproxy-config.ts';
import { listen } from './listen.ts';

export const haproxy: ImageProgram = { run, answer };

const HOPS_MAX = 10;
const PATIENCE = { connectMs: 4_000, timeoutMs: 60_000 };
const UNAVAILABLE = `<html><body><h1>503 Service Unavailable</h1>
No server is available to handle this request.
</body></html>
`;

function* run(argv: readonly string[], io: Io): Run {
  try {
    const { listeners, unknown } = configOf(argv, io);
    const ports = [...new Set(listeners.map(({ port }) => port))];
    if (unknown !== undefined) {
      warn(io, `"${unknown}" in HAProxy's configuration`, 'it is assumed to answer "OK!" and passes nothing on');
      return argv.includes('-c') ? 0 : yield* listen('haproxy', argv, io, { ports, isUnknown: ports.length === 0 });
    }
    if (ports.length === 0) {
      io.err("[ALERT]    (1) : [haproxy.main()] No enabled listener found (check for 'bind' directives) ! Exiting.");
      return 1;
    }
    const knows: Listener[] = [];
    for (const listener of listeners) knows.push({ ...listener, servers: yield* resolved(io, listener.servers) });
    if (argv.includes('-c')) return 0;
    io.err('[NOTICE]   (1) : Loading success.');
    return yield* listen('haproxy', argv, io, { ports, knows });
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    io.err(`[ALERT]    (1) : config : ${error.message}`);
    return 1;
  }
}

function configOf(argv: readonly string[], io: Io): Config {
  const path = option(argv, 'f');
  if (path === undefined) return { listeners: [], unknown: argv.join(' ') };
  const text = io.world.readFile(io.path(path));
  if (text !== undefined) return readConfig(path, text);
  if (io.world.list(io.path(path)) || io.world.mayHave(io.path(path))) return { listeners: [], unknown: `-f ${path}` };
  throw new Failure(`Cannot open configuration file/directory ${path} : No such file or directory`);
}

/** It looks up each name once, and keeps the address. */
function* resolved(io: Io, servers: readonly Server[]): Run<Server[]> {
  const found: Server[] = [];
  for (const server of servers) {
    const host = server.host === 'localhost' ? '127.0.0.1' : yield* addressOf(io, directly, server.host);
    if (host === undefined) throw new Failure(`${server.title} : could not resolve address '${server.host}'.`);
    found.push({ ...server, host });
  }
  return found;
}

function answer({ state, row, program, request, upstream }: Exchange): HttpAnswer {
  const listener = (program.knows as readonly Listener[] | undefined)?.find(({ port }) => port === request.port);
  if (listener === undefined) return { status: 200, body: 'OK!', headers: STAND_IN };
  const { servers, isHttp, monitorUri } = listener;
  const { method = 'GET', path, headers, host, body, tls, hops = 0 } = request;
  if (isHttp && path === monitorUri)
    return { status: 200, body: '<html><body><h1>200 OK</h1>\nService ready.\n</body></html>\n' };
  if (upstream && 'status' in upstream)
    return { status: upstream.status, body: upstream.text, ...(upstream.headers && { headers: upstream.headers }) };
  const unavailable = isHttp ? { status: 503, body: UNAVAILABLE } : { status: NO_ANSWER, body: '' };
  const [first, tries] = (upstream?.carried as [number, number] | undefined) ?? [row.requests ?? 0, 0];
  const serverAt = (n: number): Server | undefined => servers[(first + n) % servers.length];
  // Health checks are not sent. Instead, a server with `check` that fails is passed over.
  if (tries >= servers.length || hops >= HOPS_MAX || (tries > 0 && !serverAt(tries - 1)?.isChecked)) return unavailable;
  if (!upstream) state.containers.set(row.id, { ...row, requests: first + 1 });
  const { host: address, port = request.port } = serverAt(tries) as Server;
  const forward: HttpQuestion = {
    for: 'http',
    url: { scheme: 'http', host: address, port, path },
    carried: [first, tries + 1],
    ...PATIENCE,
    request: { method, path, headers: { host, ...headers }, tls, hops: hops + 1, ...(body && { body }) },
  };
  return { ...unavailable, forward };
}
