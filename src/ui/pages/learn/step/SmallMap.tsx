import { type ReactNode, useEffect, useState } from 'react';
import type { LessonMap } from '../../../../lessons/format/lesson-map.ts';
import { markShapes } from '../../../../scene/kit/drawing/shapes.ts';
import { bottom, inset, type Rect, right } from '../../../../scene/kit/geometry.ts';
import type { Layer, Scene, View } from '../../../../scene/kit/scene.ts';
import { placeOf } from '../../../../scene/map/place.ts';
import { loadView } from '../../../../scene/views.ts';
import { Icon } from '../../../kit/icons.tsx';
import { Shapes } from '../../../kit/Shapes.tsx';
import { showOwnView } from '../../../lessons/player/stop-view.ts';
import { useSession } from '../../../session/context.ts';
import { useNow, useView } from '../../../session/selectors.ts';
import { openView } from '../../../session/view.ts';
import styles from './close-up.module.css';
import { TEXT } from './text.ts';

const ROOMS = { plain: { width: 560, height: 380 }, whole: { width: 900, height: 610 } };
const LAYERS: readonly Layer[] = ['frame', 'card', 'item'];

/** The live map above a close-up, without its words. A beam leads from the place that is enlarged down to the close-up. */
export function SmallMap({ map }: { readonly map: LessonMap }): ReactNode {
  const session = useSession();
  const address = useView((state) => state.address);
  const scene = useMapScene(map);
  const place = scene && placeOf(address, scene, session.mirror);
  const open = (): void => openView(session, map.address, map.layers === undefined ? {} : { layers: map.layers });
  return (
    <button
      type="button"
      className={styles.map}
      aria-label={TEXT.closeUp.toMap}
      title={TEXT.closeUp.toMap}
      onClick={open}
    >
      {scene && (
        <svg viewBox={`0 0 ${scene.width} ${scene.height}`} preserveAspectRatio="xMidYMax" aria-hidden="true">
          {LAYERS.flatMap((layer) => scene.boxes.filter((box) => box.layer === layer)).map(({ id, x, y, marks }) => (
            <g key={id} transform={`translate(${x} ${y})`}>
              <Shapes shapes={marks.filter(({ type }) => type !== 'text').flatMap(markShapes)} />
            </g>
          ))}
          {place && <Beam place={inset(place, -6)} scene={scene} />}
        </svg>
      )}
      <span>
        <Icon name="map" size={14} /> {TEXT.closeUp.map}
      </span>
    </button>
  );
}

function Beam({ place, scene }: { readonly place: Rect; readonly scene: Scene }): ReactNode {
  const { x, y, width, height } = place;
  const foot = 1.12 * scene.height;
  return (
    <>
      <path
        className={styles.beam}
        d={`M${x} ${bottom(place)}H${right(place)}L${1.1 * scene.width} ${foot}H${-0.04 * scene.width}Z`}
      />
      <rect className={styles.place} x={x} y={y} width={width} height={height} rx={16} />
    </>
  );
}

/** The customers are left out, because they stand beside it. */
function useMapScene({ address, only, layers }: LessonMap): Scene | undefined {
  const { mirror } = useSession();
  const narrow = useView((state) => state.narrow);
  const adapt = useView((state) => state.adapt);
  const [view, setView] = useState<View>();
  useEffect(() => void Promise.resolve(loadView(address)).then((loaded) => setView(() => loaded)), [address]);
  useNow(1_000);
  if (view === undefined || !mirror.ready) return undefined;
  const focus = {
    only: only?.filter((part) => part !== 'users'),
    choices: layers === undefined ? undefined : { layers },
    guided: { touch: [], hasNote: false, isSilent: true },
    hasControls: false,
    isLive: true,
  };
  const room = address === 'idea/cluster' ? ROOMS.plain : ROOMS.whole;
  return (adapt?.(view, address) ?? view)(narrow?.(mirror) ?? mirror, focus, room);
}

/** On the map, the way back into the step's close-up stands at the place that it explains. */
export function IntoCloseUp({ address, scene }: { readonly address: string; readonly scene: Scene }): ReactNode {
  const session = useSession();
  const place = placeOf(address, scene, session.mirror);
  if (place === undefined) return null;
  return (
    <div className={styles.into} style={{ left: place.x, top: place.y, width: place.width, height: place.height }}>
      <button type="button" className="nopan" ref={focusIfLost} onClick={() => showOwnView(session)}>
        <Icon name="search" size={14} /> {TEXT.closeUp.open}
      </button>
    </div>
  );
}

/** The small map, which had the focus, is gone. */
function focusIfLost(button: HTMLElement | null): void {
  if (document.activeElement === document.body) button?.focus({ preventScroll: true });
}
