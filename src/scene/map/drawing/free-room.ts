/** What is drawn late, such as an opened rule, keeps clear of what is already there. */

import { overlaps, type Rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';

/** The pods, words and signs that reach into an area. Grounds and pipes do not count. */
export const thingsIn = ({ boxes }: Sheet, area: Rect): Box[] =>
  boxes.filter((box) => (box.layer === 'item' || box.layer === 'control') && overlaps(box, area));
