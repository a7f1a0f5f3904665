import { encodeBase64, fromUtf8 } from '../../api/base64.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import { fatal, klogLine } from './go.ts';
import { running, sleep } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';

export const inClusterClient: Subcommand = {
  summary: "Calls the API server's /healthz at intervals, with its pod's token",
  flags: 'poll-interval:i=30',
  *run(call) {
    const { flags, io } = call;
    const say = (line: number, text: string, level?: 'E'): void =>
      io.err(klogLine(io.world.wallNow, `main.go:${line}`, text, level));
    const host = io.get('KUBERNETES_SERVICE_HOST');
    const port = Number(io.get('KUBERNETES_SERVICE_PORT'));
    if (!io.carried) say(61, 'started');
    if (!host || !port)
      return fatal(
        io,
        'err: unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
      );
    if (io.world.readFile(TOKEN) === undefined) return fatal(io, `err: open ${TOKEN}: no such file or directory`);
    yield* sleep(call, Math.max(1, flags.number('poll-interval') ?? 0) * 1000, running(call));
    say(79, 'calling /healthz');
    const authorization = `Bearer ${io.world.readFile(TOKEN)}`;
    say(96, `authz_header=${digestOf(`salt|${authorization}`)}`);
    const url = { scheme: 'https', host, port, path: '/healthz' };
    const request = { method: 'GET', path: url.path, headers: { authorization, 'user-agent': 'agnhost/v0.0.0' } };
    const reply = (yield { for: 'http', url, request, isTrusting: true }) as HttpReply;
    if ('failure' in reply || reply.status >= 300) {
      say(82, 'status=failed', 'E');
      say(83, `error checking /healthz: ${'failure' in reply ? `no answer (${reply.failure})` : reply.text}`, 'E');
    }
    return { again: true };
  },
};

/** SHA-256 in base64 for URLs. */
function digestOf(text: string): string {
  const bytes = (sha256Hex(text).match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));
  return encodeBase64(fromUtf8(bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
