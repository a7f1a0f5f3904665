import { stillDrawingOf } from '../../../../scene/figure/drawing.ts';
import type { Scene } from '../../../../scene/kit/scene.ts';
import type { StillDrawing, Target } from '../picture.ts';

/** A scene for the poster, with the places where a press does something. */
export function touchableDrawingOf(scene: Scene): StillDrawing {
  const targets = scene.boxes.flatMap(({ id, label, action, selects, x, y, width, height }): Target[] => {
    const isPod = id.startsWith('Pod/') && selects !== undefined;
    if (label === undefined || !(isPod || action !== undefined)) return [];
    return [{ id, label, area: [x, y, width, height].map(Math.round) }];
  });
  return { ...stillDrawingOf(scene), targets };
}
