import { assume } from './assumptions.ts';
import { isShell } from './shells.ts';
import { archiveTools } from './tools/archives.ts';
import { basicTools } from './tools/basics.ts';
import { fileTools } from './tools/files.ts';
import { baseName, print } from './tools/io.ts';
import { directly, networkTools } from './tools/network.ts';
import { ownerTools } from './tools/owners.ts';
import { runnerTools } from './tools/runners.ts';
import { systemTools } from './tools/system.ts';
import { textTools } from './tools/text.ts';
import type { Program, Programs, ShellWorld } from './world.ts';

/** The commands that come with the shell. */
export const builtins: Record<string, Program> = {
  ...basicTools,
  ...ownerTools,
  ...archiveTools,
  ...networkTools(directly),
  ...runnerTools,
  which: ([, ...names], io) => {
    const found = names.filter((name) => findsProgram(io.world, name));
    print(
      io,
      found.map((name) => `${io.world.isBusybox ? '' : '/usr'}/bin/${name}`),
    );
    return found.length === names.length ? 0 : 1;
  },
};

/** Adds tools that are too large for the engine's first script. Whoever runs a cluster does so before they are named. */
export function addTools(tools: Programs): void {
  Object.assign(builtins, tools);
}

/** In the built page these arrive later, and this is called again: see parts/deferred/shell-tools.ts. */
export const addGeneralTools = (): void => addTools({ ...textTools, ...fileTools, ...systemTools });

addGeneralTools();

/** Whether the shell knows what a program of this name does. */
export const isTool = (path: string): boolean => isShell(path) || Object.hasOwn(builtins, baseName(path));

/** Whether the world has a program of this name, be it a tool or its own. */
export const hasProgram = (world: ShellWorld, path: string): boolean => world.has?.(path) ?? isTool(path);

/** The same for a script that asks. */
export function findsProgram(world: ShellWorld, path: string): boolean {
  if (!hasProgram(world, path)) return false;
  if (world.isUnknownImage && !isTool(path)) assume(world, `the program ${path}`, 'it is assumed to be installed');
  return true;
}

/** Whether the world has this tool. */
export const hasTool = (world: ShellWorld, path: string): boolean => isTool(path) && hasProgram(world, path);
