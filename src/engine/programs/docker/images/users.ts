import type { Run } from '../../laptop/program.ts';
import { type LaptopContainer, laptopContainers } from '../laptop-containers.ts';
import type { LocalImage } from '../local-images.ts';

/** The laptop's containers that were made from an image, whether or not they run. */
export type Users = (image: LocalImage) => readonly LaptopContainer[];

export function* containersOf(): Run<Users> {
  const all = yield* laptopContainers();
  return ({ id }) => all.filter(({ imageId }) => imageId === id);
}
