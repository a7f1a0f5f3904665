import { runClient } from '../components/runtime/software/database-clients.ts';
import { answerCommand } from '../components/runtime/software/databases.ts';
import type { Parts } from '../kernel/parts.ts';

/** psql, mysql, redis-cli and the other clients of databases, and the servers' answers to them. */
export default { runClient, answerCommand } satisfies Parts['database-clients'];
