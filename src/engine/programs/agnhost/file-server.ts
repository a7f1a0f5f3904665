import { ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const testWebserver: Subcommand = {
  summary: 'Serves the files of its container',
  flags: 'port:i=80',
  run(call) {
    const port = call.flags.number('port') ?? 0;
    return serve(call, { ports: [port] });
  },
  answer: () => ok(),
};
