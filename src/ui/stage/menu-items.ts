/** What a page's menu can change about the picture. */
import { MAP_LAYERS, type MapLayer, shownLayers } from '../../model/map-layers.ts';
import { viewFor } from '../../model/view-addresses.ts';
import { TEXT } from '../../scene/kit/diagram-text.ts';
import type { MenuItem } from '../kit/Menu.tsx';
import type { Session } from '../session/session.ts';
import { setChoice } from '../session/view.ts';
import { zoomOf } from './zoom.ts';

/** They switch the map's layers on and off. Once the reader has used one, stories no longer choose the layers. */
export function layerItems(session: Session): MenuItem[] {
  const { choices, address, keepsLayers, isFreePlay } = session.view.getState();
  const { only } = session.direction.getState();
  const story = keepsLayers ? undefined : session.story.getState().staged;
  const view = viewFor(address, session.mirror);
  const shown = shownLayers({ chosen: choices.layers, only, view, isSteady: isFreePlay, story });
  const toggle = (layer: MapLayer): void =>
    setChoice(session, 'layers', MAP_LAYERS.filter((one) => shown.includes(one) !== (one === layer)).join());
  return MAP_LAYERS.map((id) => ({
    id,
    label: TEXT.layers[id],
    checked: shown.includes(id),
    isToggle: true,
    run: () => toggle(id),
  }));
}

export const zoomItems = (session: Session): (MenuItem & Required<Pick<MenuItem, 'icon'>>)[] => [
  { id: 'zoom-out', label: TEXT.zoomOut, icon: 'minus', staysOpen: true, run: () => zoomOf(session).zoomOut?.() },
  { id: 'zoom-in', label: TEXT.zoomIn, icon: 'plus', staysOpen: true, run: () => zoomOf(session).zoomIn?.() },
  { id: 'fit', label: TEXT.fit, icon: 'fit', run: () => session.camera.setState({}, true) },
];
