import { goDuration } from '../../components/kubelet/backoff.ts';
import { GRPC_CHECK } from '../../components/runtime/image-programs.ts';
import { fatal, log, NOT_FOUND, ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const grpcHealthChecking: Subcommand = {
  summary: 'Serves gRPC health checks, whose result can be changed over HTTP',
  flags: 'delay-unhealthy-sec:i=-1 http-port:i=8080 port:i=5000 service:s tls-cert-file:s tls-private-key-file:s',
  run(call) {
    const { flags, io } = call;
    const [port = 0, http = 0] = [flags.number('port'), flags.number('http-port')];
    const isTls = flags.text('tls-cert-file') !== '';
    if (isTls !== (flags.text('tls-private-key-file') !== ''))
      return fatal(io, 'Both --tls-cert-file and --tls-private-key-file must be set');
    log(io, `Http server starting to listen on :${http}`);
    log(io, `gRPC server starting to listen on :${port}`);
    // The kubelet's probe cannot speak TLS.
    return serve(call, { ports: [port, http], ...(isTls ? { tls: [port] } : { grpc: [port] }) });
  },
  answer(served) {
    const { request, path, flags, upMs } = served;
    if (request.method === GRPC_CHECK) {
      if (request.path !== flags.text('service')) return ok('NOT_FOUND');
      const delay = flags.number('delay-unhealthy-sec') ?? -1;
      return ok(served.remembered === true || (delay >= 0 && upMs >= delay * 1000) ? 'NOT_SERVING' : 'SERVING');
    }
    if (path !== '/make-serving' && path !== '/make-not-serving') return NOT_FOUND;
    const isUnhealthy = path === '/make-not-serving';
    served.log(`Mark as ${isUnhealthy ? 'unhealthy' : 'healthy'}`);
    served.remember(isUnhealthy);
    return ok(goDuration(upMs));
  },
};
