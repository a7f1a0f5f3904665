import type { ServerResponse } from 'node:http';
import { dump } from 'js-yaml';
import { escapeHtmlInJson } from '../../engine/api/json.ts';
import type { Piece } from '../../engine/inputs/calls/pieces.ts';
import type { RestRequest, RestResponse } from '../../model/api/rest.ts';
import { withOrderedFields } from './field-order.ts';
import { OPENAPI_V2, openApiV2 } from './protobuf.ts';
import { messageOf } from './refusal.ts';
import { isProxied } from './requests.ts';

/** A client that leaves so much of a stream unread is hung up on, as upstream does with slow watchers. */
const MOST_UNREAD_BYTES = 32 * 1024 * 1024;

/** Writes what the cluster says of a request: one answer, or a stream of events or lines. */
export function writePiece(out: ServerResponse, request: RestRequest, piece: Piece): void {
  if (out.writableEnded) return;
  if (piece.is === 'answer' && !out.headersSent) {
    const { status, headers, body } = piece.response;
    if (isProxied(request.path) && typeof body === 'string') out.writeHead(status, headers).end(body);
    else writeAnswer(out, piece.response, request);
    return;
  }
  const isLog = request.path.endsWith('/log');
  const writeEvent = (event: object): boolean => out.write(`${JSON.stringify(withOrderedFields(event))}\n`);
  if (!out.headersSent)
    out.writeHead(200, { 'content-type': isLog ? 'text/plain' : 'application/json' }).flushHeaders();
  if (out.writableLength > MOST_UNREAD_BYTES) out.destroy();
  else if (piece.is === 'events') piece.events.forEach(writeEvent);
  else if (piece.is === 'data') out.write(piece.text);
  else if (piece.is === 'end') out.end();
  else if (piece.is === 'answer') {
    if (!isLog && piece.response.status >= 400) writeEvent({ type: 'ERROR', object: piece.response.body });
    out.end();
  }
}

/** Writes a whole answer in the form that was asked for. */
export function writeAnswer(out: ServerResponse, { status, headers, body }: RestResponse, request?: RestRequest): void {
  const code = status === 0 ? 503 : status;
  const [type, content] = encode(body, code === 200 ? request : undefined);
  // While it discovers the API, kubectl prints warnings, but not why it was refused.
  const isDiscovery = code === 503 && request?.path === '/api';
  const warning = isDiscovery ? `299 - ${JSON.stringify(messageOf(body))}` : headers.warning;
  const { details } = (body ?? {}) as { details?: { retryAfterSeconds?: number } };
  const retryAfter = code === 429 && details === undefined ? 1 : details?.retryAfterSeconds;
  out.writeHead(code, {
    'content-type': type,
    'cache-control': 'no-cache, private',
    ...(warning && { warning: Buffer.from(warning).toString('latin1') }),
    ...(code >= 400 && retryAfter && { 'retry-after': String(retryAfter) }),
  });
  out.end(Buffer.from(content));
}

function encode(body: unknown, request: RestRequest | undefined): [type: string, content: string | Uint8Array] {
  const accept = request?.headers?.accept ?? '';
  if (typeof body === 'string') return ['text/plain; charset=utf-8', body];
  if (request?.path === '/openapi/v2' && accept.includes('protobuf')) return [OPENAPI_V2, openApiV2()];
  if (accept.startsWith('application/yaml'))
    return ['application/yaml', dump(JSON.parse(JSON.stringify(body)), { sortKeys: true })];
  if ((body as { kind?: string } | undefined)?.kind === 'APIGroupDiscoveryList') {
    // Clients believe the content type, which has to name a version that they offered.
    const version = /\bv=(v2\w*)/.exec(accept)?.[1] ?? 'v2';
    const list = { ...(body as object), apiVersion: `apidiscovery.k8s.io/${version}` };
    return [`application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`, JSON.stringify(list)];
  }
  // Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go (isPrettyPrint)
  const isPretty = request?.query?.pretty === 'true' || /^(curl|Wget)/.test(request?.headers?.['user-agent'] ?? '');
  // Clients compare the bytes of fields that they keep raw, such as a ControllerRevision's `data`.
  return [
    'application/json',
    `${escapeHtmlInJson(JSON.stringify(withOrderedFields(body), null, isPretty ? 2 : undefined) ?? 'null')}\n`,
  ];
}
