import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { fatal, log } from './go.ts';
import { SILENCE } from './go-network.ts';
import { bindError, nextSignal, running } from './serve.ts';
import type { Served, Subcommand } from './subcommand.ts';

function reset({ request, log: write }: Served): HttpAnswer {
  write(`TCP request from ${request.client}`);
  return SILENCE;
}

export const tcpReset: Subcommand = {
  summary: 'Resets every TCP connection',
  flags: 'port:i=8080',
  *run(call) {
    const ports = [call.flags.number('port') ?? 0];
    const error = bindError(call, { ports });
    if (error) return fatal(call.io, `Error from net.Listen(): ${error}`);
    log(call.io, `Serving on port ${ports[0]}.`);
    if ((yield* nextSignal(running(call, { ports }))) !== 'TERM') return 2;
    log(call.io, 'Shutting down after receiving signal: terminated.');
    log(call.io, 'Awaiting pod deletion.');
    return 0;
  },
  answer: reset,
  answerText: reset,
};
