import { onceForEach } from '../../../model/once-for-each.ts';
import { parseJson } from '../../api/json.ts';
import { part } from '../../kernel/parts.ts';
import type { Route } from '../../os/cri/image-description.ts';
import { WEBHOOK_AGENT } from '../../os/network/messages.ts';
import { sizeOf } from '../../os/shell/bulk.ts';
import {
  CONNECT_ONLY,
  type HttpQuestion,
  type HttpReply,
  NO_ANSWER,
  RAW,
  STAND_IN,
  urlOf,
} from '../../os/shell/network.ts';
import { answerAsProxy } from './add-ons.ts';
import { apiNeedsOf } from './api-needs.ts';
import { filesOf } from './files.ts';
import { type Exchange, GRPC_CHECK, imageProgram } from './image-programs.ts';
import { imageFor } from './images.ts';
import { appendLog, dated, logRequest, noteAssumption } from './logs.ts';
import { serving } from './processes.ts';
import { COMMAND } from './software/database-command.ts';
import { errorPage, type HttpAnswer, nginxName, serveFiles, signed, withHeaders } from './software/web-servers.ts';
import type { Container, ContainerdState, Incoming } from './state.ts';
import { filled, placeholdersFor, placeholdersOf } from './templates.ts';

export type { HttpAnswer };

/** What the program that listens says to a request. Only `receive` calls it. */
export function answerHttp(
  state: ContainerdState,
  row: Container,
  request: Incoming,
  now: number,
  upstream?: HttpReply,
): HttpAnswer {
  const found = serving(row, request.port, now, true, request.transport);
  if (!found || !state.sandboxes.has(row.podSandboxId)) return { status: 503, body: '' };
  const { program, since } = found;
  const at = row.startedAt + now - row.upSince;
  if (request.method === CONNECT_ONLY) return { status: 200, body: '' };
  if (request.method === GRPC_CHECK && !program.answeredBy) return { status: 200, body: 'SERVING' };
  if (request.method === COMMAND)
    return part('database-clients').answerCommand(state, row, program, request, at) ?? standIn('');
  if (request.method === RAW && !program.answeredBy) return standIn('');
  // Only agnhost and the routes of a described image say what a webhook would.
  if (agentOf(request) === WEBHOOK_AGENT && !program.answeredBy && (!program.routes || program.component)) {
    const unknown = `what ${row.config.image} answers as a webhook`;
    noteAssumption(state, row.id, at, { unknown, outcome: 'it is assumed to agree and to change nothing' });
    return standIn('');
  }
  const proxied = answerAsProxy(state, row, request, at, upstream);
  if (proxied) return proxied;
  const exchange = { state, row, program, request, upMs: now - since, at, upstream };
  const own = program.answeredBy && imageProgram(program.answeredBy);
  if (own) return own.answer(exchange);
  if (program.http) return fromFiles(exchange);
  const unready = row.awaits && apiNeedsOf(row)?.unready;
  if (program.routes) return fromRoutes(exchange, unready ? [unready, ...program.routes] : program.routes);
  if (program.isUnknown) return standIn('OK!');
  noteAssumption(state, row.id, at, {
    unknown: `what ${row.config.image} answers over HTTP`,
    outcome: 'every request gets status 200',
  });
  return standIn(`<html><head><title>${imageFor(row.config).name}</title></head></html>\n`);
}

const standIn = (body: string): HttpAnswer => ({ status: 200, body, headers: STAND_IN });

const agentOf = ({ headers }: Incoming): string => headers?.['user-agent'] ?? '-';
const isProbe = (request: Incoming): boolean => agentOf(request).startsWith('kube-probe');

const countsRequests = onceForEach((routes: readonly Route[]): boolean =>
  routes.some(({ every, body, log }) => every || `${body}${log}`.includes('{requests}')),
);

function fromRoutes(exchange: Exchange, routes: readonly Route[]): HttpAnswer {
  const { state, row, request, upMs, at, upstream } = exchange;
  const isCounted = !isProbe(request) && countsRequests(routes);
  const requests = (row.requests ?? 0) + (isCounted && !upstream ? 1 : 0);
  if (requests !== (row.requests ?? 0)) state.containers.set(row.id, { ...row, requests });
  const path = request.path.replace(/\?.*/, '');
  const route = routes.find(
    ({ path: wanted = '*', method, afterMs = 0, every, calls }) =>
      (!method || method === (request.method ?? 'GET') || (method === 'GET' && request.method === 'HEAD')) &&
      (wanted.endsWith('*') ? path.startsWith(wanted.slice(0, -1)) : path === wanted) &&
      upMs >= afterMs &&
      (upstream ? calls !== undefined : !every || (isCounted && requests % every === 0)),
  );
  if (route === undefined) return { status: 404, body: '404 page not found\n' };
  const { status = 200, calls, body = calls ? '{response}' : '', log, failure, delayMs, cpuMs, headers } = route;
  const more = {
    ...(headers && { headers }),
    ...(delayMs !== undefined && { delayMs }),
    ...(cpuMs !== undefined && { cpuMs }),
  };
  if (!calls && !log && !body.includes('{')) return { status, body, ...more };
  const trouble = upstream && troubleOf(upstream, calls ?? '');
  const response = trouble ?? (upstream && 'text' in upstream ? upstream.text : '');
  const placeholders = {
    ...placeholdersOf(state, row, at),
    ...placeholdersFor(request),
    requests: () => requests,
    response: () => response,
  };
  const fill = (text: string): string => filled(text, row, placeholders, exchange.program.env);
  if (calls && !upstream) return calling(fill(calls), request.hops);
  // The requests of users are too many for a log.
  if (log && request.method) appendLog(state, row.id, at, [fill(log)]);
  if (trouble !== undefined)
    return failure === undefined
      ? { status: 502, body: `calling ${fill(calls ?? '').replace(/\/\/.*@/, '//')} has failed: ${trouble}\n` }
      : { status: 500, body: fill(failure) };
  return { status, body: fill(body), ...more };
}

