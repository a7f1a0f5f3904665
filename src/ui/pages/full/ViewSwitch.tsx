import type { ReactNode } from 'react';
import { FIRST_VIEW, isFleet, isIdea, isInside, viewFor } from '../../../model/view-addresses.ts';
import { Button } from '../../kit/Button.tsx';
import { useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useMachineNames, useMirror, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';
import { TEXT } from './parts/text.ts';
import styles from './TopBar.module.css';

type Tab = 'map' | 'fleet' | 'apps' | 'ideas';

/** The inside of a machine counts as the fleet if it was opened from there, and otherwise as the map. */
function useShown(): Tab {
  const { mirror } = useSession();
  const address = useView((state) => state.address);
  const outer = useView((state) => state.outer);
  const drawn = useMirror('machines', () => viewFor(isInside(address) ? outer : address, mirror));
  if (isIdea(address)) return 'ideas';
  if (address === 'apps') return 'apps';
  return drawn === 'fleet' ? 'fleet' : 'map';
}

/** From so many machines on, tiles are worth offering. */
const MANY_MACHINES = 8;

/** Fleet is a choice where there are zones or many nodes. */
function useHasFleet(): boolean {
  const { mirror } = useSession();
  const names = useMachineNames();
  return useShown() === 'fleet' || names.length >= MANY_MACHINES || names.some((name) => mirror.machine(name)?.zone);
}

function openTab(session: Session, tab: Tab | 'drill'): void {
  if (tab === 'ideas' || tab === 'drill') session.view.setState({ dialog: tab });
  else openView(session, tab === 'map' && !isFleet(session.mirror) ? FIRST_VIEW : tab);
}

/** "Map | Apps". A narrow bar has room only for the way to the other view. */
export function ViewSwitch(): ReactNode {
  const session = useSession();
  const hasFleet = useHasFleet();
  const shown = useShown();
  if (useMedia('(max-width: 1099px)')) return <OtherView />;
  return (
    <fieldset data-advanced className={styles.views} aria-label={TEXT.views.title}>
      {(['map', 'fleet', 'apps', 'ideas', 'drill'] as const)
        .filter((view) => hasFleet || view !== 'fleet')
        .map((view) => (
          <button
            key={view}
            type="button"
            aria-pressed={view === shown}
            title={view === 'map' || view === 'apps' ? `${TEXT.views[view]} (V)` : undefined}
            onClick={() => openTab(session, view)}
          >
            {TEXT.views[view]}
          </button>
        ))}
    </fieldset>
  );
}

export function OtherView({ className }: { readonly className?: string }): ReactNode {
  const session = useSession();
  const hasFleet = useHasFleet();
  const shown = useShown();
  const other = shown === 'apps' ? (hasFleet ? 'fleet' : 'map') : shown === 'fleet' ? 'map' : 'apps';
  return (
    <Button look="plain" className={className} onClick={() => openTab(session, other)}>
      {TEXT.views[other]}
    </Button>
  );
}
