import { lazy, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { withShortHosts } from '../../../../model/machines/short-host.ts';
import { mainUsers } from '../../../../model/traffic/requests.ts';
import { unservedOf } from '../../../../model/traffic/tallies.ts';
import { isAtEnd } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useMirror } from '../../../session/selectors.ts';
import { SkipButton, Words } from '../../../stage/Diagram.tsx';
import { type Director, isDemo, sentenceOfDemo } from './director.ts';
import { Sentence, TEXT } from './Sentence.tsx';

const AtRest = lazy(() => import('../../../features/health/AtRest.tsx'));

/** What the page says: a demo's sentence, what the chosen component does, or the story of the reader's own action. */
export function Caption({ director }: { readonly director: Director }): ReactNode {
  const { mode, part, isChanging, refusal } = useStore(director.store);
  const isPlayed = isDemo(mode) && !isChanging;
  const ofDemo = useLesson((state) => (isPlayed ? sentenceOfDemo(state) : undefined));
  const isOutageOver = useLesson(isAtEnd) && isPlayed && mode === 'stop';
  const ofPart = part && TEXT.does[part];
  const own = ofDemo ?? ofPart ?? (mode === 'hands-on' ? refusal && TEXT.refused(refusal) : TEXT.choose);
  return (
    <div className="caption">
      <h1 className={own === TEXT.choose ? undefined : 'visually-hidden'}>{TEXT.title}</h1>
      <p role="status" className={own ? undefined : 'visually-hidden'}>
        {own && <Sentence text={withShortHosts(own, director.session.mirror.machineNames())} />}{' '}
        {isOutageOver && <Felt />}
      </p>
      {mode === 'hands-on' && (
        <div className="story" hidden={own !== undefined}>
          <Words AtRest={AtRest} hasEvents={false} ignoresPicture />
          <SkipButton />
        </div>
      )}
    </div>
  );
}

/** What the demo has cost the users, by their own count. */
function Felt(): ReactNode {
  const failed = useMirror('users', ({ users }) => {
    const { total } = mainUsers(users) ?? {};
    return total && unservedOf(total);
  });
  return failed !== undefined && <strong data-hurt={failed > 0}>{TEXT.felt(failed)}</strong>;
}
