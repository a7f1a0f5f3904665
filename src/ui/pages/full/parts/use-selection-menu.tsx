import { lazy, type ReactNode } from 'react';
import { drawsMap } from '../../../../model/view-addresses.ts';
import { useView } from '../../../session/selectors.ts';
import { useShowsDetails } from './details.ts';

const SelectionMenu = lazy(() => import('../../../features/selection/SelectionMenu.tsx'));

/** What stands beside a selection on the map. */
export function useSelectionMenu(): ReactNode {
  const showsMap = useView(({ address }) => drawsMap(address));
  const isConnecting = useView(({ connecting }) => connecting !== null);
  const showsDetails = useShowsDetails();
  return isConnecting || showsMap ? <SelectionMenu hasDetails={showsDetails} /> : undefined;
}
