import { useStore } from 'zustand';
import { splitKey } from '../../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../../model/objects/kinds.ts';
import type { Selection } from '../../../../model/state/selection.ts';
import { isIdea, isInside } from '../../../../model/view-addresses.ts';
import { useSession } from '../../../session/context.ts';
import { guideStore } from '../../../session/guide.ts';
import { preferences } from '../../../session/preferences.ts';
import { useComparison, usePreferences, useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';

const ACTED_ON = [...WORKLOAD_KINDS, 'Pod', 'Service', 'Node'];

/** The things that people select to act on them. Anything else is selected to be read. */
export function isActedOn(selection: Selection, address: string): boolean {
  if (selection.type === 'object') return ACTED_ON.includes(splitKey(selection.key).kind);
  // Inside a node or the control plane, the reader has come to study its components.
  if (selection.type === 'component') return selection.actor === undefined && (isIdea(address) || !isInside(address));
  return selection.type === 'machine' || (selection.type === 'ghost' && selection.component === 'users');
}

/** In free play the picture keeps its room while the reader acts on it, until they ask for details. */
export function useShowsDetails(): boolean {
  const hasLesson = useStore(guideStore(useSession()), (guiding) => guiding.hasLesson);
  const isComparing = useComparison(({ what }) => what !== null);
  const isPresenting = useView(({ presenting }) => presenting);
  const isWanted = usePreferences(({ detailsOpen }) => detailsOpen) || (hasLesson && !isPresenting) || isComparing;
  return useView(
    ({ selection, sheet, address }) =>
      sheet === 'inspector' ||
      sheet === 'health' ||
      (selection !== null && (isWanted || !isActedOn(selection, address))),
  );
}

export function closeDetails({ view }: Session): void {
  preferences.setState({ detailsOpen: false });
  view.setState({ sheet: null, selection: null });
}
