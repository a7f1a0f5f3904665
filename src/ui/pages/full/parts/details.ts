import { useStore } from 'zustand';
import { splitKey } from '../../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../../model/objects/kinds.ts';
import type { Selection } from '../../../../model/state/selection.ts';
import { drawsMap } from '../../../../model/view-addresses.ts';
import { useSession } from '../../../session/context.ts';
import { guideStore } from '../../../session/guide.ts';
import { preferences } from '../../../session/preferences.ts';
import { useComparison, usePreferences, useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';

const ON_THE_MAP = [...WORKLOAD_KINDS, 'Pod', 'Service', 'Node'];

/** The things that people select to act on them. Anything else is selected to be read. */
function isActedOn(selection: Selection): boolean {
  if (selection.type === 'object') return ON_THE_MAP.includes(splitKey(selection.key).kind);
  if (selection.type === 'component') return selection.actor === undefined;
  return selection.type === 'machine' || (selection.type === 'ghost' && selection.component === 'users');
}

/** In free play the map keeps its room while the reader acts on it, until they ask for details. */
export function useShowsDetails(): boolean {
  const hasLesson = useStore(guideStore(useSession()), (guiding) => guiding.hasLesson);
  const isComparing = useComparison(({ what }) => what !== null);
  const isPresenting = useView(({ presenting }) => presenting);
  const isWanted = usePreferences(({ detailsOpen }) => detailsOpen) || (hasLesson && !isPresenting) || isComparing;
  return useView(
    ({ selection, sheet, address }) =>
      sheet === 'inspector' ||
      sheet === 'health' ||
      (selection !== null && (isWanted || !drawsMap(address) || !isActedOn(selection))),
  );
}

export function closeDetails({ view }: Session): void {
  preferences.setState({ detailsOpen: false });
  view.setState({ sheet: null, selection: null });
}