const TROUBLES = { 'no-name': 'no such host', refused: 'connection refused', silence: 'timeout', empty: 'empty reply' };

function troubleOf(reply: HttpReply, calls: string): string | undefined {
  if ('failure' in reply) return TROUBLES[reply.failure];
  if (reply.status === NO_ANSWER) return TROUBLES.empty;
  if (reply.status >= 400) return `status ${reply.status}`;
  const result = calls.startsWith('http') ? undefined : parseJson(reply.text);
  return result && 'value' in result ? (result.value as { error?: string } | null)?.error : undefined;
}

const LOGIN = /^(mysql|postgres):\/\/(?:([^:]*):(.*)@)?([^@/:]*)(?::(\d+))?(?:\/(.+))?$/;

/** A request over HTTP, or a login at a database. */
function calling(address: string, hops: number | undefined): HttpAnswer {
  const [, speaks, user, password, host, port = speaks === 'mysql' ? 3306 : 5432, database] = LOGIN.exec(address) ?? [];
  if (speaks === undefined) return forwarded(address, { method: 'GET', hops });
  const body = JSON.stringify({ speaks, words: [], user, password, database, isLocal: false });
  return forwarded(`http://${host || 'localhost'}:${port}`, { method: COMMAND, body, hops });
}

/** A request that has been passed on so often goes in a circle. */
const HOPS_MAX = 10;
/** It gives up a connection before users do, so that they see its error. */
const FORWARD = { connectMs: 4_000, timeoutMs: 60_000 };

function forwarded(
  address: string,
  { method = 'GET', headers, body, hops = 0 }: Partial<Incoming>,
  addressOf = (name: string): string => name,
): HttpAnswer {
  const url = urlOf(address);
  if (url === undefined || hops >= HOPS_MAX) return errorPage(502);
  const request = {
    method,
    path: url.path,
    headers: { ...headers, host: url.host },
    hops: hops + 1,
    ...(body && { body }),
    ...(url.scheme === 'https' && { tls: { serverName: url.host, trusts: 'all' as const } }),
  };
  const forward: HttpQuestion = { for: 'http', url: { ...url, host: addressOf(url.host) }, request, ...FORWARD };
  return { ...errorPage(502), forward };
}

const MADE_BY_ANOTHER = 'This stands in for a file that another container of the pod has written.\n';

function fromFiles({ state, row, program, request, at, upstream }: Exchange): HttpAnswer {
  const { port, client = '', method, headers, tls } = request;
  const host = request.host.toLowerCase().replace(/:\d+$/, '');
  const path = request.path.replace(/\?.*/, '');
  const files = filesOf(state, row, at);
  const fill = (text: string): string => filled(text, row, placeholdersOf(state, row, at));
  const sandbox = state.sandboxes.get(row.podSandboxId);
  const remote = client.split(':')[0] as string;
  const values = {
    uri: path,
    request_uri: request.path,
    host,
    server_port: String(port),
    remote_addr: remote,
    hostname: sandbox?.config.hostname ?? '',
    server_addr: sandbox?.ip || state.config.internalIP,
    scheme: tls ? 'https' : 'http',
  };
  const read = (name: string): string | undefined =>
    files.readFile(name) ?? (files.mayHave(name) ? MADE_BY_ANOTHER : undefined);
  const asked = { method: method ?? 'GET', path, host, port, headers, values, read, list: files.list };
  const own = serveFiles(program, asked);
  if ('passTo' in own && !upstream) return forwarded(own.passTo, request, own.addressOf);
  const { sites } = program;
  const plain = 'passTo' in own ? passedOn(upstream as HttpReply) : own;
  const answer = sites ? signed(plain, () => fill(nginxName(sites, asked))) : plain;
  if (method === undefined) return answer;
  const line = `${remote} - - [{date}] "${method} ${request.path} HTTP/1.1" ${answer.status} ${method === 'HEAD' ? 0 : sizeOf(answer.body)}`;
  const text = program.sites ? `${line} "-" "${agentOf(request)}" "-"` : line;
  // In the image that file is a link to standard output; a volume over its directory makes it a file for a sidecar.
  const isInVolume =
    program.sites && row.config.mounts.some(({ containerPath }) => /^\/var\/log\/nginx\/?$/.test(containerPath));
  if (isInVolume) files.writeFile('/var/log/nginx/access.log', `${dated(text, at)}\n`, true);
  else logRequest(state, row.id, at, text, isProbe(request));
  if (request.isFromKubelet) return { status: answer.status, body: answer.body, headers: answer.headers };
  const isApache = imageFor(row.config).docRoot.includes('apache');
  const server = sites ? nginxName(sites, asked) : isApache ? 'Apache/{version} (Unix)' : '';
  return withHeaders(answer, fill(server), at, answer.file === undefined ? undefined : files.stat(answer.file).at);
}

const passedOn = (reply: HttpReply): HttpAnswer =>
  'failure' in reply || reply.status === NO_ANSWER
    ? errorPage('failure' in reply && reply.failure === 'silence' ? 504 : 502)
    : { status: reply.status, body: reply.text, ...(reply.headers && { headers: reply.headers }) };
