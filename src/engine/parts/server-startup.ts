import { databases } from '../components/runtime/software/startup/addresses.ts';
import { start } from '../components/runtime/software/startup/index.ts';
import { checkNginx, resolveUpstreams } from '../components/runtime/software/startup/nginx.ts';
import type { Parts } from '../kernel/parts.ts';

/** Where databases listen, what their entry points do with their disks, and what nginx checks in a configuration. */
export default { databases, start, checkNginx, resolveUpstreams } satisfies Parts['server-startup'];
