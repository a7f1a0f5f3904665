import { ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const grpcHealthChecking: Subcommand = {
  summary: 'Serves gRPC health checks',
  flags: 'delay-unhealthy-sec:i=-1 http-port:i=8080 port:i=5000 service:s',
  run(call) {
    const port = call.flags.number('port') ?? 0;
    return serve(call, { ports: [port], grpc: [port] });
  },
  answer: () => ok(),
};
