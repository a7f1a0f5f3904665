import { addImages } from '../components/runtime/catalogue.ts';
import { imagePrograms } from '../components/runtime/image-programs.ts';
import { TEST_IMAGES } from '../programs/agnhost/images.ts';
import { agnhost } from '../programs/agnhost/index.ts';
import { nnp } from '../programs/agnhost/nonewprivs.ts';
import * as procfs from './procfs.ts';

/** Puts the images of Kubernetes' own tests into the engine, with their programs. agnhost has two names in its image. */
export function load(): void {
  procfs.load();
  addImages(TEST_IMAGES);
  imagePrograms.set('agnhost', agnhost).set('agnhost-2', agnhost).set('nnp', nnp);
}
