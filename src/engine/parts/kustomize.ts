import type { Parts } from '../kernel/parts.ts';
import { kustomize } from '../programs/kubectl/kustomize/build.ts';

/** What `kubectl kustomize` and `-k` build. */
export default { kustomize } satisfies Parts['kustomize'];
