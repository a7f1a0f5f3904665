import { warn } from '../../../os/shell/assumptions.ts';
import { quoted } from '../../../os/shell/state.ts';
import { readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { askMachine, type Run, runCommand } from '../program.ts';

export const SSH: Usage = { options: 'l= n', implied: 't T q 4', ignored: 'i= o= p= F= A v', endsAtOperand: true };

/** `ssh NODE [COMMAND]`: a shell as root on one of the cluster's machines. */
export function* ssh(argv: readonly string[], io: Io): Run {
  const { operands, has, value } = readCommandLine(argv, io, SSH);
  const [destination, ...words] = operands;
  const fail = (why: string): number => {
    io.err(why);
    return 255;
  };
  if (destination === undefined) return fail('usage: ssh NODE [command]');
  const [, user = value('l') ?? 'root', name = ''] = /^(?:(.*)@)?(.*)$/s.exec(destination) ?? [];
  const host = yield* askMachine(io.world.wallNow, { kind: 'find', name });
  if (!host) return fail(`ssh: Could not resolve hostname ${name}: Name or service not known`);
  if (!(yield* askMachine(io.world.wallNow, { kind: 'find', name }, host)))
    return fail(`ssh: connect to host ${name} port 22: Connection timed out`);
  if (user !== 'root') warn(io, `the user ${user} on a node`, 'you are root there');
  const command = words.join(' ').replace(/^-- /, '');
  const input = has('n') ? '' : io.isPiped ? io.input() : undefined;
  return yield* runOnMachine(io, host, isLogin(command) ? '' : command, input);
}

/** Whether a command line only asks for a shell. */
export const isLogin = (command: string): boolean => /^((\/bin\/)?(ba)?sh)?$/.test(command);

/** Without a command, the shell there reads its commands from the input, or else from the terminal. */
export function* runOnMachine(io: Io, host: string, command: string, input: string | undefined): Run {
  if (command === '' && input === undefined) return (yield { ask: 'login', host }) as number;
  const fed = input ? `${quoted(['printf', '%s', input])} | {\n${command}\n}` : command;
  const { out, code } = yield* runCommand(command ? fed : (input ?? ''), host);
  io.out(out);
  return code;
}
