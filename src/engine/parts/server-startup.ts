import { start } from '../components/runtime/software/startup/index.ts';
import { checkNginx, resolveUpstreams } from '../components/runtime/software/startup/nginx.ts';
import type { Parts } from '../kernel/parts.ts';

/** What the entry points of databases do with their disks, and what nginx checks in a configuration. */
export default { start, checkNginx, resolveUpstreams } satisfies Parts['server-startup'];
