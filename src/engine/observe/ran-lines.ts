import type { RanLine } from '../../model/protocol/ran-line.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { ranLinesOf } from '../programs/laptop/ran-lines.ts';
import { kubectlIn } from './refused-objects.ts';

/** The last command lines of a terminal, oldest first, with the commands that the shell has run for each. */
export const ranLinesIn = (kernel: Kernel, terminal: string): readonly RanLine[] =>
  ranLinesOf(kubectlIn(kernel)?.laptop, terminal);

/** When a typed command last changed more than its own shell, or may have. */
export const lastTypedWriteAt = (kernel: Kernel): number | undefined => kubectlIn(kernel)?.laptop?.forDisplay?.wroteAt;
