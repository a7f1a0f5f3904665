import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import { httpError, ok } from './go.ts';
import { getError, type HostAndPort, httpGet, marshal, message, noSuchHost, textOf } from './go-network.ts';
import type { Served } from './subcommand.ts';

/** What has come of the tries so far. */
interface Dialled {
  readonly responses: readonly string[];
  readonly errors: readonly string[];
}

const TRIES_MAX = 1_000;

/** `/dial`: sends a request from the pod, so many times, and reports what has come back. */
export function dial({ query, upstream, log }: Served): HttpAnswer {
  const [host = '', port = '', request = '', protocol = '', tries = ''] = [
    'host',
    'port',
    'request',
    'protocol',
    'tries',
  ].map(query);
  if (!upstream) log(`GET /dial?host=${host}&protocol=${protocol}&port=${port}&request=${request}&tries=${tries}`);
  const kind = protocol.toLowerCase() || 'http';
  if (!/^([-+]?\d+)?$/.test(tries))
    return httpError(400, `tries parameter is invalid. strconv.Atoi: parsing ${JSON.stringify(tries)}: invalid syntax`);
  if (request === '') return httpError(400, 'request parameter not specified. <nil>');
  if (kind !== 'http' && kind !== 'udp' && kind !== 'sctp') return httpError(400, `unsupported protocol. ${protocol}`);
  if (!/^\d+$/.test(port) || Number(port) > 65_535) return unresolved(`address ${port}: invalid port`);
  if (upstream && 'failure' in upstream && upstream.failure === 'no-name') return unresolved(noSuchHost(host));
  if (Number(tries) > TRIES_MAX) return httpError(501, `orrery: more than ${TRIES_MAX} tries are not modelled`);

  const place = { host: host || 'localhost', port: Number(port) };
  const path = `/${request}`;
  let { responses, errors } = (upstream?.carried ?? { responses: [], errors: [] }) as Dialled;
  const last = upstream && textOf(upstream);
  if (last !== undefined) responses = [...responses, last];
  else if (upstream)
    errors = [...errors, kind === 'http' ? getError(place, path, upstream) : readError(kind, place, upstream)];
  if (responses.length + errors.length >= Number(tries || 1))
    return ok(marshal({ ...(last && { responses }), ...(errors.length > 0 && { errors }) }));
  const question = kind === 'http' ? httpGet(place, path) : message(kind, place, request);
  return { ...ok(), forward: { ...question, carried: { responses, errors } satisfies Dialled } };
}

const unresolved = (why: string): HttpAnswer => httpError(400, `host and/or port param are invalid. ${why}`);

function readError(transport: string, { host, port }: HostAndPort, reply: HttpReply): string {
  const why = 'failure' in reply && reply.failure === 'refused' ? 'read: connection refused' : 'i/o timeout';
  return `reading from ${transport} connection failed. err:'read ${transport} ${host}:${port}: ${why}'`;
}
