import type { Parts } from '../kernel/parts.ts';
import { TEST_IMAGES } from '../programs/agnhost/images.ts';
import { agnhost } from '../programs/agnhost/index.ts';
import { nnp } from '../programs/agnhost/nonewprivs.ts';

/** The images of Kubernetes' own tests, with their programs. */
export default { agnhost, nnp, images: TEST_IMAGES } satisfies Parts['agnhost'];
