import type { Env } from '../../kernel/types.ts';
import type { ApiRequest, Call } from './messages.ts';
import type { ClientState } from './state.ts';

/** A request as it goes out. What is delayed opens a connection only if nothing else has by then. */
export function requestOf(client: ClientState, requestId: number, user: string, what: Call, delayMs = 0): ApiRequest {
  const { agent, credentials } = client;
  // Requests have the same fields whatever the call, which lets the API server read them several times faster.
  const fields = {
    type: 'apiRequest',
    requestId,
    user,
    agent,
    method: '',
    path: '',
    query: undefined,
    contentType: undefined,
    accept: undefined,
    body: undefined,
    credentials,
    close: client.close,
    dial: client.close || client.dialled ? undefined : true,
    dormant: undefined,
  };
  const body = Object.assign(fields, what) as ApiRequest;
  if (credentials) fields.credentials = credentials;
  if (fields.dial && delayMs === 0) client.dialled = requestId;
  return body;
}

/** A request was refused. If it was sent over the current connection, that connection is closed. */
export function refusedRequest(client: ClientState, requestId: number): void {
  if (requestId >= client.dialled) client.dialled = 0;
}

/**
 * The id of the next request. They begin where messages are: all ids of an earlier process at this address are lower, so
 * that an answer to it means nothing to this one.
 */
export function newRequestId(client: ClientState, env: Env): number {
  if (client.nextRequestId === 0) client.nextRequestId = Math.max(1, env.messageId);
  return client.nextRequestId++;
}
