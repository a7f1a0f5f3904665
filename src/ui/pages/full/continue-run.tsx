import type { ReactNode } from 'react';
import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import { keepForReload } from '../../features/runs/reload.ts';
import { loadRunOfAddress } from '../../features/runs/runs.ts';
import { keepForOffline } from '../../kit/offline/keep-used.ts';
import { hasLesson } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import { stepOutOnBack } from '../../session/step-out.ts';
import { tellSince } from '../../session/story.ts';
import { App } from './App.tsx';

/** The full page for the run of the first visit, with the map on which that ends. What was seen there is not told again. */
export function continueRun(session: Session): ReactNode {
  const map = FIRST_VIEW;
  tellSince(session, session.mirror.now);
  session.source.speed('story');
  session.view.setState({ address: map, outer: map, map, choices: {}, isFirstView: false });
  session.source.play();
  void keepForReload(session, 'tour');
  keepForOffline();
  stepOutOnBack(session, () => !hasLesson(session));
  addEventListener('hashchange', () => void loadRunOfAddress(session));
  return <App addressProblems={[]} />;
}
