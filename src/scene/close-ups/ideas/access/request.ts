/** The request that the picture follows. */
import { type Identity, userNameOf, type Verb } from '../../../../model/pictures/access.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isScripted, secretsIn } from '../../../kit/staging.ts';

export interface Request {
  readonly verb: Verb;
  readonly resource: 'pods' | 'secrets';
  readonly namespace: string;
}

export interface Sent extends Request {
  readonly at: number;
  readonly command: string;
}

/**
 * In a lesson, a request can also be typed or come from the task's button, so it is read from the last command. Any
 * later command clears it, because that may have changed the permissions.
 */
export function sentInLesson({ state, focus }: Sheet, who: Identity): Sent | undefined {
  if (!isScripted(focus)) return undefined;
  const mark = state.marks.findLast(({ fact }) => fact.say === 'command');
  if (mark?.fact.say !== 'command' || mark.at < (secretsIn(focus).before ?? 0)) return undefined;
  const { command } = mark.fact;
  const words = command.trim().split(/[\s='"]+/);
  const after = (...flags: string[]): string | undefined => words.find((_, i) => flags.includes(words[i - 1] ?? ''));
  const isTheirs = who.kind === 'Group' ? after('--as-group') === who.name : after('--as') === userNameOf(who);
  const lists = /^(?:kubectl|k) get (pods?|po|secrets?)(?: -|$)/.exec(command)?.[1];
  const deletes = /^(?:kubectl|k) delete (pods?|po)[ /]\w/.test(command);
  if (!isTheirs || !(lists || deletes) || words.includes('-A') || words.includes('--all-namespaces')) return undefined;
  return {
    verb: lists ? 'list' : 'delete',
    resource: lists?.startsWith('secret') ? 'secrets' : 'pods',
    namespace: after('-n', '--namespace') ?? 'default',
    at: mark.at,
    command,
  };
}
