import { imagePrograms } from '../components/runtime/image-programs.ts';
import { agnhost } from '../programs/agnhost/index.ts';

/** Puts the program of Kubernetes' test image into the engine. The image has it under two names. */
export function load(): void {
  imagePrograms.set('agnhost', agnhost).set('agnhost-2', agnhost);
}
