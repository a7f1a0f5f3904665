/** Source: staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/mode.go */

import type { Status } from '../../../../model/api/generated/types.ts';
import type { ApiRequest } from '../../../api/client/messages.ts';
import { part } from '../../../kernel/parts.ts';
import { type Address, componentOf, hostOf } from '../../../kernel/types.ts';
import { impersonated, type User, userOf } from '../authentication.ts';
import type { Attributes } from '../request-info.ts';
import type { ApiServerState } from '../state.ts';
import { type Action, authorizeAction, isAllowed, refusal } from './index.ts';

interface Mode {
  readonly name: string;
  /** What the asker needs the verb `impersonate:NAME` for. */
  readonly identities: readonly Omit<Attributes, 'verb'>[];
}

/** The impersonated user if a mode allows this action, or else the first refusal. Undefined if no mode applies. */
export function impersonateFor(
  state: ApiServerState,
  from: Address,
  asker: User,
  request: ApiRequest,
  action: Action,
): User | Status | undefined {
  const { user = '', groups = [] } = request.impersonate ?? {};
  const refusals = modesFor(user, groups, associatedNode(state, from, request)).map(
    (mode) =>
      authorizeAction(state, asker, { ...action, verb: `impersonate-on:${mode.name}:${action.verb}` }, request) ??
      identityRefusal(state, asker, mode),
  );
  return refusals.includes(undefined) ? impersonated(user, groups) : refusals[0];
}

/** The node that a service account's token names. A request from a container is taken to use its own pod's token. */
function associatedNode(state: ApiServerState, from: Address, { token, user }: ApiRequest): string | undefined {
  if (token) return part('full-api').nodeOfToken(state, token);
  return componentOf(from) === 'containerd' && user.startsWith('system:serviceaccount:') ? hostOf(from) : undefined;
}

const identity = (plural: string, name: string, namespace = ''): Omit<Attributes, 'verb'> => ({
  resource: { group: 'authentication.k8s.io', plural },
  subresource: '',
  namespace,
  name,
});

function modesFor(user: string, groups: readonly string[], ownNode: string | undefined): Mode[] {
  const [, namespace, account] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  const { node } = userOf(user);
  if ((account || node) && groups.length > 0) return [];
  if (account) return [{ name: 'serviceaccount', identities: [identity('serviceaccounts', account, namespace)] }];
  if (!node)
    return [
      { name: 'user-info', identities: [identity('users', user), ...groups.map((one) => identity('groups', one))] },
    ];
  const arbitrary = { name: 'arbitrary-node', identities: [identity('nodes', node)] };
  return node === ownNode
    ? [{ name: 'associated-node', identities: [identity('nodes', '*')] }, arbitrary]
    : [arbitrary];
}

function identityRefusal(state: ApiServerState, asker: User, { name, identities }: Mode): Status | undefined {
  for (const one of identities) {
    const asked = { ...one, verb: `impersonate:${name}` };
    const status = refusal(asker, asked);
    if (one.resource.plural === 'groups' && one.name === 'system:masters')
      return { ...status, message: `${status.message}: impersonating the system:masters group is not allowed` };
    if (!isAllowed(state, asker, asked, undefined)) return status;
  }
  return undefined;
}
