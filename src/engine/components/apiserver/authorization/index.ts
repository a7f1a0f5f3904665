import type { Status } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import type { ApiRequest } from '../../../api/client/messages.ts';
import { forbidden } from '../../../api/status.ts';
import { UNKNOWN_USER } from '../../../api/tokens.ts';
import { part } from '../../../kernel/parts.ts';
import type { Address } from '../../../kernel/types.ts';
import { impersonated, type User, userOf } from '../authentication.ts';
import { isStatusPage } from '../health.ts';
import { type Attributes, verbOf } from '../request-info.ts';
import type { ApiServerState } from '../state.ts';
import { isAllowedForNode } from './node.ts';
import { isAllowedByRoles, rulesFor } from './rbac.ts';
import { MONITORING } from './unstored-roles.ts';

/** Returns the refusal if no authorizer allows the request. */
export function authorize(
  state: ApiServerState,
  user: User,
  info: Attributes,
  request: ApiRequest,
): Status | undefined {
  if (user.id === UNKNOWN_USER) return UNAUTHORIZED;
  const selector = request.query?.fieldSelector;
  const asked = selector === undefined ? info : withSelectedName(info, selector);
  return isAllowed(state, user, asked, selector) ? undefined : refusal(user, asked);
}

const MASTERS = 'system:masters';

/** Asks the authorizers in turn: masters, Node, RBAC. */
export function isAllowed(
  state: ApiServerState,
  user: User,
  asked: Attributes,
  fieldSelector: string | undefined,
): boolean {
  if (user.groups.includes(MASTERS)) return true;
  const { node } = user;
  if (node !== undefined && isAllowedForNode(state.objects, node, asked, fieldSelector)) return true;
  return isAllowedByRoles(state.objects, state.policyVersion, user, asked);
}

/** `/apis/GROUP/VERSION/namespaces/NAMESPACE/PLURAL/NAME/SUBRESOURCE`, of a kind that need not exist. */
const RESOURCE_PATH = /^\/(?:api|apis\/([^/]+))\/[^/]+\/(?:namespaces\/([^/]+)\/)?([^/]+)\/?([^/]*)\/?([^/]*)/;

/** The same for a path at which no resource is served. A refusal does not reveal whether the path exists. */
export function authorizeOtherPath(state: ApiServerState, from: Address, request: ApiRequest): Status | undefined {
  const { path, method } = request;
  const asker = userOf(request.user);
  if (asker.id === UNKNOWN_USER) return UNAUTHORIZED;
  const [, group = '', namespace = '', plural, name = '', subresource = ''] = RESOURCE_PATH.exec(path) ?? [];
  const action: Action =
    plural === undefined
      ? { verb: method.toLowerCase(), path }
      : { verb: verbOf(request, name), resource: { group, plural }, namespace, name, subresource };
  const user = speakFor(state, from, asker, request, action);
  return 'groups' in user ? authorizeAction(state, user, action, request) : user;
}

/** What a request does, to a resource or to another path. */
export type Action = Attributes | { readonly verb: string; readonly path: string };

export function authorizeAction(
  state: ApiServerState,
  user: User,
  action: Action,
  request: ApiRequest,
): Status | undefined {
  if ('resource' in action) return authorize(state, user, action, request);
  const { verb, path } = action;
  if (isPathAllowed(state, user, verb, path)) return undefined;
  const message = `forbidden: User ${JSON.stringify(user.name)} cannot ${verb} path ${JSON.stringify(path)}`;
  return { ...UNAUTHORIZED, message, reason: 'Forbidden', details: {}, code: 403 };
}

/** Whether the user may request a non-resource URL. */
export function isPathAllowed(state: ApiServerState, user: User, verb: string, path: string): boolean {
  if (user.groups.includes(MASTERS)) return true;
  const rules = rulesFor(state.objects, state.policyVersion, user, '');
  if (
    verb === 'get' &&
    isStatusPage(state.config.version, path) &&
    rules.some((rule) => MONITORING.rules.includes(rule))
  )
    return true;
  return rules.some(
    ({ verbs, nonResourceURLs = [] }) =>
      (verbs.includes('*') || verbs.includes(verb)) &&
      nonResourceURLs?.some((url) => (url.endsWith('*') ? path.startsWith(url.slice(0, -1)) : path === url)),
  );
}

/** The user as whom a request is handled, or a refusal. Source: staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation */
export function speakFor(
  state: ApiServerState,
  from: Address,
  asker: User,
  request: ApiRequest,
  action: Action,
): User | Status {
  if (request.impersonate === undefined) return asker;
  const { user: name, groups } = request.impersonate;
  const [, namespace = '', account] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(name) ?? [];
  const isAccount = account !== undefined;
  const who = { resource: isAccount ? ACCOUNTS : USERS, namespace, name: account ?? name };
  const all = [who, ...(groups ?? []).map((group) => ({ resource: GROUPS, namespace: '', name: group }))];
  for (const one of all) {
    const asked = { verb: 'impersonate', subresource: '', ...one };
    if (isAllowed(state, asker, asked, undefined)) continue;
    const constrained =
      hasFeature(state.config.version, 'ConstrainedImpersonation') &&
      part('rare-requests').impersonateFor(state, from, asker, request, action);
    return constrained || refusal(asker, asked);
  }
  return impersonated(name, groups);
}

const USERS = { group: '', plural: 'users' };
const GROUPS = { group: '', plural: 'groups' };
const ACCOUNTS = { group: '', plural: 'serviceaccounts' };

const NAME = /(?:^|,)metadata\.name==?([^,]+)/;

/** A list or watch of one object by its name counts as a request for that object. */
function withSelectedName(info: Attributes, selector: string): Attributes {
  const name = info.name === '' ? NAME.exec(selector)?.[1] : undefined;
  return name === undefined ? info : { ...info, name };
}

/** Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go */
export function refusal(user: User, { verb, resource, subresource, namespace, name }: Attributes): Status {
  const asked = JSON.stringify(subresource === '' ? resource.plural : `${resource.plural}/${subresource}`);
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`;
  const sentence = `User ${JSON.stringify(user.name)} cannot ${verb} resource ${asked} in API group "${resource.group}" ${scope}`;
  return forbidden(resource, name, sentence);
}

export const UNAUTHORIZED: Status = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  message: 'Unauthorized',
  reason: 'Unauthorized',
  code: 401,
};
