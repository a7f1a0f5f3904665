import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ApiRequest } from '../../api/client/messages.ts';
import { componentStatus } from '../../api/kinds/componentstatus.ts';
import { REVIEWS } from '../../api/kinds/reviews.ts';
import {
  badRequest,
  methodNotAllowed,
  notAcceptable,
  unknownResource,
  unsupportedMediaType,
} from '../../api/status.ts';
import { part } from '../../kernel/parts.ts';
import { type Address, type Effect, type Env, send } from '../../kernel/types.ts';
import { aggregatedKinds, passOn } from './aggregator.ts';
import { userOf } from './authentication.ts';
import { authorize, authorizeOtherPath, speakFor } from './authorization/index.ts';
import { bindingsOf } from './authorization/rbac.ts';
import { inStoredVersion } from './conversion.ts';
import { create } from './create.ts';
import { remove, removeCollection } from './delete.ts';
import { noteDormant, withInUse } from './dormant.ts';
import { ask, askEtcd, bodyOf, readFromEtcd, writeToEtcd } from './etcd-requests.ts';
import { notReady, watchDeadline } from './etcd-trouble.ts';
import { takeLease, waitForLease } from './event-leases.ts';
import { servedKinds } from './extensions/served.ts';
import { withProvisioner } from './first-claim.ts';
import { mayCallOut } from './full-api/entry-points.ts';
import { checkHealth, isHealthPath, isStatusPage } from './health.ts';
import { isAcceptable, isReadable, MEDIA_TYPES } from './negotiation.ts';
import { answerOtherPath } from './other-paths.ts';
import { withOwnDraws } from './own-draws.ts';
import { patch } from './patch-request.ts';
import { get, list } from './read.ts';
import { beginRecord, enter, noteUser } from './record.ts';
import { isResourceRequest, requestInfo } from './request-info.ts';
import { respond } from './respond.ts';
import { listWithRootCaHint } from './root-ca-hint.ts';
import { type Handling, keyOfRequest, noteWrite, optionsProblem, type Result, refuse } from './server.ts';
import { endShortcuts } from './shortcuts/index.ts';
import type { ApiServerState, Progress, Waiting } from './state.ts';
import { handleSubresource } from './subresources.ts';
import { update } from './update.ts';
import { openWatch } from './watch.ts';
import { loadSeldom } from './watch-cache.ts';

const DURATION = /^[-+]?(0|([\d.]+([nuµm]?s|m|h))+)$/;

/** Handles a request from the beginning; `fresh` is what etcd has said of some keys since it came in. */
export function serve(
  state: ApiServerState,
  env: Env,
  from: Address,
  sent: ApiRequest,
  attempt: number,
  fresh: ReadonlyMap<string, KubernetesObject | null>,
  since: number,
  progress?: Progress,
): Effect[] {
  const request = sent.token ? { ...sent, user: part('full-api').userOfAccountToken(state, env, sent.token) } : sent;
  const info = requestInfo(state, request);
  const warnings: string[] = [];
  const timeout = request.query?.timeout;
  if (timeout && !DURATION.test(timeout))
    return [
      respond(
        from,
        request,
        refuse(badRequest(`invalid timeout specified in the request URL - time: invalid duration "${timeout}"`)),
        warnings,
      ),
    ];
  if (!isResourceRequest(info)) {
    const refused = authorizeOtherPath(state, from, request);
    if (refused) return [respond(from, request, refuse(refused), warnings)];
    if (isStatusPage(env.version, info.path))
      return [respond(from, request, part('rare-requests').statusPage(state, env, request), warnings)];
    if (isHealthPath(info.path)) return checkHealth(state, env, from, request);
    return (
      passOn(state, env, from, request) ?? [
        respond(
          from,
          request,
          answerOtherPath(request, info, [...servedKinds(state), ...aggregatedKinds(state)], state.config),
          warnings,
        ),
      ]
    );
  }
  const record = env.periodic ? undefined : beginRecord(request, info, state.policyVersion);
  const needsCache = info.verb === 'watch' || info.verb === 'list';
  if (state.phase !== 'ready' || (state.staleSince !== null && needsCache)) {
    return [respond(from, request, refuse(notReady(state, env)), warnings)];
  }
  const asker = userOf(request.user);
  const user = speakFor(state, from, asker, request, info);
  if (record) noteUser(record, asker, 'groups' in user ? user : asker);
  if (!('groups' in user)) return [respond(from, request, refuse(user), warnings)];
  const refused = authorize(state, user, info, request);
  if (refused !== undefined) {
    if (record) record.bindings = bindingsOf(state.objects, user);
    return [respond(from, request, refuse(refused), warnings)];
  }
  enter(record, request.method === 'GET' ? 'storage' : 'decoding');
  const { resource, verb } = info;
  if (resource.deprecation) warnings.push(resource.deprecation);
  if (info.subresource === '' && !isAcceptable(request.accept)) {
    return [respond(from, request, refuse(notAcceptable(MEDIA_TYPES)), warnings)];
  }
  if (resource.namespaced && info.namespace === '' && verb !== 'list' && verb !== 'watch') {
    // Over all namespaces there are only lists, and no object has a path there.
    return [respond(from, request, refuse(info.name === '' ? methodNotAllowed() : unknownResource()), warnings)];
  }
  if (BODY_VERBS.has(verb) && !isReadable(request) && info.subresource !== 'proxy') {
    return [respond(from, request, refuse(unsupportedMediaType(MEDIA_TYPES.slice(0, 2))), warnings)];
  }
  // Only a collection can be added to, and only one object changed.
  const isMisplaced = verb === '' || (NEEDS_NAME.has(verb) && info.name === '');
  if (isMisplaced || (info.subresource === '' && !resource.verbs.includes(verb))) {
    return [respond(from, request, refuse(methodNotAllowed()), warnings)];
  }
  const own = withOwnDraws(env, request, info);
  const handling: Handling = { state, env: own, from, request, info, user, fresh, attempt, since, warnings, record };
  const deferred = endShortcuts(handling);
  if (deferred) return [...deferred, ...watchDeadline(state)];
  const loading = resource.isSeldom ? loadKind(handling) : undefined;
  if (loading) return loading;
  if (verb === 'watch') {
    const opened = openWatch(state, own, from, request, info);
    return Array.isArray(opened)
      ? [...opened, ...noteDormant(state, from, request)]
      : [respond(from, request, refuse(opened as Status), warnings)];
  }
  const result = withProvisioner(
    handling,
    mayCallOut(handling) ? part('full-api').handle(handling, handle, progress) : handle(handling),
  );
  return carryOut(handling, isPerhapsOld(handling, result) ? { type: 'read', keys: [keyOfRequest(handling)] } : result);
}

