import type { ReactNode } from 'react';
import { useSession } from '../../session/context.ts';
import { useView } from '../../session/selectors.ts';
import { openView } from '../../session/view.ts';
import { TEXT } from './parts/text.ts';
import styles from './TopBar.module.css';

/** "Machines | Apps". The views inside a machine count as Machines. A phone has room only for the way to the other. */
export function ViewSwitch({ isPhone }: { readonly isPhone: boolean }): ReactNode {
  const session = useSession();
  const shown = useView(({ address }) => (address === 'apps' ? 'apps' : 'machines'));
  const offered = (['machines', 'apps'] as const).filter((view) => !isPhone || view !== shown);
  return (
    <fieldset className={styles.views} aria-label={TEXT.views.title}>
      {offered.map((view) => (
        <button
          key={isPhone ? 'other' : view}
          type="button"
          aria-pressed={isPhone ? undefined : view === shown}
          title={`${TEXT.views[view]} (V)`}
          onClick={() => openView(session, view)}
        >
          {TEXT.views[view]}
        </button>
      ))}
    </fieldset>
  );
}
