import { ok } from './go.ts';
import { NOT_HTTP } from './go-network.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const porter: Subcommand = {
  summary: 'Serves the values of the variables SERVE_PORT_N, SERVE_TLS_PORT_N and SERVE_SCTP_PORT_N on port N',
  flags: 'json-response',
  run(call) {
    const variables = call.io.env();
    const [plain = [], tls = [], sctp = []] = ['', 'TLS_', 'SCTP_'].map((kind) =>
      variables.flatMap((one) => new RegExp(`^SERVE_${kind}PORT_(\\d+)=`).exec(one)?.slice(1) ?? []).map(Number),
    );
    return serve(call, {
      ports: [...plain, ...tls],
      tls,
      sctp,
      knows: variables.filter((one) => one.startsWith('SERVE_')),
    });
  },
  answer(served) {
    const { request, flags, exchange } = served;
    const value = textFor(
      exchange.program.knows,
      exchange.program.tls.includes(request.port) ? 'TLS_' : '',
      request.port,
    );
    const json = { Method: request.method ?? 'GET', Body: value };
    return flags.isOn('json-response')
      ? { ...ok(JSON.stringify(json)), headers: { 'Content-Type': 'application/json' } }
      : ok(value);
  },
  answerText: ({ request, exchange }) =>
    ok(request.transport ? textFor(exchange.program.knows, 'SCTP_', request.port) : NOT_HTTP),
};

function textFor(variables: unknown, kind: string, port: number): string {
  const start = `SERVE_${kind}PORT_${port}=`;
  return (variables as readonly string[]).find((one) => one.startsWith(start))?.slice(start.length) ?? '';
}
