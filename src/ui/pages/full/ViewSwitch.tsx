import type { ReactNode } from 'react';
import { isFleet, isIdea, isInside } from '../../../model/view-addresses.ts';
import { Button } from '../../kit/Button.tsx';
import { useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useMachineNames, useView } from '../../session/selectors.ts';
import { openView } from '../../session/view.ts';
import { TEXT } from './parts/text.ts';
import styles from './TopBar.module.css';

/** The views inside a machine count as the map if they were opened from it, and otherwise as Machines. */
const useShown = (): 'map' | 'apps' | 'machines' | 'ideas' =>
  useView(({ address, outer }) => {
    if (isIdea(address)) return 'ideas';
    if ((isInside(address) ? outer : address) === 'map') return 'map';
    return address === 'apps' ? 'apps' : 'machines';
  });

/** From so many machines on, tiles are worth offering. */
const MANY_MACHINES = 8;

/** Fleet is a choice where there are zones or many nodes, unless they are so many that Machines shows it anyway. */
function useHasFleet(): boolean {
  const { mirror } = useSession();
  const names = useMachineNames();
  const isOpen = useView(({ address }) => address === 'fleet');
  return (
    !isFleet(mirror) && (isOpen || names.length >= MANY_MACHINES || names.some((name) => mirror.machine(name)?.zone))
  );
}

/** "Machines | Apps". A narrow bar has room only for the way to the other view. */
export function ViewSwitch(): ReactNode {
  const session = useSession();
  const hasFleet = useHasFleet();
  const isOpen = useView(({ address, outer }) => (isInside(address) ? outer : address) === 'fleet');
  const kind = useShown();
  const shown = hasFleet && isOpen && kind !== 'ideas' ? 'fleet' : kind;
  if (useMedia('(max-width: 1099px)')) return <OtherView />;
  return (
    <fieldset data-advanced className={styles.views} aria-label={TEXT.views.title}>
      {(['map', 'machines', 'fleet', 'apps', 'ideas', 'drill'] as const)
        .filter((view) => hasFleet || view !== 'fleet')
        .map((view) => (
          <button
            key={view}
            type="button"
            aria-pressed={view === shown}
            title={view === 'machines' || view === 'apps' ? `${TEXT.views[view]} (V)` : undefined}
            onClick={() =>
              view === 'ideas' || view === 'drill' ? session.view.setState({ dialog: view }) : openView(session, view)
            }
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
  const isFleetOpen = useView(({ address }) => address === 'fleet');
  const other =
    useShown() === 'apps' ? (hasFleet ? 'fleet' : 'machines') : hasFleet && isFleetOpen ? 'machines' : 'apps';
  return (
    <Button look="plain" className={className} onClick={() => openView(session, other)}>
      {TEXT.views[other]}
    </Button>
  );
}
