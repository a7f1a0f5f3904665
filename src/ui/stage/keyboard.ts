/** The diagram is one stop for Tab, and the arrow keys move between its boxes. */
import { componentOf } from '../../model/machines/address.ts';
import type { Selection } from '../../model/state/selection.ts';
import { centre, type Rect } from '../../scene/kit/geometry.ts';
import type { Box } from '../../scene/kit/scene.ts';
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from '../session/per-session.ts';
import { selectionId } from '../session/view.ts';

/** The box that Tab comes to. */
export const tabStopStore = perSession(() => createImmerStore({ id: 'apiserver' }));

/** Buttons are reached by Tab as they are anywhere else, except those of which every node or wire has one. */
export const hasOwnTabStop = ({ id, action, marks }: Box): boolean =>
  id.startsWith('plug/zone/') ||
  (action !== undefined && marks.length > 0 && action.do !== 'power' && action.do !== 'heal');

/** The boxes between which the arrow keys move. A slider or a text field needs those keys itself. */
export const isWalkable = ({ label, action }: Box): boolean =>
  label !== undefined && !/^(drag|type)$/.test(action?.do ?? '');

/** Whether a box shows what is selected. A part's card stands for all its processes. */
export function isShownBy({ id, selects }: Box, selection: Selection | null): boolean {
  if (selects === undefined || selection === null) return false;
  if (selection.type === 'component' && selects.type === 'component' && selects.actor === undefined)
    return selects.address === selection.address || id === componentOf(selection.address);
  if (selection.type === 'machine' && id === `node/${selection.name}`) return true;
  return selectionId(selects) === selectionId(selection);
}

/** Where a box takes the focus, in the scene's coordinates. */
export const handleOf = ({ handle, x, y, width, height }: Box): Rect =>
  handle === undefined ? { x, y, width, height } : { ...handle, x: x + handle.x, y: y + handle.y };

/** The nearest box in the direction of an arrow key; undefined at the edge of the diagram. */
export function neighbour(boxes: readonly Box[], from: Box, key: string): Box | undefined {
  const start = handleOf(from);
  const isUpright = key === 'ArrowUp' || key === 'ArrowDown';
  const sign = key === 'ArrowUp' || key === 'ArrowLeft' ? -1 : 1;
  const span = (area: Rect, isAlong: boolean): [number, number] =>
    isUpright === isAlong ? [area.y, area.y + area.height] : [area.x, area.x + area.width];
  const gap = (one: [number, number], other: [number, number]): number =>
    Math.max(0, Math.max(one[0], other[0]) - Math.min(one[1], other[1]));
  let best: Box | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const box of boxes) {
    const area = handleOf(box);
    const [ahead, aside] = isUpright
      ? [centre(area).y - centre(start).y, centre(area).x - centre(start).x]
      : [centre(area).x - centre(start).x, centre(area).y - centre(start).y];
    const isBeyond =
      sign > 0 ? span(area, true)[0] >= span(start, true)[1] - 4 : span(area, true)[1] <= span(start, true)[0] + 4;
    if (box === from || !isBeyond) continue;
    // A detour counts for more than the distance ahead, so the keys stay in their row or column while they can.
    const cost =
      gap(span(start, true), span(area, true)) +
      4 * gap(span(start, false), span(area, false)) +
      (Math.abs(ahead) + Math.abs(aside)) / 50;
    if (cost < least) [best, least] = [box, cost];
  }
  return best;
}

/** The key of the object that a box stands for, if it stands for one. */
export const objectKeyOf = ({ id, selects }: Box): string => (selects?.type === 'object' ? selects.key : id);