/** Reads the caches that a request for a seldom kind needs, and handles it again then; undefined if they are there. */
function loadKind({ state, from, request, since, info }: Handling): Effect[] | undefined {
  const { storage, readsAlso = [] } = info.resource;
  const unread = [storage, ...readsAlso].filter((one) => !state.caches.has(one));
  if (unread.length === 0) return undefined;
  // etcd answers in order: when it has told its revision, the objects are there.
  const waiting = { wait: 'list', from, request, since } as const;
  const question = askEtcd(state, waiting, bodyOf(state, waiting) as object);
  return [...unread.flatMap((one) => loadSeldom(state, one)), ...question, ...watchDeadline(state)];
}

/**
 * A cache that lags, also behind another server's writes, may be older than the object: before a change of it is refused,
 * or found to change nothing, etcd is asked.
 * Source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go, origStateIsCurrent
 */
function isPerhapsOld({ state, info, fresh }: Handling, result: Result): boolean {
  if (state.broken.size === 0 && !state.config.isOneOfMany) return false;
  if (result.type !== 'answer' || !DECIDED.has(result.code)) return false;
  return info.name !== '' && info.verb !== 'get' && fresh.size === 0;
}

const DECIDED: ReadonlySet<number> = new Set([200, 404, 409]);
const NEEDS_NAME: ReadonlySet<string> = new Set(['update', 'patch']);
/** A patch says by its content type what kind of patch it is. */
const BODY_VERBS: ReadonlySet<string> = new Set(['create', 'update', 'delete', 'deletecollection']);

function handle(handling: Handling): Result {
  const problem = handling.request.method === 'GET' ? undefined : optionsProblem(handling);
  if (problem !== undefined) return refuse(problem);
  if (REVIEWS.includes(handling.info.resource)) return part('rare-requests').review(handling);
  if (handling.info.resource.storage === componentStatus.storage)
    return part('rare-requests').componentStatuses(handling);
  if (handling.info.subresource !== '') return handleSubresource(handling);
  switch (handling.info.verb) {
    case 'get':
      return get(handling);
    case 'list':
      return list(handling);
    case 'create':
      return create(handling);
    case 'update':
      return update(handling);
    case 'patch':
      return patch(handling);
    case 'delete':
      return remove(handling);
    case 'deletecollection':
      return removeCollection(handling);
    default:
      return refuse(unknownResource());
  }
}

/** Turns a result into an answer, or into a question to etcd whose reply goes on with the request. */
function carryOut(handling: Handling, result: Result): Effect[] {
  const { state, from, request, attempt, since, warnings, fresh } = handling;
  switch (result.type) {
    case 'answer':
      return [listWithRootCaHint(state, request, withInUse(state, request, respond(from, request, result, warnings)))];
    case 'write': {
      noteWrite(handling, result);
      const write = inStoredVersion(handling.info.resource, result);
      const effects =
        result.expires && !takeLease(state, handling.env)
          ? waitForLease(state, handling)
          : writeToEtcd(state, handling, write, warnings);
      return state.hasDeadline ? effects : [...effects, ...watchDeadline(state)];
    }
    case 'read': {
      const missing = result.keys.filter((key) => !fresh.has(key));
      const waiting: Waiting = { wait: 'read', from, request, attempt, since, keys: missing, known: [...fresh] };
      return [...readFromEtcd(state, waiting), ...watchDeadline(state)];
    }
    case 'held':
      return result.effects;
    case 'kubelet': {
      const { to: kubelet, dial, question } = result;
      const requestId = ask(state, { wait: 'kubelet', from, request, kubelet, dial, since: handling.env.now });
      return [send(kubelet, { ...question, requestId } as never)];
    }
    case 'list': {
      const { revision } = result;
      const past = revision && { prefix: handling.info.resource.storage, revision };
      const waiting = { wait: 'list', from, request, since, ...(past && { past }) } as const;
      return [...askEtcd(state, waiting, bodyOf(state, waiting) as object), ...watchDeadline(state)];
    }
  }
}
