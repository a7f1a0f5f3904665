/** The pages of a stop that take the picture's place. */
import { createElement } from 'react';
import { useStore } from 'zustand';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import { BulletList, Prose } from '../../../kit/Prose.tsx';
import { textOfRow } from '../../../lessons/player/printed-rows.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { Poll } from '../../../lessons/teach/Poll.tsx';
import { roomStore } from '../../../lessons/teach/room.ts';
import { questionNow } from '../../../lessons/teach/scene.ts';
import { POLL } from '../../../lessons/teach/text.ts';
import { wallStore } from '../../../lessons/teach/wall.ts';
import { useSession } from '../../../session/context.ts';
import { Fitted } from './Fitted.tsx';
import type { Row } from './output.ts';
import type { ShownStop } from './shown-stop.ts';
import styles from './stop.module.css';
import { TEXT } from './text.ts';

export function Rows({ rows }: { readonly rows: readonly Row[] }) {
  const textOf = ({ kind, text }: Row): string =>
    kind === 'more' ? TEXT.more(Number(text)) : textOfRow({ kind, text });
  return createElement(
    'section',
    { className: styles.rows, 'aria-label': LESSON.printed },
    ...rows.map((row) =>
      createElement(
        row.isMarked ? 'mark' : 'samp',
        { 'data-kind': row.kind, 'data-table': / {2}/.test(row.text) },
        textOf(row),
      ),
    ),
  );
}

/** The output of commands, or a stop's example. */
export function Listing({ current: { page, rows, example } }: { readonly current: ShownStop }) {
  const shown = page === 'example' ? example : rows;
  return (
    <Fitted className={styles.listing} most={1.6} content={JSON.stringify(shown)}>
      <Rows rows={shown} />
    </Fitted>
  );
}

export function Bullets({ stop }: { readonly stop: Stop }) {
  return (
    <Fitted className={styles.bullets} most={1.9} content={stop}>
      <h2>{stop.name}</h2>
      {stop.intro && (
        <p>
          <Prose text={stop.intro} />
        </p>
      )}
      <BulletList lines={stop.bullets} />
    </Fitted>
  );
}

/** The question waits here until the teacher goes on. Hands are seen by all anyway; votes are not shown before that. */
export function ShowOfHands() {
  const session = useSession();
  const stop = useLesson(stopOf);
  const { hands, votes } = useStore(wallStore(session));
  const students = useStore(roomStore(session), (state) => state.students);
  const question = questionNow(session);
  if (question === undefined) return null;
  const { id, answers, right } = question;
  const raise = (answer: number, isTen: boolean): void =>
    wallStore(session).setState({
      hands: { ...hands, [id]: answers.map((_, i) => (hands[id]?.[i] ?? 0) + (i !== answer ? 0 : isTen ? 10 : 1)) },
    });
  const voted = votes[id]?.reduce((sum, count) => sum + count, 0) ?? 0;
  const why = right === undefined ? undefined : (stop?.say ?? stop?.question?.answers[right]?.reply);
  return (
    <Fitted className={styles.question} most={1.7} content={`${id} ${right}`}>
      <Poll
        question={{ counts: hands[id], ...question }}
        hint={students > 0 ? POLL.answered(voted, Math.max(voted, students)) : POLL.hands}
        onChoose={raise}
      />
      {why && (
        <p className={styles.why}>
          <Prose text={why} />
        </p>
      )}
    </Fitted>
  );
}
