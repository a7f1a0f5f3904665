import { appsOf } from '../../../../health/apps/apps.ts';
import { say } from '../../../../words/index.ts';
import { useSession } from '../../../session/context.ts';
import { useSlowMirror } from '../../../session/use-slow.ts';

/** What free play would say about the app that is least well. */
export function useTrouble(): string | undefined {
  const { mirror } = useSession();
  return useSlowMirror('revision', () => {
    // What became of a request that the reader has typed stands in the terminal, and may be from an earlier step.
    // A refusal has had its own feedback, perhaps in an earlier step.
    const trouble = appsOf(mirror).lines.find(({ of }) => of !== 'refused' && !of.startsWith('users Pod/'));
    return trouble && `${say(trouble.brief)}. ${say(trouble.why)}`;
  });
}
