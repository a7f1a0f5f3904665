import { withImage } from '../components/runtime/built/container.ts';
import { imageOfBuilt } from '../components/runtime/built/image.ts';
import { addPulled, planPull } from '../components/runtime/built/pulls.ts';
import { changeImages } from '../components/runtime/built/store.ts';
import type { Parts } from '../kernel/parts.ts';

/** How a node holds and starts the images that come from the laptop. */
export default { imageOfBuilt, withImage, changeImages, planPull, addPulled } satisfies Parts['built-images'];
