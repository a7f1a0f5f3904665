import { runClient } from '../components/runtime/software/database-clients.ts';
import type { Parts } from '../kernel/parts.ts';

/** psql, mysql, redis-cli and the other clients of databases. */
export default { runClient } satisfies Parts['database-clients'];
