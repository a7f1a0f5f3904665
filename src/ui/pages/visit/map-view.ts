/** The map of free play, with only what the reader has met so far. It always fits its room. */
import type { Focus } from '../../../scene/kit/focus.ts';
import type { Size } from '../../../scene/kit/geometry.ts';
import type { Scene, View } from '../../../scene/kit/scene.ts';
import { compactMap } from '../../../scene/map/compact/index.ts';
import { mapAt } from '../../../scene/map/index.ts';
import { tableOf } from '../../../scene/map/table.ts';
import { workersOf } from './outage.ts';
import { layersAt, partsAt, planOf, type Step } from './steps.ts';
import type { TourState } from './tour.ts';

/** Four nodes and the control plane beside them need this much. */
const WIDE: Size = { width: 1180, height: 490 };
/** The street stays above the nodes in a room of this height. */
const STREET_HEIGHT = 540;
/** Three nodes with their rules need this width. */
const NARROW_WIDTH = 440;
const LEAST_WIDE_ROOM = 800;

export function mapView({ step, trail, cut, detour }: TourState): View {
  const { actor } = planOf(step);
  const height = layersAt(step).includes('components') ? WIDE.height : STREET_HEIGHT;
  const only = partsAt(step);
  const node = trail.find(({ what }) => what === 'placed')?.nodes[0];
  const actors = actor === undefined || detour ? [] : [actor === 'kubelet' ? `kubelet@${node}` : actor];
  return (state, { answers }, room) => {
    const focus: Focus = {
      answers,
      only,
      isLive: true,
      commandsFrom: cut?.at,
      without: (['system', 'entrances', 'workloads', 'kube-proxy'] as const).filter((part) => !only.includes(part)),
      choices: { layers: layersAt(step).join(), names: 'short', nodes: 'named' },
      guided: { touch: workersOf(state).map((one) => `plug/${one}`), hasNote: false, isSilent: false, isInFrame: true },
      step: { actors, parts: [], objects: [], messages: [] },
    };
    const isWide = room.width >= LEAST_WIDE_ROOM;
    const view = isWide ? mapAt('map') : narrowMap(step);
    const zoomed = (zoom: number): Scene => ({
      ...view(state, focus, { width: Math.floor(room.width / zoom), height: Math.floor(room.height / zoom) }),
      zoom,
    });
    const zoom = Math.min(
      1,
      isWide ? Math.min(room.width / WIDE.width, room.height / height) : room.width / NARROW_WIDTH,
    );
    const scene = zoomed(zoom);
    return scene.height * zoom <= room.height + 2 ? scene : zoomed(room.height / scene.height);
  };
}

const narrowMap =
  (step: Step): View =>
  (state, focus, size) => {
    const { scene, drawing } = compactMap(state, focus, size, {
      layers: layersAt(step),
      nodes: workersOf(state),
      agents: ['kube-proxy', 'kubelet'],
      shows: () => true,
      remarksOn: () => [],
      footnotes: [],
      readings: [],
      nodeLines: 0,
      versions: {},
    });
    return { ...scene, table: tableOf(drawing.sheet, drawing.contents, drawing.layout) };
  };
