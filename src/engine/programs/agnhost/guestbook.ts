import { ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const guestbook: Subcommand = {
  summary: 'Serves a guestbook',
  flags: 'backend-port:s=6379 http-port:i=80 replicaof:s',
  run(call) {
    const port = call.flags.number('http-port') ?? 0;
    return serve(call, { ports: [port] });
  },
  answer: () => ok(),
};
