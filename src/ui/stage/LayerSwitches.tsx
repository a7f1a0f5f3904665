import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAP_LAYERS, type MapLayer, shownLayers } from '../../model/map-layers.ts';
import { TEXT } from '../../scene/kit/diagram-text.ts';
import { Icon } from '../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../kit/Menu.tsx';
import { useSession } from '../session/context.ts';
import { useView } from '../session/selectors.ts';
import { setChoice } from '../session/view.ts';
import styles from './LayerSwitches.module.css';
import { useStoryForLayers } from './use-focus.ts';

/** Switches the map's layers on and off. Once the reader has used it, stories no longer choose them. */
export function LayerSwitches({ isMenu }: { readonly isMenu: boolean }): ReactNode {
  const session = useSession();
  const chosen = useView(({ choices }) => choices.layers);
  const view = useView(({ address }) => address);
  const only = useStore(session.direction, (state) => state.only);
  const story = useStoryForLayers();
  const shown = shownLayers({ chosen, only, view, story });
  const toggle = (layer: MapLayer): void =>
    setChoice(session, 'layers', MAP_LAYERS.filter((one) => shown.includes(one) !== (one === layer)).join());
  const items = MAP_LAYERS.map(
    (id): MenuItem => ({
      id,
      label: TEXT.layers[id],
      checked: shown.includes(id),
      isToggle: true,
      run: () => toggle(id),
    }),
  );
  if (isMenu)
    return (
      <MenuButton label={TEXT.showLayers} className={styles.menu} items={() => items}>
        {TEXT.showLayers}
        <Icon name="chevronDown" size={12} />
      </MenuButton>
    );
  return (
    <fieldset className={styles.switches} aria-label={TEXT.showLayers}>
      {items.map(({ id, label, checked, run }) => (
        <button key={id} type="button" aria-pressed={checked} onClick={run}>
          {label}
        </button>
      ))}
    </fieldset>
  );
}
