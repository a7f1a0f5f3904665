/** The commands that name one of the laptop's containers. Source: docker/cli cli/command/container at v29 */
import { durationMs } from '../../../api/go-duration.ts';
import { timeOf } from '../../../api/time.ts';
import { parseImageReference } from '../../../components/runtime/image-reference.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { Options } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import { type Run, type TerminalWorld, type } from '../../laptop/program.ts';
import { fail } from '../../node-tools/tool.ts';
import { DaemonError } from '../containers.ts';
import { codeOf } from '../daemon/lifecycle.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { keepImage } from '../local-images.ts';
import { top } from './activity.ts';
import { askDaemon, attach, converse, NO_TERMINAL, openCall } from './client.ts';
import { readInteger, readSignal, readVariables } from './options.ts';

/** `named` is the operand that has named the container, which most commands print when they are done. */
type Command = (io: Io<TerminalWorld>, one: LaptopContainer, line: Options, named: string) => Run;

export const COMMANDS: Readonly<Record<string, Command>> = {
  *start(io, { id, spec }, { has, operands }, named) {
    if (!has('attach', 'interactive')) {
      yield* askDaemon('start', { id });
      return print(io, [named]);
    }
    if (operands.length > 1) return fail(io, 'you cannot start and attach multiple containers at once');
    return yield* attach(io, id, has('interactive') && spec.isInteractive, spec.hasTty);
  },
  *attach(io, { id, spec, state }) {
    if (state !== 'running') return fail(io, 'cannot attach to a stopped container, start it first');
    if (spec.isInteractive && spec.hasTty && io.isPiped) return fail(io, NO_TERMINAL);
    return yield* attach(io, id, spec.isInteractive, spec.hasTty);
  },
  *stop(io, { id }, line, named) {
    yield* stop(id, line, 'stop');
    return print(io, [named]);
  },
  *restart(io, { id }, line, named) {
    yield* stop(id, line, 'restart');
    yield* askDaemon('start', { id });
    return print(io, [named]);
  },
  *kill(io, { id }, { value }, named) {
    yield* askDaemon('kill', { id, signal: readSignal(value('signal') ?? 'KILL') });
    return print(io, [named]);
  },
  *rm(io, { id }, { has }, named) {
    yield* askDaemon('remove', { id, isForced: has('force'), withVolumes: has('volumes') });
    return print(io, [named]);
  },
  *wait(io, { id }) {
    const { exitCode } = yield* askDaemon('wait', { id });
    return print(io, [String(exitCode)]);
  },
  *rename(_io, { id }, { operands: [, name = ''] }) {
    yield* askDaemon('rename', { id, name });
    return 0;
  },
  *logs(io, { id }, { has, value }) {
    const tail = value('tail') ?? 'all';
    const stream = yield* openCall('logs', {
      id,
      // Docker shows all lines for any other value.
      tail: /^\d+$/.test(tail) ? Number(tail) : undefined,
      since: readTime(io, 'since', value('since')),
      until: readTime(io, 'until', value('until')),
      timestamps: has('timestamps'),
      follows: has('follow') && !has('until'),
    });
    yield* converse(io, stream);
    return 0;
  },
  *commit(io, { id }, { operands: [, wanted], values }) {
    const name = wanted === undefined ? undefined : parseImageReference(wanted);
    if (name?.ok === false) return fail(io, name.error);
    const image = yield* askDaemon('commit', { id, changes: values('change') });
    yield* keepImage({ id: image.id, names: name ? [name.name] : [], content: image });
    return print(io, [image.id]);
  },
  exec,
  top,
};

function* stop(id: string, { value }: Options, by: 'stop' | 'restart'): Run<void> {
  const signal = value('signal');
  const seconds = readInteger(value('timeout'), '-t, --timeout');
  yield* askDaemon('stop', { id, by, seconds, signal: signal && readSignal(signal) });
}

/** A time, or so long ago. */
function readTime(io: Io, option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d{5,}/.test(text)) throw new NotModelled(`a Unix time in --${option}`);
  const agoMs = durationMs(text);
  const at =
    agoMs === undefined
      ? (timeOf(text) ?? timeOf(`${text}Z`) ?? timeOf(`${text}T00:00:00Z`))
      : io.world.wallNow - agoMs;
  if (at === undefined)
    throw new Failure(`invalid value for "${option}": failed to parse value as time or duration: "${text}"`);
  return at;
}

function* exec(io: Io<TerminalWorld>, { id }: LaptopContainer, line: Options): Run {
  const { has, value, operands } = line;
  const takesInput = has('interactive') && !has('detach');
  if (takesInput && has('tty') && io.isPiped) return fail(io, NO_TERMINAL);
  const takesLines = takesInput && !io.isPiped && io.world.hasOpenInput === true;
  const hasTty = takesLines && has('tty');
  const stream = yield* openCall('exec', {
    id,
    command: operands.slice(1),
    env: readVariables(io, line),
    cwd: value('workdir'),
    user: value('user'),
    hasTty,
    isDetached: has('detach'),
    input: takesInput && io.isPiped ? io.input() : undefined,
    size: io.world.size,
  });
  if (!takesLines && !(takesInput && io.isPiped)) yield* type(stream, {});
  try {
    return (yield* converse(io, stream, { takesLines, hasTty })).exitCode ?? 0;
  } catch (error) {
    if (!(error instanceof DaemonError && error.why.startsWith('OCI runtime'))) throw error;
    io.err(error.why);
    return codeOf(error.why, 126);
  }
}
