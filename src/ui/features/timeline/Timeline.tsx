import { lazy, type ReactNode } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Icon } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { useComparison, useIsReady, useMirror, usePreferences } from '../../session/selectors.ts';
import { runAction } from '../actions/actions.ts';
import styles from './Timeline.module.css';
import { TEXT } from './text.ts';

const Scrubber = lazy(() => import('./Scrubber.tsx').then(({ Scrubber }) => ({ default: Scrubber })));
const PastNotice = lazy(() => import('./PastNotice.tsx').then(({ PastNotice }) => ({ default: PastNotice })));
const Lanes = lazy(() => import('./Lanes.tsx').then(({ Lanes }) => ({ default: Lanes })));

/** The run on one line; once something has happened, more of it for those who ask. */
export function Timeline({ start, children }: { readonly start?: ReactNode; readonly children?: ReactNode }) {
  const session = useSession();
  // Until then its scripts would delay the diagram's.
  const isReady = useIsReady();
  const hasHappened = useMirror('record', () => session.mirror.record.messages.length > 0);
  // Two diagrams need the room of the lanes.
  const isComparing = useComparison((state) => state.what !== null);
  const lanesOpen = usePreferences((state) => state.lanesOpen) && hasHappened && !isComparing;
  return (
    <>
      <Boundary isFloating>{lanesOpen && <Lanes />}</Boundary>
      <section aria-label={TEXT.timeline} className={styles.line}>
        {start}
        <Boundary isFloating>{hasHappened && <PastNotice />}</Boundary>
        {hasHappened && !isComparing ? (
          <button
            type="button"
            className={styles.more}
            aria-expanded={lanesOpen}
            aria-label={lanesOpen ? TEXT.less : TEXT.more}
            title={lanesOpen ? TEXT.less : TEXT.more}
            onClick={() => runAction(session, 'toggle-lanes')}
          >
            <Icon name={lanesOpen ? 'chevronDown' : 'chevronUp'} size={12} />
          </button>
        ) : (
          <span className={styles.more} />
        )}
        <Boundary fallback={<span className={styles.late} />}>
          {isReady ? <Scrubber /> : <span className={styles.late} />}
        </Boundary>
        {children !== undefined && <div className={styles.panels}>{children}</div>}
      </section>
    </>
  );
}
