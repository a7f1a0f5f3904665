/** The flows of requests that one app of a figure sends to another. */
import { awaitsSender, calledService, mainUsers } from '../../model/traffic/requests.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import type { UsersView } from '../../model/views/users.ts';
import type { Card, FigureContext } from './context.ts';
import { kindNamed } from './objects.ts';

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

/** A Service's card stands for its app if no other part can show that. */
function undrawnAppOf({ sheet, parts }: FigureContext, { id, objects }: Card): Card['app'] {
  const app = objects[0]?.kind === 'Service' ? sheet.apps.of(id) : undefined;
  if (app === undefined) return undefined;
  const mayShow = (part: string): boolean => {
    const [word = '', name = app.object.metadata.name] = part.split('/');
    return /^(pods?|zones)$/.test(word) || (kindNamed(word) === app.object.kind && name === app.object.metadata.name);
  };
  return parts.some(mayShow) ? undefined : app;
}

/** `to` is a Service, or the app behind it. Undefined if the one does not call the other. */
export function callBetween(context: FigureContext, from: Card, to: Card): Call | undefined {
  const { state, apps } = context.sheet;
  const caller = from.app ?? undrawnAppOf(context, from);
  if (caller === undefined || caller === to.app) return undefined;
  // An app's empty card stands for it only if it has no pods in another.
  if ([from, to].some(({ app, objects }) => objects.length === 0 && app?.pods.length)) return undefined;
  const flow = state.users.find((one) => {
    if (!(one.isAsking || awaitsSender(state, one)) || apps.of(one.spec.fromWorkload ?? one.spec.from) !== caller)
      return false;
    return to.app === undefined ? calledService(one) === to.id : apps.of(calledService(one)) === to.app;
  });
  const recent = flow?.seconds.filter((one) => one.answered + unansweredOf(one) > 0).slice(-JUDGED_SECONDS);
  if (recent === undefined) return undefined;
  const isFailing = recent.some((one) => unansweredOf(one) > 0);
  return { isFailing, isDead: isFailing && recent.every(({ answered }) => answered === 0) };
}
