import { kernelFile, nodeKernelFile } from '../components/runtime/procfs/index.ts';
import { inspect } from '../components/runtime/procfs/inspect.ts';
import { procfs } from '../components/runtime/system-files.ts';
import { addTools } from '../programs/shell/builtins.ts';
import { hexdump } from '../programs/shell/tools/hexdump.ts';

/** Gives containers their /proc and /sys, and the tools with which people look around in one. */
export function load(): void {
  Object.assign(procfs, { file: kernelFile, nodeFile: nodeKernelFile, inspect } satisfies typeof procfs);
  addTools({ hexdump });
}
