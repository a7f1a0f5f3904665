import { ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const serveHostname: Subcommand = {
  summary: 'Serves its host name',
  flags: 'close http=true port:i=9376 tcp udp',
  run(call) {
    const port = call.flags.number('port') ?? 0;
    return serve(call, { ports: [port] });
  },
  answer: ({ hostname }) => ok(hostname),
};
