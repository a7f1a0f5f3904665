import { fatal, log, ok } from './go.ts';
import { NOT_HTTP, SILENCE } from './go-network.ts';
import { bindError, nextSignal, running, sleep } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

/** After SIGTERM it goes on serving for so long, which is usually until it is killed. */
const LINGER_MS = 60_000;

export const serveHostname: Subcommand = {
  summary: 'Serves its host name over HTTP, TCP or UDP',
  flags: 'close http=true port:i=9376 tcp udp',
  *run(call) {
    const { flags, io } = call;
    const [isHttp, isTcp, isUdp] = ['http', 'tcp', 'udp'].map((name) => flags.isOn(name));
    if (isHttp && (isTcp || isUdp)) return fatal(io, "Can't server TCP/UDP mode and HTTP mode at the same time");
    const port = flags.number('port') ?? 0;
    const listening = { ports: isHttp || isTcp ? [port] : [], udp: isUdp ? [port] : [] };
    const error = bindError(call, listening);
    if (error) return fatal(io, error);
    log(io, `Serving on port ${port}.`);
    const process = running(call, listening);
    if ((yield* nextSignal(process)) !== 'TERM') return 2;
    log(io, 'Shutting down after receiving signal: terminated.');
    log(io, 'Awaiting pod deletion.');
    yield* sleep(call, LINGER_MS, process);
    return 0;
  },
  answer({ hostname, flags, request, log: write }) {
    // Without HTTP the client gets the bare name, and does not understand it.
    if (!flags.isOn('http')) return SILENCE;
    write(`HTTP request from ${request.client}`);
    return { ...ok(hostname), ...(flags.isOn('close') && { headers: { Connection: 'close' } }) };
  },
  answerText({ hostname, flags, request, log: write }) {
    if (flags.isOn('http')) return ok(NOT_HTTP);
    write(`${request.transport ? 'UDP' : 'TCP'} request from ${request.client}`);
    return ok(hostname);
  },
};
