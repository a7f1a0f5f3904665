import { useState } from 'react';
import { useStore } from 'zustand';
import { beatText } from '../../../words/first-words.ts';
import { minuteText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { goToTold, type ToldBeat } from '../../session/story.ts';
import styles from './Guide.module.css';
import { TEXT } from './text.ts';

/** More are shown when asked for. */
const SHOWN = 9;

/** What was told, each with its time; a click leads back to that moment. */
export function Told({ beats }: { readonly beats: readonly ToldBeat[] }) {
  const session = useSession();
  const told = useStore(session.story, (state) => state.told);
  const [showsAll, setShowsAll] = useState(false);
  if (beats.length === 0) return null;
  const shown = showsAll ? beats : beats.slice(-SHOWN);
  return (
    <>
      {shown.length < beats.length && (
        <button type="button" className={styles.skip} onClick={() => setShowsAll(true)}>
          {TEXT.earlier(beats.length - shown.length)}
        </button>
      )}
      <ol className={styles.told} aria-label={TEXT.told}>
        {shown.map((line) => (
          <li key={`${line.story} ${line.beat}`} aria-current={line.story === told?.story && line.beat === told.beat}>
            <button type="button" title={TEXT.backTo} onClick={() => goToTold(session, line)}>
              <time>{minuteText(line.at)}</time>
              <span>{beatText(line.fact).title}</span>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
