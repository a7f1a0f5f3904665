/** The design system's pixels in the units of a sheet, whose `SMALL` type is `TYPE.s` on a desktop. */

import { TYPE } from '../scales.ts';
import { SMALL } from './type.ts';

export const px = (pixels: number): number => Math.round((100 * pixels * SMALL) / TYPE.s) / 100;

/** Small print, which nobody needs to follow a story. Where type must not be that small, `text` makes it `SMALL`. */
export const FINE = px(TYPE.xs);
