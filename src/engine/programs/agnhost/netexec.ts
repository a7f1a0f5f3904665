import { toRFC3339 } from '../../api/time.ts';
import { log, ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const netexec: Subcommand = {
  summary: 'Serves HTTP and UDP endpoints for testing a network',
  flags:
    'delay-shutdown:i=0 http-override:s http-port:i=8080 sctp-port:i=-1 tls-cert-file:s tls-private-key-file:s udp-listen-addresses:s udp-port:i=8081',
  run(call) {
    const [http = 0, udp = 0] = ['http-port', 'udp-port'].map((name) => call.flags.number(name));
    log(call.io, `Started HTTP server on port ${http}`);
    if (udp > 0) log(call.io, `Started UDP server on port  ${udp}`);
    return serve(call, { ports: udp > 0 ? [http, udp] : [http] });
  },
  answer(served) {
    const { path, hostname, request, at } = served;
    if (path === '/healthz') return ok();
    const body = /^\/host[nN]ame$/.test(path) ? hostname : path === '/clientip' ? request.client : undefined;
    served.log(`GET ${body === undefined ? '/' : path}`);
    return ok(body ?? `NOW: ${toRFC3339(at)}`);
  },
};
