import { lazy, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { isMap } from '../../../../model/view-addresses.ts';
import { useHasNoWorkloads } from '../../../features/free-play/use-has-no-workloads.ts';
import { mayOfferEarlier } from '../../../features/runs/reload.ts';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { useView } from '../../../session/selectors.ts';

const EarlierCluster = lazy(() => import('../../../features/clusters/EarlierCluster.tsx'));

interface EarlierProps {
  readonly place: 'stage' | 'notices';
}

/** The offer of earlier work. An audience has no use for it. */
export function Earlier({ place }: EarlierProps): ReactNode {
  const mayOffer = useStore(mayOfferEarlier);
  const isPresenting = useView((state) => state.presenting);
  return mayOffer && !isPresenting && <Offer place={place} />;
}

/** An empty map looks like lost work, so there the offer stands in the middle. Anything else stays uncovered. */
function Offer({ place }: EarlierProps): ReactNode {
  const showsMap = useView(({ address }) => isMap(address));
  const isCard = useHasNoWorkloads() && showsMap;
  if (isCard !== (place === 'stage')) return null;
  return (
    <Boundary isFloating>
      <EarlierCluster isCard={isCard} />
    </Boundary>
  );
}
