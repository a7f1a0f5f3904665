import type { Body, Message } from '../../kernel/types.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { MachineRequest } from '../../os/node/machine-requests.ts';
import { Failure } from '../../os/shell/failure.ts';
import type { Io, ShellWorld } from '../../os/shell/world.ts';
import type { Site } from '../../packets/site.ts';

/** A machine as root sees it. */
export interface NodeWorld extends ShellWorld {
  readonly kernel: Site['kernel'];
  readonly site: Site;
  readonly config: MachineConfig;
  /** The request that has brought the command. */
  readonly request: Message<MachineRequest>;
  /** The command goes on, and its result is sent later. */
  defer(): void;
  /** Says something to a process of the machine, as a consequence of what was typed. */
  tell(component: string, body: Body, afterMs?: number): void;
}

export type NodeIo = Io<NodeWorld>;

/** Ends with a line that has no name in front. */
export function fail(io: Io, why: string, code = 1): number {
  io.err(why);
  return code;
}

/** For the rest of a tool. */
export const only = (what: string): Failure => new Failure(`this model has only ${what}.`);

/** The value of an option that takes a number. */
export function wholeNumber(text: string, option: string): number {
  if (!/^[-+]?\d{1,9}$/.test(text)) throw new Failure(`invalid value "${text}" for ${option}`);
  return Number(text);
}
