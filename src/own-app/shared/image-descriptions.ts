/** The ConfigMap in which an import and a drill describe the images that the model does not know. */

import type { Fields } from '../../model/api/unvalidated.ts';

export const IMAGES = 'orrery-images';

/** The key of an image's description in that ConfigMap. */
export const keyOfImage = (image: string): string => image.replace(/[^\w.-]/g, '_');

/** Adds to what an `earlier` description has assumed about an image. */
export function descriptionOf(image: string, earlier: Fields, added: object): string {
  const { ports, assumeHealthy, startMs } = earlier;
  return JSON.stringify({ image, ports, assumeHealthy, inherit: true, startMs, ...added });
}
