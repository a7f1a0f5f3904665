/** The ordinary stage. It takes over the opening's picture, so that nodes and pods glide from there onto the map. */
import '@xyflow/react/dist/base.css';
import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Size } from '../../../scene/kit/geometry.ts';
import type { Box, Scene, View } from '../../../scene/kit/scene.ts';
import { illustration } from '../../../scene/kit/staging.ts';
import { useSession } from '../../session/context.ts';
import { direct } from '../../session/direction.ts';
import { Flow } from '../../stage/Flow.tsx';
import { chainOf } from './chain.ts';
import { mapView } from './map-view.ts';
import { beatOf, isOnMap, planOf } from './steps.ts';
import { type Controls, descriptionOf, Targets } from './Targets.tsx';
import type { Tour, TourState } from './tour.ts';
import styles from './visit.module.css';

interface FlowStageProps extends Controls {
  readonly tour: Tour;
  readonly room: Size;
  onDrawn(isDrawn: boolean): void;
}

/** Its boxes only show, because the visit has no inspector and no close-ups. `targets` are the boxes as they were. */
interface VisitScene extends Scene {
  readonly targets?: readonly Box[];
}

/** The stage draws its first scene in portions, within so many frames. */
const FIRST_FRAMES = 24;

export default function FlowStage({ tour, room, onDrawn, ...controls }: FlowStageProps): ReactNode {
  const session = useSession();
  const state = useStore(tour.store);
  const [latest] = useState<{ scene?: VisitScene }>({});
  useLayoutEffect(() => {
    const view: View = (...given) => {
      const isCurrent = !tour.isSeeking && tour.store.getState() === state;
      if (isCurrent || latest.scene === undefined) latest.scene = sceneAt(state, ...given);
      return latest.scene;
    };
    // The tour's view stages itself.
    session.view.setState({ adapt: () => view, ledBy: 'frame', staging: illustration([]) });
    direct(session, { outlined: outlinedAt(state) });
    return () => {
      session.view.setState({
        adapt: undefined,
        ledBy: undefined,
        staging: undefined,
        selection: null,
        contextMenu: null,
      });
      direct(session, {});
    };
  }, [session, tour, state, latest]);
  useEffect(() => {
    let frame = 0;
    const count = (left: number): void => {
      if (left === 0) onDrawn(true);
      else frame = requestAnimationFrame(() => count(left - 1));
    };
    count(FIRST_FRAMES);
    return () => {
      cancelAnimationFrame(frame);
      onDrawn(false);
    };
  }, [onDrawn]);
  const renderOver = ({ targets = [], height }: VisitScene): ReactNode => (
    <div className={styles.over} data-is-panned={height > room.height + 1}>
      <div role="img" aria-label={descriptionOf(targets)} />
      <Targets boxes={targets} {...controls} />
    </div>
  );
  return <Flow size={room} isEmbedded perform={() => {}} renderOver={renderOver} />;
}

function outlinedAt({ step, story, detour }: TourState): readonly string[] | undefined {
  if (detour !== undefined) return undefined;
  const isOfNewPod = step === 'created' || step === 'placed';
  return isOfNewPod ? beatOf(story, 'created')?.objects.slice(0, 1) : planOf(step).outlines;
}

function sceneAt(state: TourState, ...given: Parameters<View>): VisitScene {
  const { step, detour } = state;
  const scene = mapView(state, step === 'whole' && !detour ? chainOf(state) : undefined)(...given);
  const isStill = isOnMap(step) && planOf(step).to === undefined && detour === undefined;
  return {
    ...scene,
    beads: isStill ? [] : scene.beads,
    targets: scene.boxes,
    boxes: scene.boxes.map(({ label: _label, action: _action, selects: _selects, opens: _opens, ...box }) => box),
    wires: scene.wires.map(({ link: _link, action: _action, ...wire }) => wire),
  };
}
