import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ApiRequest, ApiResponse } from '../../api/client/messages.ts';
import { extended } from '../../api/share.ts';
import { type Address, type Effect, send } from '../../kernel/types.ts';
import { partialOf, wantsMetadata } from './partial-metadata.ts';

export interface HttpResult extends Pick<ApiResponse, 'headers'> {
  readonly code: number;
  readonly body: unknown;
}

/** The answer to a request, on its way to whoever asked. */
export function respond(
  from: Address,
  { requestId, accept }: ApiRequest,
  result: HttpResult,
  warnings: readonly string[],
): Effect {
  const { code, headers } = result;
  const body = wantsMetadata(accept) && result.body ? partialOf(result.body as KubernetesObject) : result.body;
  const response = { type: 'apiResponse', reply: true, requestId, status: code, body } as const;
  if (headers) return send(from, { ...response, headers });
  return send(from, warnings.length > 0 ? (extended(response, { warnings }) as never) : (response as never));
}
