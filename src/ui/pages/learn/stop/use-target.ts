import { useEffect, useState } from 'react';
import { mapAt } from '../../../../lessons/format/lesson-map.ts';
import type { Target } from '../../../../model/pictures/target.ts';
import { isLessonMap } from '../../../../model/view-addresses.ts';
import { withTarget } from '../../../../scene/map/target.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { type LessonState, lessonStore } from '../../../lessons/player/store.ts';
import { openTaskOf, taskQuestionOf } from '../../../lessons/player/task-stops.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { call } from '../../../session/calls.ts';
import { useSession } from '../../../session/context.ts';

/** Names the present visit of a stop, if its tasks have targets. Work that is marked keeps its secrets. */
function visitOf({ lesson, index, visits, isBusy, isHomework }: LessonState): string | undefined {
  const hasTargets = lesson?.stops[index]?.tasks && mapAt(lesson, index) && !isHomework;
  return hasTargets && !isBusy && visits[index] ? `${index} ${visits[index].at}` : undefined;
}

/** Has the map draw the target of the open task. While a question is open, that would give its answer. */
export function useTarget(): void {
  const session = useSession();
  const visit = useLesson(visitOf);
  const open = useLesson((state) => (isAsking(state) ? -1 : openTaskOf(state)));
  const [known, setKnown] = useState<{ readonly visit: string; readonly targets: readonly Target[] }>();
  useEffect(() => {
    if (visit === undefined) return;
    call(session, 'lessons', 'targets', taskQuestionOf(lessonStore(session).getState())).then(
      (targets) => setKnown({ visit, targets }),
      // The marking of the same tasks reports what has gone wrong.
      () => setKnown(undefined),
    );
  }, [session, visit]);
  const target = known?.visit === visit ? known?.targets[open] : undefined;
  useEffect(() => {
    if (target === undefined) return;
    session.view.setState({ adapt: (view, address) => (isLessonMap(address) ? withTarget(view, target) : view) });
    return () => session.view.setState({ adapt: undefined });
  }, [session, target]);
}
