import { type ApiRequest, PROTOBUF } from '../../api/client/messages.ts';
import { draw, hash32 } from '../../kernel/random.ts';
import type { Env } from '../../kernel/types.ts';
import type { RequestInfo } from './request-info.ts';

/**
 * Names, UIDs and addresses come from the server's random stream, so a request that only looks gets a stream of its own.
 * So does an informer of a seldom kind, because whether that is opened can depend on who has looked.
 */
export function withOwnDraws(env: Env, request: ApiRequest, { resource }: RequestInfo): Env {
  const isUsualInformer = request.accept === PROTOBUF && !resource.isSeldom;
  const onlyLooks = request.method === 'GET' ? !isUsualInformer : request.query?.dryRun !== undefined;
  if (!onlyLooks) return env;
  const stream = { position: hash32(env.self, env.messageId) };
  // A copy, because V8 would give each heir of an `env` a hidden class of its own.
  return Object.assign(Object.create(Object.getPrototypeOf(env)), env, { random: () => draw(stream) });
}
