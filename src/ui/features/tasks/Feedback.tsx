import { say } from '../../../words/index.ts';
import { useSession } from '../../session/context.ts';
import { isPast } from '../../session/playback.ts';
import { usePlayback } from '../../session/selectors.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import { appsOf } from '../health/apps/apps.ts';
import { Said } from '../lesson/Said.tsx';
import { stopOf } from '../lesson/store.ts';
import { marksOf } from '../lesson/task-steps.ts';
import { useLesson } from '../lesson/use-lesson.ts';
import { TEXT } from './text.ts';

/**
 * One sentence about the present state of a stop with tasks: its conclusion, the hint for what is wrong now, or else
 * what the cluster itself says about an app that is not well.
 */
export function Feedback({ className }: { readonly className?: string }) {
  const { mirror } = useSession();
  const stop = useLesson(stopOf);
  const marks = useLesson(marksOf);
  const isDone = useLesson(({ phase }) => phase === 'reached');
  const isEarlier = usePlayback(isPast);
  const health = useSlowMirror('revision', () => {
    // What became of a request that the reader has typed stands in the terminal, and may be from an earlier step.
    const line = appsOf(mirror).lines.find(({ of }) => !of.startsWith('users Pod/'));
    return line && `${say(line.brief)}. ${say(line.why)}`;
  });
  const present = marks.findIndex((mark) => !mark.isDone);
  const { hint: place = -1, mistake } = marks[present] ?? {};
  const hint = stop?.tasks?.[present]?.hints?.[place]?.text ?? (mistake && TEXT.mistakes[mistake]);
  const idle = stop?.edit === undefined ? TEXT.idle : TEXT.idleWithFile;
  const [tone, text] = isDone ? ['done', stop?.say] : hint ? ['hint', hint] : ['plain', health ?? idle];
  return (
    <div className={className} data-tone={tone}>
      <Said text={text} />
      {isEarlier && <small>{TEXT.past}</small>}
    </div>
  );
}
