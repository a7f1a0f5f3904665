import { goDuration } from '../../components/kubelet/backoff.ts';
import { NOT_FOUND, ok, queryUnescape } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

const HEALTHY_MS = 10_000;

export const liveness: Subcommand = {
  summary: 'Serves a health check that passes for ten seconds, and fails from then on',
  run: (call) => serve(call, { ports: [8080] }),
  answer({ path, upMs, query }) {
    switch (path) {
      case '/started':
        return ok(goDuration(upMs));
      case '/healthz':
        return upMs > HEALTHY_MS ? { status: 500, body: `error: ${Math.round(upMs) / 1000}` } : ok('ok');
      case '/redirect': {
        const location = queryUnescape(query('loc'));
        return { status: 302, body: `<a href="${location}">Found</a>.\n\n`, headers: { Location: location } };
      }
      default:
        return NOT_FOUND;
    }
  },
};
