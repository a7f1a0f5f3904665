import { ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const webhook: Subcommand = {
  summary: 'Serves admission webhooks',
  flags: 'port:i=443 sidecar-image:s tls-cert-file:s tls-private-key-file:s',
  run(call) {
    const port = call.flags.number('port') ?? 0;
    return serve(call, { ports: [port], tls: [port] });
  },
  answer: () => ok(),
};
