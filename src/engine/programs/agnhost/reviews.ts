import { isFields } from '../../../model/api/unvalidated.ts';
import { parseJson } from '../../api/json.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { SERVED_CERTIFICATE, WEBHOOK_AGENT } from '../../os/network/messages.ts';
import { NO_ANSWER } from '../../os/shell/network.ts';
import type { Run } from '../../os/shell/world.ts';
import { httpError, klogLine, NOT_FOUND, ok } from './go.ts';
import { serve } from './serve.ts';
import type { Call, Served } from './subcommand.ts';

// What the subcommands that serve webhooks share.

const CERTIFICATE = 'tls-cert-file';
const KEY = 'tls-private-key-file';
export const TLS_FLAGS = `port:i=443 ${CERTIFICATE}:s ${KEY}:s`;
/** That of `klog.Fatal`. */
const FATAL = 255;

export function serveWithTls(call: Call): number | Run<number> {
  const { flags, io } = call;
  const missing = [CERTIFICATE, KEY]
    .map((name) => flags.text(name))
    .find((path) => !path || io.world.readFile(path) === undefined);
  if (missing !== undefined) {
    io.err(klogLine(io.world.wallNow, 'config.go:34', `open ${missing}: no such file or directory`, 'F'));
    return FATAL;
  }
  const port = flags.number('port') ?? 0;
  return serve(call, { ports: [port], tls: [port] });
}

/** The `response` of a review, and how long the server takes for it. Undefined: the handler panics, and hangs up. */
export type Reviewer<Request> = (
  request: Request,
  served: Served,
) => { response: object; delayMs?: number } | undefined;

/** Answers a review of this kind with the reviewer for the request's path. */
export function answerReview<Request>(
  served: Served,
  kind: string,
  reviewers: Readonly<Record<string, Reviewer<Request>>>,
): HttpAnswer {
  const headers = { [SERVED_CERTIFICATE]: served.files.readFile(served.flags.text(CERTIFICATE)) ?? '' };
  const answer = answerOf(served, kind, reviewers[served.path]);
  // Other clients would print the header.
  return served.request.headers?.['user-agent'] === WEBHOOK_AGENT ? { ...answer, headers } : answer;
}

function answerOf<Request>(served: Served, kind: string, reviewer: Reviewer<Request> | undefined): HttpAnswer {
  if (served.path === '/readyz') return ok('ok');
  if (reviewer === undefined) return NOT_FOUND;
  const read = parseJson(served.request.body ?? '');
  const review = 'value' in read && isFields(read.value) ? read.value : {};
  if (review.kind !== kind || !isFields(review.request))
    return httpError(400, `Request could not be decoded: the body is no ${kind}`);
  const reviewed = reviewer(review.request as Request, served);
  if (reviewed === undefined) return { status: NO_ANSWER, body: '' };
  const response = { uid: review.request.uid, ...reviewed.response };
  return { ...ok(JSON.stringify({ kind, apiVersion: review.apiVersion, response })), delayMs: reviewed.delayMs ?? 0 };
}
