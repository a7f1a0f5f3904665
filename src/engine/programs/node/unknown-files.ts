/** A program that nobody has described may have put an app into a container. Its start is then assumed, not refused. */
import { type ContainerWorld, runSoftware } from '../../components/runtime/world.ts';
import { UNKNOWN_FILE } from '../../os/shell/program-files.ts';
import type { Io, Run } from '../../os/shell/world.ts';

/** Ends a package manager whose package.json may be there. */
export class UnknownProject extends Error {}

export const isUnknownFile = ({ world }: Io, path: string): boolean =>
  (world as Partial<ContainerWorld>).driveNode !== undefined && world.mayHave(path);

export const runUnknown = (argv: readonly string[], io: Io): Run => runSoftware(argv, io as Io<ContainerWorld>);

const RUNS_TEXT = /^(-[ep]|-pe|--(eval|print)(=.*)?)$/s;
const TAKES_VALUE = /^(-r|--(require|import|env-file|env-file-if-exists|input-type))$/;

/** Whether the arguments of `node` name a script that the model lacks, and that may be there all the same. */
export function hasUnknownScript(args: readonly string[], io: Io): boolean {
  const at = args.findIndex((word, index) => !word.startsWith('-') && !TAKES_VALUE.test(args[index - 1] ?? ''));
  if (at < 0 || args.slice(0, at).some((word) => RUNS_TEXT.test(word))) return false;
  const paths = ['', '.js', '/package.json', '/index.js'].map((ending) => io.path(args[at] + ending));
  const texts = paths.flatMap((path) => io.world.peekFile(path) ?? []);
  // A build copies a stand-in for the bundle or the directory that an unknown program would have made.
  if (texts.length > 0) return texts.every((text) => text === UNKNOWN_FILE);
  const { isBuiltUnseen } = io.world as Partial<ContainerWorld>;
  return paths.some((path) => isUnknownFile(io, path) || isBuiltUnseen?.(path));
}
