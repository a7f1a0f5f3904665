import { useState } from 'react';
import { useStore } from 'zustand';
import { faultWords } from '../../../words/index.ts';
import { listed } from '../../../words/lists.ts';
import { Button } from '../../kit/Button.tsx';
import { TEXT } from '../../kit/fault-text.ts';
import { useSession } from '../../session/context.ts';
import { faultOf } from '../../session/fault-form.ts';
import { spokenSide } from '../../session/fault-sides.ts';
import { drawingStore, endDrawing } from '../../session/partition-drawing.ts';
import styles from './DrawingBar.module.css';
import { useFaultKinds } from './kinds.ts';

/** The two sides that are chosen on the diagram, by name, and what cuts between them. */
export default function DrawingBar() {
  const session = useSession();
  const form = useStore(drawingStore(session), (state) => state.form);
  const kinds = useFaultKinds();
  const side = useStore(drawingStore(session), (state) => state.side);
  const said = useStore(drawingStore(session), (state) => state.said);
  const [refusal, setRefusal] = useState({ of: form, text: '' });
  // What is chosen otherwise since then has not been refused.
  const problem = refusal.of === form ? refusal.text : '';
  if (form === undefined) return null;
  const cut = async (): Promise<void> => {
    if (kinds === undefined) return;
    const { error } = await session.source.input({ act: 'inject', fault: faultOf(form, kinds) });
    if (error === undefined) endDrawing(session);
    else setRefusal({ of: form, text: error.message });
  };
  return (
    <section className={styles.bar} aria-label={TEXT.drawing}>
      <p role="status" className={styles.hint}>
        {said === '' ? TEXT.drawingHint : said}
      </p>
      {problem !== '' && (
        <p role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
      <div className={styles.row}>
        {(['a', 'b'] as const).map((one) => (
          <button
            key={one}
            type="button"
            aria-pressed={side === one}
            className={one === 'b' ? `${styles.side} ${styles.sideB}` : styles.side}
            onClick={() => drawingStore(session).setState({ side: one })}
          >
            <b>{one === 'a' ? TEXT.sideA : TEXT.sideB}</b>
            <span className={styles.names}>{listed(spokenSide(form[one])) || TEXT.emptySide[one]}</span>
          </button>
        ))}
        <span className={styles.end}>
          <Button small onClick={() => endDrawing(session)}>
            {TEXT.cancel}
          </Button>
          <Button
            small
            look="danger"
            icon="bolt"
            disabled={form.a.length === 0 || kinds === undefined}
            onClick={() => void cut()}
          >
            {faultWords(form.kind).title}
          </Button>
        </span>
      </div>
    </section>
  );
}
