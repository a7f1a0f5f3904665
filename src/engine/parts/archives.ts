import type { Parts } from '../kernel/parts.ts';
import { REAL_ARCHIVE_TOOLS } from '../programs/helm/archive-tools.ts';
// What it shares with the terminal stays in that script.
import './terminal.ts';

/** tar and gzip for real archives, such as charts. */
export default { programs: REAL_ARCHIVE_TOOLS } satisfies Parts['archives'];
