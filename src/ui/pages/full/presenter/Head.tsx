/** The top of a stop: its sentence, and below that the task, the command or the right answer. */

import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import type { Said } from '../../../../scene/health/what-is-said.ts';
import { waitText } from '../../../../scene/kit/sentence.ts';
import { withStop } from '../../../../words/writing.ts';
import { Icon } from '../../../kit/icons.tsx';
import { Prose } from '../../../kit/Prose.tsx';
import { Goal } from '../../../lessons/player/Goal.tsx';
import { isAsking } from '../../../lessons/player/standing.ts';
import { wordsOfStep } from '../../../lessons/player/step-words.ts';
import type { LessonState } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useStepSaid } from '../../../lessons/player/use-step-said.ts';
import { letterOf } from '../../../lessons/teach/Poll.tsx';
import { POLL } from '../../../lessons/teach/text.ts';
import { useSession } from '../../../session/context.ts';
import { CustomersBeside } from './Customers.tsx';
import { Fitted } from './Fitted.tsx';
import { endWait } from './moves.ts';
import { changeIn, isBrief, withoutEcho } from './output.ts';
import { Rows } from './Pages.tsx';
import { awaitedOf, Sentence } from './Sentence.tsx';
import { isTimed, Stopwatch } from './Stopwatch.tsx';
import type { ShownStop } from './shown-stop.ts';
import styles from './stop.module.css';

/** In an author's sentence, a name such as "shop" may be an everyday word. */
const NO_OBJECTS: readonly string[] = [];

export function Head({ current }: { readonly current: ShownStop }) {
  const { stop, page, rows } = current;
  const state = useLesson((all) => all);
  const said = useStepSaid();
  const [lead, rest] = wordsOf(said, current, state);
  const session = useSession();
  const isWaiting = said.voice === 'wait' && page !== 'output';
  useEffect(() => (isWaiting ? () => endWait(session) : undefined), [session, isWaiting]);
  const task = isAsking(state) ? undefined : stop?.tasks?.[openTaskOf(state)];
  const answers = state.phase === 'reached' && current.place === 0 ? (stop?.question?.answers ?? []) : [];
  const right = answers.findIndex((answer) => answer.right);
  // While a stop plays, only its beginning has been printed.
  const isWhole = isBrief(rows) && state.phase !== 'playing';
  // The command was seen while the stop played. Beside the answer it stays only if it is the evidence.
  const isEvidence = isWhole && rows.some(({ isMarked }) => isMarked);
  // Step by step, the command belongs to the first step only.
  const isBehind = useStore(useSession().story, ({ told }) => stop?.stepwise === true && (told?.beat ?? 0) > 0);
  const hasRoom = isEvidence || (right < 0 && !isBehind);
  const commands =
    page !== 'picture' || !hasRoom
      ? []
      : isWhole
        ? rows.filter(({ kind }) => kind !== 'later')
        : changeIn(rows).slice(0, state.phase === 'playing' && rows[0]?.kind === 'later' ? 1 : undefined);
  const hasName =
    stop !== undefined &&
    lead === stop.intro &&
    lead !== withStop(stop.name) &&
    !(task || stop.goal) &&
    commands.length === 0;
  const objects = (state.phase === 'playing' && state.beat?.objects) || NO_OBJECTS;
  return (
    <header className={styles.head}>
      {stop && page === 'picture' && <Stopwatch />}
      <Fitted className={styles.words} most={1.9} content={JSON.stringify([lead, rest, task, right, commands])}>
        {hasName && <h2 className={styles.name}>{stop.name}</h2>}
        <div className={styles.sentence} aria-live="polite">
          {right >= 0 && (
            <b className={styles.right}>
              <Icon name="check" />
              <span className="visually-hidden">{POLL.right}: </span>
              {letterOf(right)}: <Prose text={answers[right]?.text ?? ''} />
            </b>
          )}
          <Sentence lead={lead} rest={rest} objects={objects} awaited={'beat' in said ? awaitedOf(said) : undefined} />
        </div>
        {task && (
          <p className={styles.task}>
            <Prose text={task.text} />
          </p>
        )}
        {stop?.goal && <Goal goal={stop.goal} />}
        {commands.length > 0 && <Rows rows={withoutEcho(commands)} />}
      </Fitted>
      {page === 'picture' && <CustomersBeside />}
    </header>
  );
}

/** The head of a stop whose cluster is not ready yet, so that the speaker can begin. */
export function ComingHead({ stop: { name, intro, bullets } }: { readonly stop: Stop }) {
  // The values of its `$names` are not known yet.
  const sentence = bullets || intro?.includes('$') ? undefined : intro;
  return (
    <header className={styles.head}>
      <Fitted className={styles.words} most={1.9} content={name}>
        {sentence && <h2 className={styles.name}>{name}</h2>}
        <div className={styles.sentence}>
          <Sentence lead={sentence ?? name} objects={NO_OBJECTS} />
        </div>
      </Fitted>
    </header>
  );
}

type Words = readonly [lead: string | undefined, rest?: string];

function wordsOf(said: Said, { stop, rows, page }: ShownStop, { phase, visits, index }: LessonState): Words {
  if (!('beat' in said)) {
    if (stop === undefined) return [''];
    const isBegun = stop.tasks !== undefined && phase === 'before' && rows.length > 0;
    const sentence = { before: stop.intro, playing: stop.question?.ask, reached: stop.say }[phase];
    // Once the tasks are under way, their commands need the room.
    return [isBegun ? '' : (sentence ?? stop.intro ?? stop.name)];
  }
  if (page === 'output') return [''];
  if (said.voice === 'wait') return [waitText(said.beat)];
  // The stopwatch counts from the stop's beginning, and a second time beside it would seem to disagree.
  const hasStopwatch = stop !== undefined && isTimed(visits[index]?.stopRun);
  return wordsOfStep(said.beat, { isPlain: stop?.choices?.cards === 'own', saysWait: !hasStopwatch });
}
