import { useStore } from '@xyflow/react';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { bottom, overlaps, type Rect, rect } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { clearHeightBeside, mostHeightBeside, placeBeside } from '../kit/place-beside.ts';
import { useSize } from '../kit/use-size.ts';
import { useView } from '../session/selectors.ts';
import styles from './Diagram.module.css';
import { handleOf, isShownBy, objectKeyOf } from './keyboard.ts';
import { obstaclesIn, withPinnedAbove } from './obstacles.ts';

interface BesideProps {
  readonly scene: Scene;
  /** The part of the stage that no panel covers. */
  readonly room: Rect;
  readonly children: ReactNode;
}

/** Puts its children beside the selected box, where they hide the least. They keep their size at any zoom. */
export default function Beside({ scene, room, children }: BesideProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const size = useSize(element);
  const [left, top, zoom] = useStore(({ transform }) => transform);
  const height = useStore((stage) => stage.height);
  const shown = withPinnedAbove(scene, (height - top) / zoom);
  const box = useSubject(shown);
  const area = box ? handleOf(box) : { x: scene.width / 2, y: 0, width: 1, height: 1 };
  // biome-ignore lint/correctness/useExhaustiveDependencies: it moves with its box, and not with everything else in the scene.
  useLayoutEffect(() => {
    const menu = element.current;
    if (menu === null || size === undefined) return;
    const onScreen = <T extends Rect>(one: T): T => ({
      ...one,
      x: left + one.x * zoom - room.x,
      y: top + one.y * zoom,
      width: one.width * zoom,
      height: one.height * zoom,
    });
    const subject = onScreen(area);
    const obstacles = obstaclesIn(shown).map(onScreen);
    const clear = clearHeightBeside(subject, size.width, obstacles, room);
    // What follows the menu, such as a pod's labels, scrolls rather than hide a plug or a component.
    const fitsClear = clear >= (menu.firstElementChild?.getBoundingClientRect().height ?? 0);
    const most = Math.floor(fitsClear ? clear : mostHeightBeside(subject, size.width, room));
    menu.style.maxHeight = `${most}px`;
    menu.toggleAttribute('data-scrolls', size.height >= most);
    // It stays under the pointer, unless it has grown beyond the stage or over its box.
    if (menu.matches('[data-placed]:hover')) {
      const taken = measureIn(room, menu);
      if (bottom(taken) <= room.height && !overlaps(taken, subject)) return;
    }
    const { x, y } = placeBeside(subject, { width: size.width, height: Math.min(size.height, most) }, obstacles, room);
    menu.style.translate = `${room.x + x}px ${y}px`;
    menu.dataset.placed = '';
  }, [size, room, height, left, top, zoom, area.x, area.y, area.width, area.height]);
  return (
    <div ref={element} className={styles.beside} data-has-box={box !== undefined}>
      {children}
    </div>
  );
}

/** This makes the browser lay out the whole page at once. */
function measureIn(room: Rect, menu: HTMLElement): Rect {
  const { x, y, width, height } = menu.getBoundingClientRect();
  const stage = menu.offsetParent?.getBoundingClientRect();
  return rect(x - (stage?.x ?? 0) - room.x, y - (stage?.y ?? 0), width, height);
}

/** The box from which a call is being drawn, or else the selected one. A thing that is folded away has none. */
function useSubject({ boxes }: Scene): Box | undefined {
  const selection = useView((state) => state.selection);
  const connecting = useView((state) => state.connecting);
  if (connecting !== null) return boxes.find((box) => objectKeyOf(box) === connecting);
  const showing = boxes.filter((box) => isShownBy(box, selection));
  // A pod or a node may be drawn twice: as a record, and where it runs.
  const { part } = (document.activeElement as HTMLElement | null)?.dataset ?? {};
  return showing.find(({ id }) => id === part) ?? showing.find(({ label }) => label !== undefined) ?? showing[0];
}
