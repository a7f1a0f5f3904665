/** What is said of the users of an app, and what their button does. */

import { callId } from '../../../model/apps/calls.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { ANY_NODE } from '../../../model/views/users.ts';
import { listed } from '../../../words/lists.ts';
import type { Action } from '../scene.ts';
import { TEXT } from '../text.ts';
import type { Context } from './context.ts';

/** The users' one button sends them to the Service that is open, or follows one of their requests. */
export function controlOf(
  { users, service }: Context,
  offered: string | undefined,
  isBad: boolean,
): { caption: string; action?: Action } {
  if (users === undefined || (users.total.sent === 0 && !users.isAsking))
    return {
      caption: TEXT.users.send,
      action: offered === undefined ? undefined : { do: 'send-requests', service: offered },
    };
  if (users.total.sent === 0) return { caption: TEXT.users.send };
  if (service !== undefined && users.service !== undefined && service !== users.service && !isSystemKey(service))
    return { caption: TEXT.users.sendTo(splitKey(service).name), action: { do: 'send-requests', service } };
  return { caption: TEXT.users.followOne, action: { do: 'follow', users: users.name, isBad } };
}

export function saysOf(users: UsersView | undefined, offered: string | undefined): string {
  if (users === undefined && offered?.startsWith('Ingress/')) return TEXT.users.notYetRoute(splitKey(offered).name);
  if (users === undefined && offered?.startsWith('Gateway/')) return TEXT.users.notYetGateway(splitKey(offered).name);
  if (users === undefined) return offered === undefined ? TEXT.users.nobody : TEXT.users.notYet(splitKey(offered).name);
  const { service, spec, total, isAsking } = users;
  const whom =
    service === undefined
      ? spec.to.replace('http://', '')
      : TEXT.named('Service', splitKey(service).name, splitKey(service).namespace);
  if (!isAsking) return TEXT.users.called(whom);
  const from = spec.from === ANY_NODE ? users.entry : spec.from?.split('/').at(-1);
  return total.sent === 0 ? TEXT.users.wait(whom) : TEXT.users.call(whom, from ?? 'outside');
}

export const optionalOf = ({ optionalCalls = [] }: UsersView): string[] => [
  ...new Set(optionalCalls.map(({ to }) => splitKey(to).name)),
];

export interface Assumption {
  /** It continues "100 % served". */
  readonly words: string;
  /** The same without a name, for little room. */
  readonly short: string;
  readonly explanation: string;
  /** It makes requests depend on those calls. */
  readonly action: Action;
}

/** With the word before it, so long a name fits on a line beside the users. */
const MOST_LETTERS = 15;

const shortened = (name: string): string => (name.length > MOST_LETTERS ? `${name.slice(0, MOST_LETTERS - 1)}…` : name);

/** What a share of 100 % takes for granted. */
export function assumptionOf(users: UsersView | undefined): Assumption | undefined {
  if (!users?.isAsking || users.served?.percent !== 100 || users.optionalCalls === undefined) return undefined;
  const names = optionalOf(users);
  return {
    words: TEXT.users.ifOptional(names.length, shortened(names[0] ?? '')),
    short: TEXT.users.ifCallsOptional(names.length),
    explanation: TEXT.users.assumesOptional(names.length, listed(names)),
    action: { do: 'switch-calls', ids: users.optionalCalls.map(({ from, to }) => callId(from, to)), isOn: true },
  };
}
