import { lazy, type ReactNode } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useComparison, useIsReady, useMirror, usePreferences } from '../../session/selectors.ts';

const Scrubber = lazy(() => import('./Scrubber.tsx'));
const PastNotice = lazy(() => import('./PastNotice.tsx'));
const Lanes = lazy(() => import('./Lanes.tsx'));

/** The run on one thin line. Its scripts wait for the cluster, because they would delay the diagram's. */
export function Timeline(): ReactNode {
  return <Boundary isFloating>{useIsReady() && <Scrubber />}</Boundary>;
}

/** The messages of each component over time, for those who ask. Two diagrams need their room. */
export function TimelineLanes(): ReactNode {
  const isComparing = useComparison((state) => state.what !== null);
  const isOpen = usePreferences((state) => state.lanesOpen);
  return <Boundary isFloating>{useHasHappened() && isOpen && !isComparing && <Lanes />}</Boundary>;
}

export function TimelineNotice(): ReactNode {
  return <Boundary isFloating>{useHasHappened() && <PastNotice />}</Boundary>;
}

function useHasHappened(): boolean {
  return useMirror('record', (mirror) => mirror.record.messages.length > 0);
}
