import type { ReactNode } from 'react';
import english from '../../../languages/en/ideas/suggestions.json';
import { loadPicture } from '../../../scene/ideas/index.ts';
import { GLYPHS } from '../../../scene/ideas/kit/glyphs.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { useSession } from '../../session/context.ts';
import { useIsReady, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { openPicture } from './open.ts';
import styles from './pictures.module.css';
import { SUGGESTED } from './suggested.ts';

const TEXT = catalogue('ideas/suggestions', english);

/** A few things to try. One click sets up a shop and opens the large picture, whose note says what to touch. */
export default function Suggestions(): ReactNode {
  const session = useSession();
  const isReady = useIsReady();
  const address = useView((state) => state.address);
  return (
    <section className={styles.suggestions} aria-label={TEXT.title}>
      <h3>{TEXT.title}</h3>
      {SUGGESTED.map((one) => (
        <button
          key={one.idea}
          type="button"
          disabled={!isReady}
          aria-current={address === `idea/${one.idea}` || undefined}
          onClick={() => void start(session, one)}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d={GLYPHS[one.glyph]} />
          </svg>
          <b>{TEXT.acts[one.idea]}</b> {TEXT.questions[one.idea]}
        </button>
      ))}
    </section>
  );
}

async function start(session: Session, { idea, example: name }: (typeof SUGGESTED)[number]): Promise<void> {
  const [{ examples }, { performInPicture }] = await Promise.all([loadPicture(idea), import('./perform.ts')]);
  if (session.view.getState().choices.preparing !== undefined) return;
  const example = examples.find((one) => one.name === name);
  openPicture(session, `idea/${idea}`);
  if (example !== undefined) await performInPicture(session, { do: 'example', example });
}
