import { Failure } from './failure.ts';
import type { Assumption, Io, ShellWorld } from './world.ts';

/** Begins every line in which the model speaks of itself. */
export const OWN_PREFIX = 'orrery: ';

export const sentenceOf = ({ unknown, outcome }: Assumption): string => `${unknown} is not modelled; ${outcome}`;

/** Ends a command that asks for something that the model does not have. */
export class NotModelled extends Failure {
  constructor(readonly unknown: string) {
    super(`${unknown} is not modelled`);
  }
}

/** The line with which a command fails. */
export const complaintOf = (name: string, failure: Failure): string =>
  (failure instanceof NotModelled ? OWN_PREFIX : `${name}: `) + failure.message;

/** A container's script goes on with the outcome, and its log says so. A command that a person has typed fails. */
export function assume(world: ShellWorld, unknown: string, outcome: string): void {
  if (!world.assume) throw new NotModelled(unknown);
  world.assume({ unknown, outcome });
}

/** As `assume`, for output that the model cannot know. The shell remembers if the script has wanted to read it. */
export function assumeOutput(io: Io, unknown: string, outcome: string): void {
  assume(io.world, unknown, outcome);
  if (io.isCaptured && !io.isDiscarded) io.missOutput(unknown);
}

/** As `assume`, where the result is of use also to a person: they get it, with a warning. */
export function warn(io: Io, unknown: string, outcome: string): void {
  if (io.world.assume) io.world.assume({ unknown, outcome });
  else io.err(OWN_PREFIX + sentenceOf({ unknown, outcome }));
}

export const SUCCEEDS = 'it is assumed to succeed without output';

/** Whether a path that the model does not know is taken to exist. */
export function isAssumed(io: Io, path: string): boolean {
  if (!io.world.mayHave(io.path(path))) return false;
  assume(io.world, `the file ${io.path(path)}`, 'it is assumed to exist and to be empty');
  return true;
}
