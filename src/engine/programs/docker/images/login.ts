/** `docker login` and `logout`. Only the user's name is kept. Source: docker/cli cli/command/registry and registry.go */
import { OWN_PREFIX } from '../../../os/shell/assumptions.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { Options } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import { type ProcessEvent, type Run, recall, remember, type TerminalWorld } from '../../laptop/program.ts';
import { fail } from '../../node-tools/tool.ts';

export const HUB = 'https://index.docker.io/v1/';
const NOTE = 'docker/logins';

/** The names of users, by registry. */
export function* logins(): Run<Readonly<Record<string, string>>> {
  return ((yield* recall(NOTE)) ?? {}) as Record<string, string>;
}

function serverOf(address = ''): string {
  const host = address.replace(/^https?:\/\/|\/.*/g, '');
  return /^(((index|registry-1)\.)?docker\.io)?$/.test(host) ? HUB : host;
}

function problemOf({ has, value }: Options): string | undefined {
  if (has('password-stdin') && has('password'))
    return 'conflicting options: cannot specify both --password and --password-stdin';
  if (has('password-stdin') && !has('username')) return 'the --password-stdin option requires --username to be set';
  if (value('username') === '') return 'username is empty';
  return value('password') === '' ? 'password is empty' : undefined;
}

export function* login(io: Io<TerminalWorld>, options: Options): Run {
  const { operands, has, value } = options;
  const problem = problemOf(options);
  if (problem) return fail(io, problem);
  const server = serverOf(operands[0]);
  const earlier = new Map(Object.entries(yield* logins())).get(server);
  let user = value('username');
  const hasPassword = has('password', 'password-stdin');
  if (has('password')) io.err('WARNING! Using --password via the CLI is insecure. Use --password-stdin.');
  if (has('password-stdin') && (!io.isPiped || io.input().trim() === '')) return fail(io, 'password is empty');
  if (earlier !== undefined && user === undefined && !hasPassword) {
    io.err(`Authenticating with existing credentials... [Username: ${earlier}]\n`);
    return print(io, ['Login Succeeded']);
  }
  if ((user === undefined || !hasPassword) && (io.isPiped || !io.world.hasOpenInput))
    return fail(io, 'error: cannot perform an interactive login from a non-TTY device');
  if (!hasPassword) io.err(`${OWN_PREFIX}the registries of this model accept any password, so do not type a real one.`);
  user ??= (yield* answerTo(io, earlier ? `Username (${earlier}): ` : 'Username: ', false)) || earlier;
  if (user === undefined) return fail(io, 'error: username is required');
  if (!hasPassword && (yield* answerTo(io, 'Password: ', true)) === '') return fail(io, 'error: password is required');
  yield* remember(NOTE, { ...(yield* logins()), [server]: user.trim() });
  return print(io, ['Login Succeeded']);
}

function* answerTo(io: Io, prompt: string, isHidden: boolean): Run<string> {
  io.out(prompt);
  const event = (yield { ask: 'next', line: true, ...(isHidden && { isHidden }) }) as ProcessEvent;
  return event.type === 'line' ? (event.text?.trim() ?? '') : '';
}

export function* logout(io: Io, { operands }: Options): Run {
  const server = serverOf(operands[0]);
  const { [server]: _gone, ...others } = yield* logins();
  yield* remember(NOTE, others);
  return print(io, [`Removing login credentials for ${server}`]);
}
