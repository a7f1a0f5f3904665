import { type ReactNode, useEffect, useState } from 'react';
import { isForPicture } from '../../../../lessons/format/tasks.ts';
import { isNamed } from '../../../../model/shown-parts.ts';
import { bottom, type Rect, rect, right } from '../../../../scene/kit/geometry.ts';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import styles from './picture.module.css';

/** More rings than this would point at nothing. */
const MOST_RINGS = 4;
/** Rings that are closer than this would cross. */
const APART = 20;

type Ring = Rect & { readonly id: string };

/** Rings the controls of a task that is done in the picture, until the reader has tried one. */
export function Pointers({ scene }: { readonly scene: Scene }): ReactNode {
  const stop = useLesson(stopOf);
  const task = useLesson((state) => (isAsking(state) ? undefined : stopOf(state)?.tasks?.[openTaskOf(state)]));
  const [triedIn, setTriedIn] = useState<string>();
  useEffect(() => {
    const note = ({ target }: Event): void => {
      const part = target instanceof Element ? target.closest<HTMLElement>('[data-part]')?.dataset.part : undefined;
      if (scene.boxes.some(({ id, action }) => action && id === part)) setTriedIn(task?.text);
    };
    addEventListener('click', note, true);
    return () => removeEventListener('click', note, true);
  }, [task, scene]);
  if (!stop || !task || task.text === triedIn || !isForPicture(stop, task)) return null;
  const names = [task.touch, stop.touch].find((ids) => typeof ids === 'object') ?? [];
  // Where a stop has a switch, that is for the tasks that break or heal, and the other controls are for the rest.
  const isSwitch = (id: string): boolean => id.startsWith('switch/');
  const needsSwitch =
    names.some(isSwitch) &&
    task.solution.some((step) => typeof step === 'object' && ('break' in step || 'heal' in step));
  const controls = scene.boxes.filter(({ id, action }) => action && isNamed(names, id) && isSwitch(id) === needsSwitch);
  if (controls.length > MOST_RINGS) return null;
  return ringsAround(controls).map(({ id, x, y, width, height }) => (
    <i key={id} className={styles.pointer} data-ringed={id} style={{ left: x, top: y, width, height }} />
  ));
}

/** Neighbours, such as − and +, share a ring. */
function ringsAround(controls: readonly Ring[]): Ring[] {
  const rings: Ring[] = [];
  for (const one of controls) {
    const near = rings.find(
      (ring) => Math.max(ring.x - right(one), one.x - right(ring), ring.y - bottom(one), one.y - bottom(ring)) < APART,
    );
    if (near === undefined) rings.push({ ...one });
    else {
      const x = Math.min(near.x, one.x);
      const y = Math.min(near.y, one.y);
      Object.assign(near, rect(x, y, Math.max(right(near), right(one)) - x, Math.max(bottom(near), bottom(one)) - y));
    }
  }
  return rings;
}
