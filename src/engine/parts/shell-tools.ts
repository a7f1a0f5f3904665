import { python, translated } from '../components/runtime/software/python.ts';
import { worldOf } from '../components/runtime/world.ts';
import type { Parts } from '../kernel/parts.ts';
import { jobCommands } from '../os/shell/job-commands.ts';
import { jobPipes } from '../os/shell/job-pipes.ts';
import { runShell } from '../os/shell/run.ts';
import { timing } from '../os/shell/timing.ts';
import { archiveTools } from '../os/shell/tools/archives.ts';
import { fileTools } from '../os/shell/tools/files.ts';
import { diagnosticTools } from '../os/shell/tools/netcat.ts';
import { directly, networkTools } from '../os/shell/tools/network.ts';
import { ownerTools } from '../os/shell/tools/owners.ts';
import { systemTools } from '../os/shell/tools/system.ts';
import { textTools } from '../os/shell/tools/text.ts';

/** What runs a container's scripts, and the tools that only a script or a typed command can name, such as awk, curl and ps. */
export default {
  runShell,
  worldOf,
  python,
  translated,
  timing,
  jobCommands,
  jobPipes,
  tools: {
    ...ownerTools,
    ...archiveTools,
    ...textTools,
    ...fileTools,
    ...systemTools,
    ...networkTools(directly),
    ...diagnosticTools(directly),
  },
} satisfies Parts['shell-tools'];
