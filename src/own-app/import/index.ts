/** The import of a repository. The page loads it on first use, as a part. */
import type { Parts } from '../../engine/kernel/parts.ts';
import { planRequested } from './plan.ts';
import { runImport } from './run.ts';

export default { planRequested, runImport } satisfies Parts['import'];
