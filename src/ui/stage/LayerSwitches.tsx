import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAP_LAYERS, type MapLayer, shownLayers } from '../../model/map-layers.ts';
import { useSession } from '../session/context.ts';
import { useView } from '../session/selectors.ts';
import { setChoice } from '../session/view.ts';
import styles from './LayerSwitches.module.css';
import { TEXT } from './text.ts';

/** Switches the map's layers on and off. Once the reader has used it, stories no longer choose them. */
export default function LayerSwitches(): ReactNode {
  const session = useSession();
  const chosen = useView(({ choices }) => choices.layers);
  const steps = useStore(session.story, ({ story }) => story?.beats);
  const shown = shownLayers(chosen, steps);
  const toggle = (layer: MapLayer): void =>
    setChoice(session, 'layers', MAP_LAYERS.filter((one) => shown.includes(one) !== (one === layer)).join());
  return (
    <div className={styles.bar}>
      <button type="button" className={styles.create} onClick={() => session.view.setState({ dialog: 'create' })}>
        {TEXT.create}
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
