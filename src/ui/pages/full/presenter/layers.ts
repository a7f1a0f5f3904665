/** A projector has room for the traffic and one more layer of the map. */
import { type MapLayer, parseLayers } from '../../../../model/map-layers.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { showsPicture, viewOf } from '../../../lessons/player/stop-view.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { perSession } from '../../../session/per-session.ts';
import type { Session } from '../../../session/session.ts';
import { setChoice } from '../../../session/view.ts';
import { changeToMap } from './detour-picture.ts';

const USUAL: MapLayer = 'components';

/** A detour from the picture of an idea begins with the layer that shows the same. */
const LAYER_OF_IDEA: Readonly<Record<string, MapLayer>> = { capacity: 'capacity', rules: 'rules' };

/** `traffic` stands for no further layer. */
export const layerStore = perSession(() => createImmerStore<{ readonly chosen?: MapLayer }>({}));

export function chooseLayer(session: Session, chosen: MapLayer): void {
  layerStore(session).setState({ chosen });
  changeToMap(session);
}

export function toggleRules(session: Session): void {
  const isShown = layerStore(session).getState().chosen === 'rules' && !showsPicture(session);
  chooseLayer(session, isShown ? USUAL : 'rules');
}

export const layerNow = (session: Session): MapLayer => layerStore(session).getState().chosen ?? USUAL;

/** Keeps the map to those layers, until the returned function is called. */
export function limitLayers(session: Session): () => void {
  const store = layerStore(session);
  const before = session.view.getState().choices.layers;
  const isDetour = lessonStore(session).getState().isHeld;
  const apply = (): void => setChoice(session, 'layers', [...new Set(['traffic', layerNow(session)])].join());
  const [, idea = ''] = (isDetour && viewOf(lessonStore(session).getState())?.split('/')) || [];
  store.setState(({ chosen }) => ({ chosen: chosen ?? LAYER_OF_IDEA[idea] ?? parseLayers(before ?? '')?.at(-1) }));
  const stop = store.subscribe(apply);
  apply();
  return () => {
    stop();
    store.setState({ chosen: undefined });
    const state = lessonStore(session).getState();
    // After a detour, the lesson has put back the stop's own choices.
    if (!isDetour) setChoice(session, 'layers', state.lesson ? stopOf(state)?.choices?.layers : before);
  };
}
