import { ON_DEMAND_SCHEMAS } from '../api/generated/on-demand-schemas.ts';
import { BEHAVIOURS } from '../api/kinds/on-demand/index.ts';
import type { Parts } from '../kernel/parts.ts';

/** The kinds that few clusters use. */
export default { schemas: ON_DEMAND_SCHEMAS, behaviours: BEHAVIOURS } satisfies Parts['rare-kinds'];
