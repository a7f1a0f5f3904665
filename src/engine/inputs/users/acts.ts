import { ANY_NODE, type UsersSpec } from '../../../model/views/users.ts';
import type { Fact } from '../../../words/facts.ts';
import type { BaseBody } from '../../kernel/types.ts';

/** What the log keeps of users who begin or stop asking. */
export type UsersAct = UsersBegun | UsersStopped;

export interface UsersBegun extends BaseBody {
  readonly type: 'usersAsk';
  readonly users: UsersSpec;
}

export interface UsersStopped extends BaseBody {
  readonly type: 'usersStop';
  /** Without it, all. */
  readonly name?: string;
}

/** What it means. */
export function factOfUsers(act: UsersAct): Fact {
  if (act.type === 'usersStop') return { say: 'users-rest', ...(act.name !== undefined && { users: act.name }) };
  const { name, to, from, perSecond = 1 } = act.users;
  return { say: 'users-ask', to, perSecond, ...(name && { users: name }), ...(from && from !== ANY_NODE && { from }) };
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    usersActs: UsersBegun | UsersStopped;
  }
}
