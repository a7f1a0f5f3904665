import { type ReactNode, useEffect, useState } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useView } from '../../session/selectors.ts';
import { openView } from '../../session/view.ts';
import { ClusterDiagram } from '../diagram/ClusterDiagram.tsx';
import { withOnly } from './only-objects.ts';
import styles from './StepPicture.module.css';
import { TEXT } from './text.ts';

const VIEWS = { machines: 'machines', apps: 'apps', labels: 'idea/labels' } as const;

interface StepPictureProps {
  /** The objects that the step is about, as `Kind` or `Kind/name`; without them, all that are not the cluster's own. */
  readonly objects?: readonly string[] | undefined;
  /** Nothing is left out, because the reader has to find what matters. */
  readonly isWhole?: boolean;
  /** Buttons at the end of the bar above the picture. */
  readonly children?: ReactNode;
}

/** The cluster in a view of the reader's choice, at first with only the objects of the step. */
export function StepPicture({ objects, isWhole = false, children }: StepPictureProps) {
  const session = useSession();
  const address = useView((state) => state.address);
  const [isNarrowed, setIsNarrowed] = useState(!isWhole);
  useEffect(() => {
    if (!isNarrowed) return;
    session.view.setState({ narrow: (state) => withOnly(state, objects) });
    return () => session.view.setState({ narrow: undefined });
  }, [session, objects, isNarrowed]);
  return (
    <div className={styles.picture}>
      <div className={styles.bar}>
        <fieldset aria-label={TEXT.views.label}>
          {Object.entries(VIEWS).map(([name, view]) => (
            <button
              key={name}
              type="button"
              aria-pressed={view === address || name === address}
              onClick={() => openView(session, view)}
            >
              {TEXT.views[name as keyof typeof VIEWS]}
            </button>
          ))}
        </fieldset>
        <label hidden={isWhole}>
          <input type="checkbox" checked={isNarrowed} onChange={({ target }) => setIsNarrowed(target.checked)} />
          {TEXT.onlyOwn}
        </label>
        {children}
      </div>
      <div className={styles.stage}>
        <Boundary>
          <ClusterDiagram isEmbedded hasWords={false} />
        </Boundary>
      </div>
    </div>
  );
}
