import { UNKNOWN_IMAGE } from '../../components/runtime/image.ts';
import { serves } from '../../components/runtime/software/behaviour.ts';
import type { ContainerWorld } from '../../components/runtime/world.ts';
import { assume, NotModelled } from '../../os/shell/assumptions.ts';
import { print, read } from '../../os/shell/tools/io.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import type { Order, Report } from './drive.ts';
import { advance } from './machine/index.ts';
import { FILES_FULL, LIMITS, TOO_LONG_IN_ALL } from './machine/limits.ts';
import type { NodeOutput, NodeStart, NodeSystem } from './protocol.ts';
import { filesForNode, noteOfLimit, type Quota, unixMs } from './system.ts';
import { hasUnknownScript, runUnknown } from './unknown-files.ts';

/** For an image that does not say which it has. */
const USUAL_VERSION = '22.21.1';

export const nodeVersionOf = (io: Io): string => `v${io.get('NODE_VERSION') ?? USUAL_VERSION}`;

/** What the command keeps between two waits. It begins again after each, so a restored one replays only that turn. */
interface Carried {
  readonly app: string;
  readonly signal?: string;
}

/** The command `node`. */
export function* node(argv: readonly string[], io: Io): Run {
  const carried = io.carried as Carried | undefined;
  if (carried) return yield* follow(io, carried);
  let args = argv.slice(1);
  if (args[0] === '-v' || args[0] === '--version') return print(io, [nodeVersionOf(io)]);
  if (args.length === 0 || args[0] === '-') {
    if (io.world.hasOpenInput && !io.world.hasOpenPipe && !io.isPiped) return yield* prompt(argv, io);
    const script = read(io);
    if (script.trim() === '') return 0;
    args = ['-e', script, ...args.slice(1)];
  }
  if (hasUnknownScript(args, io)) return yield* runUnknown(argv, io);
  const { own: pid, shell } = io.pids();
  const start: NodeStart = {
    is: 'start',
    args,
    env: Object.fromEntries(io.env().map((pair) => pair.split(/=(.*)/s, 2))),
    cwd: io.cwd,
    hostname: io.world.hostname,
    address: io.world.devices?.()[0]?.address.split('/')[0] ?? '127.0.0.1',
    pid,
    version: nodeVersionOf(io),
  };
  const hasRuntime = (io.world as Partial<ContainerWorld>).driveNode !== undefined;
  return hasRuntime ? yield* follow(io, { start, argv, shell, isLogged: io.isLogged() }) : yield* runToEnd(start, io);
}

function* prompt(argv: readonly string[], { world }: Io): Run {
  assume(world, `the prompt of ${argv[0]}`, 'it is assumed to run until it gets a signal');
  const program = { ...serves({ image: UNKNOWN_IMAGE, argv }), onTerm: 0 };
  yield { for: 'signal', running: { program, since: world.now } };
  return 0;
}

/** In a container the runtime runs the process, and wakes this command when it has something to report. */
function* follow(io: Io, order: Order): Run {
  const { app, printed, exitCode, running } = (io.world as Required<ContainerWorld>).driveNode(
    order as never,
  ) as Report;
  show(io, printed);
  if (exitCode !== undefined) return exitCode;
  const signal = (yield { for: 'signal', running, catches: true }) as string | undefined;
  return { again: { app, ...(signal && { signal }) } satisfies Carried };
}

function show(io: Io, printed: NodeOutput['printed']): void {
  for (const { text, isError } of printed) {
    if (isError) io.errText(text);
    else io.out(text);
  }
}

function quotaFor(io: Io): Quota {
  let used = 0;
  let isNoted = false;
  return {
    used: () => used,
    setUsed: (bytes) => {
      used = bytes;
    },
    refuse: () => {
      if (!isNoted) io.errText(noteOfLimit(FILES_FULL));
      isNoted = true;
    },
  };
}

/** How many timers a process may run in a world without a runtime. */
const TIMERS_MAX = 1000;

/** Elsewhere, such as in a Dockerfile's RUN, nobody can send it a request, and its timers take no time. */
function* runToEnd(start: NodeStart, io: Io): Run {
  const { world } = io;
  let now = unixMs(world.wallNow);
  const system: NodeSystem = {
    ...filesForNode(world, quotaFor(io)),
    now: () => now,
    random: () => world.random(),
    isPortTaken: () => false,
  };
  let { memory, output, steps } = advance(undefined, start, system);
  let stepsInAll = 0;
  for (let timers = 0; ; timers++) {
    show(io, output.printed);
    if (output.limit) io.errText(noteOfLimit(output.limit));
    if (output.exitCode !== undefined) return output.exitCode;
    if (output.calls.length > 0) throw new NotModelled('a request that Node.js sends from here');
    if (output.nextTimerAt === undefined || timers === TIMERS_MAX) break;
    stepsInAll += steps;
    if (stepsInAll > LIMITS.stepsInAll) {
      io.errText(noteOfLimit(TOO_LONG_IN_ALL));
      return 1;
    }
    now = Math.max(now, output.nextTimerAt);
    ({ memory, output, steps } = advance(memory, { is: 'timer' }, system));
  }
  yield { for: 'signal' };
  return 0;
}
