import { JsonPathError } from '../../api/jsonpath.ts';
import { JsonPatchError } from '../../api/patch/json-patch.ts';
import { StrategicMergeError } from '../../api/patch/strategic-merge-patch.ts';
import { Failure as BadPattern } from '../../os/shell/failure.ts';
import type { Io } from '../../os/shell/world.ts';
import { PatchError } from '../api-client/patch-type.ts';
import { invocationOf, type Run, type TerminalWorld } from '../laptop/program.ts';
import { commandOf } from './commands.ts';
import { Failure, wrong } from './failure.ts';
import { parseFlags } from './flags.ts';
import { globalHelp, helpOf, unknownCommand } from './help.ts';
import { Kubectl } from './kubectl.ts';
import { applyDefaults, commandLineOf, readPreferences } from './preferences.ts';
import { VERBS } from './verbs.ts';

/** What the libraries throw at a user's template or patch. */
const MISTAKES = [JsonPathError, JsonPatchError, StrategicMergeError, PatchError, BadPattern];

/** kubectl, the program: reads a command line, asks the API server, prints. Source: staging/src/k8s.io/kubectl/pkg/cmd */
export function* kubectl(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const invocation = invocationOf(argv, io);
  const { version } = invocation;
  try {
    const { command, rest, preference } = commandLineOf(invocation, yield* readPreferences(invocation, io.world));
    if (command === '' && /^(?!-|help$|options$)./.test(rest[0] ?? ''))
      throw unknownCommand(rest[0] as string, version);
    const flags = parseFlags(command, rest, version);
    if (preference !== undefined) applyDefaults(flags, preference);
    for (const remark of flags.remarks) invocation.err(`${remark}\n`);
    const act = (!flags.isOn('help') && VERBS[command]) || help;
    const result = act(new Kubectl(invocation, command, flags));
    return typeof result === 'number' ? result : yield* result;
  } catch (thrown) {
    const error = MISTAKES.some((kind) => thrown instanceof kind) ? wrong((thrown as Error).message) : thrown;
    if (!(error instanceof Failure)) {
      // A program that breaks prints why and ends, as in Go; the cluster goes on.
      io.err(`panic: ${error instanceof Error ? error.message : String(error)}`);
      return 2;
    }
    if (error.message !== '')
      invocation.err(
        error.message.endsWith('\n') && error.status?.reason !== 'Invalid' ? error.message : `${error.message}\n`,
      );
    return error.code;
  }
}

/** For `--help`, and for a command that only has others under it. */
function help(kubectl: Kubectl): number {
  const { command, args, flags } = kubectl;
  const { version } = kubectl.invocation;
  const [word, ...rest] = args;
  if (word === undefined || (command !== '' && flags.isOn('help'))) kubectl.out(helpOf(command, version));
  else if (command !== '') throw kubectl.usage(`unknown command ${JSON.stringify(args.join(' '))}`);
  else if (word === 'help') kubectl.out(helpOf(commandOf(rest, version).command, version));
  else if (word === 'options') kubectl.out(globalHelp(version));
  else throw unknownCommand(word, version);
  return command === '' || flags.isOn('help') ? 0 : 1;
}
