import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAP_LAYERS, type MapLayer, shownLayers } from '../../model/map-layers.ts';
import { Icon } from '../kit/icons.tsx';
import { useSession } from '../session/context.ts';
import { useView } from '../session/selectors.ts';
import { setChoice } from '../session/view.ts';
import styles from './LayerSwitches.module.css';
import { TEXT } from './text.ts';

/** Switches the map's layers on and off. Once the reader has used it, stories no longer choose them. */
export function LayerSwitches(): ReactNode {
  const session = useSession();
  const chosen = useView(({ choices }) => choices.layers);
  const view = useView(({ address }) => address);
  const only = useStore(session.direction, (state) => state.only);
  const story = useStore(session.story, (state) => state.story?.beats);
  const shown = shownLayers({ chosen, only, view, story });
  const toggle = (layer: MapLayer): void =>
    setChoice(session, 'layers', MAP_LAYERS.filter((one) => shown.includes(one) !== (one === layer)).join());
  return (
    <div className={styles.bar}>
      <button
        type="button"
        className={styles.create}
        aria-label={TEXT.create}
        onClick={() => session.view.setState({ dialog: 'create' })}
      >
        <Icon name="plus" size={14} />
        <span>{TEXT.create}</span>
      </button>
      <fieldset aria-label={TEXT.showLayers}>
        {MAP_LAYERS.map((layer) => (
          <button key={layer} type="button" aria-pressed={shown.includes(layer)} onClick={() => toggle(layer)}>
            {TEXT.layers[layer]}
          </button>
        ))}
      </fieldset>
    </div>
  );
}
