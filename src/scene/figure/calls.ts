/** The flows of requests that one app of a figure sends to another. */
import { calledService, mainUsers } from '../../model/traffic/requests.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import type { UsersView } from '../../model/views/users.ts';
import type { Card, FigureContext } from './context.ts';

/** A call is judged by the last seconds in which requests have ended. */
const JUDGED_SECONDS = 2;

export interface Call {
  readonly isFailing: boolean;
  /** None of its recent requests was answered. */
  readonly isDead: boolean;
}

/** Stands for the pod and the way of a call that has failed, which may be no fault of the pod that it was for. */
export const FAILED_CALL = 'failed call';

/** The flows that the part `users` stands for. The others are calls between apps. */
export function usersAmong(flows: readonly UsersView[], parts: readonly string[]): readonly UsersView[] {
  const outer = flows.filter(({ spec }) => !spec.from?.startsWith('Pod/'));
  if (outer.length > 0 || (flows.length > 1 && !parts.includes('users'))) return outer;
  return flows.filter(({ spec }) => spec.from === mainUsers(flows)?.spec.from);
}

/** `to` is a Service, or the app behind it. Undefined if the one does not call the other. */
export function callBetween({ sheet: { state, apps } }: FigureContext, from: Card, to: Card): Call | undefined {
  if (from.app === undefined || from.app === to.app) return undefined;
  // An app's empty card stands for it only if it has no pods in another.
  if ([from, to].some(({ app, objects }) => objects.length === 0 && app?.pods.length)) return undefined;
  const flow = state.users.find((one) => {
    if (!one.isAsking || apps.of(one.spec.from) !== from.app) return false;
    return to.app === undefined ? calledService(one) === to.id : apps.of(calledService(one)) === to.app;
  });
  const recent = flow?.seconds.filter((one) => one.answered + unansweredOf(one) > 0).slice(-JUDGED_SECONDS);
  if (recent === undefined) return undefined;
  const isFailing = recent.some((one) => unansweredOf(one) > 0);
  return { isFailing, isDead: isFailing && recent.every(({ answered }) => answered === 0) };
}
