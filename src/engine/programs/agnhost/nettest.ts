import { warn } from '../../os/shell/assumptions.ts';
import { log, NOT_FOUND, ok } from './go.ts';
import { nextSignal, running, serve, sleep } from './serve.ts';
import type { Served, Subcommand } from './subcommand.ts';

/** How often each source has written. */
type Received = Readonly<Record<string, number>>;

export const nettest: Subcommand = {
  summary: 'Counts who has contacted it',
  flags: 'delay-shutdown:i=0 namespace:s=default peers:i=8 port:i=8080 service:s=nettest',
  *run(call) {
    const { flags, io } = call;
    warn(io, "nettest's search for its peers", 'it only answers those that contact it');
    const listening = { ports: [flags.number('port') ?? 0] };
    const delay = flags.number('delay-shutdown') ?? 0;
    if (delay <= 0) return yield* serve(call, listening);
    const process = running(call, listening);
    yield* nextSignal(process);
    log(io, `Sleeping ${delay} seconds before exit ...`);
    yield* sleep(call, delay * 1000, process);
    return 0;
  },
  answer(served) {
    const { path, hostname: Hostname } = served;
    const Received = (served.remembered ?? null) as Received | null;
    if (path === '/status') return ok('running');
    if (path === '/read')
      return ok(
        JSON.stringify(
          { Hostname, Sent: null, Received, Errors: null, Log: null, StillContactingPeers: true },
          null,
          '\t',
        ),
      );
    if (path !== '/write') return NOT_FOUND;
    const source = sourceOf(served);
    if (source) served.remember({ ...Received, [source]: (Number(Received?.[source]) || 0) + 1 });
    return ok(`${JSON.stringify({ Hostname })}\n`);
  },
};

function sourceOf({ request }: Served): string | undefined {
  try {
    const { Source } = JSON.parse(request.body ?? '');
    return typeof Source === 'string' ? Source : undefined;
  } catch {
    return undefined;
  }
}
