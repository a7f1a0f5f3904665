import type { RanLine } from '../../model/protocol/ran-line.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { foregroundOf } from '../programs/laptop/foreground.ts';
import { ranLinesOf } from '../programs/laptop/ran-lines.ts';
import { kubectlIn } from './refused-objects.ts';

/** The last command lines of a terminal, oldest first, with the commands that the shell has run for each. */
export const ranLinesIn = (kernel: Kernel, terminal: string): readonly RanLine[] =>
  ranLinesOf(kubectlIn(kernel)?.laptop, terminal);

/** When a typed command last changed more than its own shell, or may have. */
export const lastTypedWriteAt = (kernel: Kernel): number | undefined => kubectlIn(kernel)?.laptop?.forDisplay?.wroteAt;

/** How many typed commands have changed the cluster so far. */
export const changingCommandsIn = (kernel: Kernel): number => kubectlIn(kernel)?.laptop?.forDisplay?.changes ?? 0;

/** A line that runs the very same command so often is a loop. */
const LOOP_ROUNDS = 3;

/** Whether what runs at a terminal is there to be watched: it follows changes or logs, serves a port, or is a loop. */
export function isWatchedAt(kernel: Kernel, terminal: string): boolean {
  const laptop = kubectlIn(kernel)?.laptop;
  const { ask, ports } = laptop?.processes.get(foregroundOf(laptop, terminal) ?? '') ?? {};
  if (ports !== undefined || (ask?.ask === 'next' && ask.forDisplay === 'watch')) return true;
  const commands = ranLinesOf(laptop, terminal).at(-1)?.commands ?? [];
  const own = commands.filter(({ shell }) => shell === terminal).map(({ argv }) => argv.join(' '));
  return own.filter((words) => words === own.at(-1)).length >= LOOP_ROUNDS;
}

/** Whether the program at a terminal shows what a command in a container prints. */
export function isInContainerAt(kernel: Kernel, terminal: string): boolean {
  const laptop = kubectlIn(kernel)?.laptop;
  const foreground = laptop && foregroundOf(laptop, terminal);
  return [...(laptop?.streams.values() ?? [])].some(
    (one) => one.process === foreground && one.forDisplay === 'session',
  );
}
