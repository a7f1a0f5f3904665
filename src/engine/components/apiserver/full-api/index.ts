import type { Parts } from '../../../kernel/parts.ts';
import type { Effect, Env } from '../../../kernel/types.ts';
import type { ConnectAnswer } from '../../../os/network/messages.ts';
import { inStoredVersion } from '../conversion.ts';
import { askEtcd, bodyOf } from '../etcd-requests.ts';
import { watchDeadline } from '../etcd-trouble.ts';
import { openApiDocument } from '../openapi/documents.ts';
import { type Handling, type Result, refuse } from '../server.ts';
import type { ApiServerState, Progress, WebhookReply } from '../state.ts';
import { loadSeldom } from '../watch-cache.ts';
import { sendCalls, takeReply } from './calls.ts';
import { converting } from './conversion.ts';
import { catchUp, deliverConverted, openWatch } from './converted-watches.ts';
import { CONVERT_TIMER, type Serve, WEBHOOK_TIMER } from './entry-points.ts';
import { Interruption, Journal } from './journal.ts';
import { checkPolicies } from './policies.ts';
import { nodeOfToken, reviewToken, userOfAccountToken } from './token-review.ts';
import { checkedPolicies } from './type-checking.ts';
import { callMutating, callValidating } from './webhooks.ts';

export const FULL_API: Parts['full-api'] = {
  handle,
  mutate: callMutating,
  validate: (handling, attempt) => checkPolicies(handling, attempt) ?? callValidating(handling, attempt),
  takeAnswer: (state, env, answer, serve) => goOn(state, env, answer.requestId, serve, answer),
  takeTimer: (state, env, key, serve) =>
    key.startsWith(CONVERT_TIMER)
      ? catchUp(state, env, key.slice(CONVERT_TIMER.length))
      : goOn(state, env, Number(key.slice(WEBHOOK_TIMER.length)), serve),
  openWatch,
  openApiDocument,
  reviewToken,
  nodeOfToken,
  userOfAccountToken,
  checkedPolicies,
};

function handle(given: Handling, run: (handling: Handling) => Result, progress: Progress | undefined): Result {
  const { env, info } = given;
  const journal = new Journal(env, progress);
  const resource = converting(info.resource, journal, given.record);
  const attempt = (): Result => {
    try {
      const result = run({ ...given, env: journal.env, info: { ...info, resource }, journal });
      return result.type === 'write' && resource !== info.resource ? inStoredVersion(resource, result) : result;
    } catch (error) {
      if (error instanceof Interruption) return interrupted(given, journal, error);
      throw error;
    }
  };
  return env.choices?.tentatively(attempt, ({ type }) => type === 'write') ?? attempt();
}

function interrupted(handling: Handling, { progress }: Journal, { need }: Interruption): Result {
  if ('status' in need) return refuse(need.status);
  const { state, env, from, request, attempt, since, fresh } = handling;
  const again = { wait: 'list', from, request, since } as const;
  const effects =
    'cache' in need
      ? [...loadSeldom(state, need.cache), ...askEtcd(state, again, bodyOf(state, again) as object)]
      : sendCalls(state, env, need.calls, { ...again, wait: 'webhook', attempt, known: [...fresh], progress });
  return { type: 'held', effects: [...effects, ...watchDeadline(state)] };
}

/** A call has been answered or has timed out. */
function goOn(state: ApiServerState, env: Env, id: number, serve: Serve, answer?: ConnectAnswer): Effect[] {
  const { effects, done } = takeReply(state, env, id, answer);
  if (done === undefined) return effects;
  if ('watcher' in done) return [...effects, ...deliverConverted(state, env, done)];
  const { from, request, attempt, known, since, progress, calls } = done;
  const replies = [...progress.replies, ...calls.map(({ key, reply }) => [key, reply as WebhookReply] as const)];
  return [...effects, ...serve(state, env, from, request, attempt, new Map(known), since, { ...progress, replies })];
}
