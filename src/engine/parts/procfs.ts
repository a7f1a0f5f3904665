import { enterNode, runOnNode } from '../components/runtime/procfs/enter-node.ts';
import { kernelFile, nodeKernelFile } from '../components/runtime/procfs/index.ts';
import { inspect } from '../components/runtime/procfs/inspect.ts';
import { procfs } from '../components/runtime/system-files.ts';
import { addTools } from '../os/shell/builtins.ts';
import { hexdump } from '../os/shell/tools/hexdump.ts';

/** Gives containers their /proc and /sys, and the tools with which people look around in one. */
export function load(): void {
  Object.assign(procfs, {
    ...{ file: kernelFile, nodeFile: nodeKernelFile, runOnNode },
    tool: (state, container, name) =>
      name === 'chroot' || name === 'nsenter'
        ? enterNode(state, container)
        : (argv, io) => inspect(state, container, argv, io),
  } satisfies typeof procfs);
  addTools({ hexdump });
}
