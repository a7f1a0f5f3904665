/** The views in an embed, whose frame is small and cannot grow. */

import { showsPart } from '../../model/lessons/shown-parts.ts';
import { type MapLayer, shownLayers } from '../../model/map-layers.ts';
import { isMap } from '../../model/view-addresses.ts';
import type { View } from '../kit/scene.ts';
import { compactMap } from './compact/index.ts';
import { tableOf } from './table.ts';

/** A room of this size gets the map of the full page. */
const LARGE_ROOM = { width: 1000, height: 590 };
/** From this width on, that map has the control plane beside the nodes, which leaves room for three layers. */
const WIDE_ROOM = 660;
/** A scene that would have to be smaller than this scrolls. */
const LEAST_ZOOM = 0.7;
/** The zoom changes in steps, so that it does not follow every line of text. */
const ZOOM_STEPS = 20;

export const framed = (view: View, address: string): View => (isMap(address) ? zoomedToFit(view, address) : view);

const zoomedToFit =
  (usual: View, address: string): View =>
  (state, focus, size) => {
    const { choices, only, story } = focus;
    const layers = shownLayers({ chosen: choices?.layers, only, view: address, story });
    const isLarge = size.width >= LARGE_ROOM.width && size.height >= LARGE_ROOM.height;
    const needsSystem = choices?.system === 'shown' || only?.some((part) => /^dns$|\/kube-system\//.test(part));
    const hasPlaneBeside = layers.includes('components') && layers.length > 2 && size.width >= WIDE_ROOM;
    const view = isLarge || needsSystem || hasPlaneBeside ? usual : compact(layers);
    const scene = view(state, focus, size);
    const fitting = Math.floor((ZOOM_STEPS * (size.height + 2)) / scene.height) / ZOOM_STEPS;
    // Beside the control plane, three nodes need the width of a large room.
    const zoom = Math.max(LEAST_ZOOM, Math.min(1, fitting, hasPlaneBeside ? size.width / LARGE_ROOM.width : 1));
    if (zoom === 1) return scene;
    const room = { width: Math.floor(size.width / zoom), height: Math.floor(size.height / zoom) };
    return { ...view(state, focus, room), zoom };
  };

const compact =
  (layers: readonly MapLayer[]): View =>
  (state, focus, size) => {
    const { scene: drawn, drawing } = compactMap(state, focus, size, {
      layers,
      agents: ['kubelet', 'kube-proxy', 'containerd', 'cni'].filter((agent) =>
        focus.only === undefined ? agent === 'kubelet' : showsPart(focus.only, agent),
      ),
      shows: () => true,
      remarksOn: () => [],
      footnotes: [],
      readings: [],
      // A node that loses its power needs them, and the rows should not move then.
      nodeLines: layers.includes('components') ? 0 : 2,
      versions: {},
    });
    const { live, ...scene } = drawn;
    const { sheet, contents, layout } = drawing;
    return { ...scene, beads: live?.beads, arrivals: contents.arrivals, table: tableOf(sheet, contents, layout) };
  };
