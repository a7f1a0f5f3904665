import { shownAt } from '../../../../lessons/format/lesson.ts';
import { beatText, say } from '../../../../words/index.ts';
import { paragraphOf } from '../../../../words/writing.ts';
import { lessonStore, sentenceOf, stopOf } from '../../../lessons/player/store.ts';
import type { Session } from '../../../session/session.ts';
import type { Still } from '../picture.ts';
import type { EmbedEvent } from '../protocol.ts';
import { pictureOf } from './picture-of.ts';
import { showingStore } from './show.ts';

/** What the stage shows just now. */
export function pictureNow(session: Session, title: string): Still {
  const { lesson, index } = lessonStore(session).getState();
  const only = lesson && shownAt(lesson, index);
  return { ...wholePicture(session, title), ...(only && { only }) };
}

function wholePicture(session: Session, title: string): Still {
  const { beat } = session.story.getState();
  const own = sentenceOf(lessonStore(session).getState())?.replaceAll('`', '');
  const caption = session.playback.getState().speed === 'story' ? undefined : session.mirror.captions.at(-1);
  if (own !== undefined || beat === undefined)
    return pictureOf(
      session.mirror,
      { title, lead: own ?? (caption === undefined ? title : say(caption.fact)), rest: '' },
      [],
    );
  return pictureOf(session.mirror, { ...beatText(beat.fact), title }, beat.parts);
}

/** Tells the page around how the story goes. */
export function tellEvents(session: Session, title: string, tell: (event: EmbedEvent) => void): void {
  session.story.subscribe(({ beat, told, story: present }, before) => {
    if (beat === undefined || told === undefined || beat === before.beat) return;
    const { lead, rest } = beatText(beat.fact);
    const count = present?.isWhole ? present.beats.length : undefined;
    const sentence = paragraphOf([lead, rest]);
    tell({
      event: 'beat',
      place: told.beat + 1,
      count,
      sentence,
      seconds: beat.to / 1000,
      picture: pictureNow(session, title),
    });
  });
  lessonStore(session).subscribe((now, before) => {
    const { index, phase, answers, problems } = now;
    const { name = '', question, goal, tasks = [] } = stopOf(now) ?? {};
    const choice = answers[index];
    if (answers !== before.answers && choice !== undefined) {
      const answer = question?.answers[choice];
      tell({ event: 'answered', stop: name, answer: answer?.text ?? null, right: answer?.right === true });
    }
    const isReached = phase === 'reached' && (before.phase !== phase || before.index !== index);
    // While the lesson is busy, it plays the solutions of what the reader skips.
    if (!now.isBusy && !before.isBusy && before.index === index) {
      const [marks, earlier] = [now, before].map(({ visits }) => visits[index]?.marks);
      for (const [i, { text }] of tasks.entries())
        if (marks?.[i]?.isDone && !earlier?.[i]?.isDone)
          tell({ event: 'task', stop: name, place: i + 1, count: tasks.length, text });
      if (goal !== undefined && isReached) tell({ event: 'goal', stop: name, text: goal.text, moves: now.moves ?? 0 });
    }
    if (isReached && (showingStore(session).getState().seeking?.index ?? index) === index)
      tell({ event: 'stop', place: index + 1, name, picture: pictureNow(session, title) });
    if (problems !== before.problems) for (const message of problems) tell({ event: 'error', message });
  });
  showingStore(session).subscribe(({ isOver }, before) => {
    // After the last stop or beat has been told of.
    if (isOver && !before.isOver) queueMicrotask(() => tell({ event: 'end' }));
  });
}
