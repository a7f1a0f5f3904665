import type { MachineConfig } from '../../components/machine/messages.ts';
import type { Message } from '../../kernel/types.ts';
import type { Site } from '../../traffic/packets/site.ts';
import type { ToolResult } from '../laptop/errands.ts';

/** Somebody is logged in as root on a machine, and sees all that is on it. */
export interface Visit extends Site {
  readonly config: MachineConfig;
  /** Says something to a process of the machine, as a consequence of what was typed. */
  tell<Said extends Message['body']>(component: string, body: Said, afterMs?: number): void;
}

export type Tool = (visit: Visit, argv: readonly string[]) => ToolResult;

export const lines = (list: readonly string[]): ToolResult => ({ out: list.map((line) => `${line}\n`).join('') });
export const failure = (why: string, code = 1): ToolResult => ({ err: `${why}\n`, code });
/** The honest sentence for the rest of a tool. */
export const only = (tool: string, what: string): ToolResult => failure(`${tool}: this model has only ${what}.`);
