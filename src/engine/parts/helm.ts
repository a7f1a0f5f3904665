import type { Parts } from '../kernel/parts.ts';
import { helm, helmCompletions } from '../programs/helm/index.ts';

/** Helm, on the laptop and the nodes. */
export default { programs: { helm }, completions: helmCompletions } satisfies Parts['helm'];
