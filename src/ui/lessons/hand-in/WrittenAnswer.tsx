import { useStore } from 'zustand';
import { MOST_WRITTEN } from '../../../lessons/format/homework.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import form from '../../kit/Form.module.css';
import { useSession } from '../../session/context.ts';
import { useLesson } from '../player/use-lesson.ts';
import styles from './hand-in.module.css';
import { workStore } from './work.ts';

/** Where a student answers the present stop in their own words. */
export function WrittenAnswer() {
  const store = workStore(useSession());
  const written = useStore(store, (work) => work.written);
  const index = useLesson((state) => state.index);
  return (
    <label className={styles.written}>
      {HOMEWORK.feedback.yours}
      <textarea
        className={form.input}
        rows={7}
        maxLength={MOST_WRITTEN}
        data-focus=""
        value={written?.[index] ?? ''}
        onChange={({ target }) => store.setState({ written: { ...written, [index]: target.value } })}
      />
    </label>
  );
}
