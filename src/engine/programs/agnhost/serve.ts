import { UNKNOWN_IMAGE } from '../../components/runtime/image.ts';
import { type Behaviour, LEAST_BYTES, serves } from '../../components/runtime/software/behaviour.ts';
import type { Running } from '../../components/runtime/state.ts';
import type { Run } from '../../os/shell/world.ts';
import { fatal } from './go.ts';
import type { Call } from './subcommand.ts';

/** Where a subcommand listens. */
export type Listening = Partial<
  Pick<Behaviour, 'ports' | 'udp' | 'sctp' | 'knows' | 'local' | 'tls' | 'grpc' | 'catchesSignals'>
>;

/** A Go program that has no handler for SIGTERM exits with it when it is the first process. */
const UNHANDLED = 2;

/** What the runtime knows of a subcommand that runs from now on. A wait carries it as its `running`. */
export function running({ argv, io }: Call, listening: Listening = {}): Running {
  const usual = { answeredBy: 'agnhost', startMs: 50, onTerm: UNHANDLED, memoryBytes: 11 * LEAST_BYTES };
  return { program: { ...serves({ image: UNKNOWN_IMAGE, argv }), ...usual, ...listening }, since: io.world.now };
}

/** Go's error if another program of the pod has one of these ports. */
export function bindError({ io }: Call, { ports = [], udp = [] }: Listening): string | undefined {
  const others = io.world.neighbours();
  const taken = ports.find((port) => others.some((other) => other.ports.includes(port)));
  const takenForUdp = udp.find((port) => others.some((other) => other.udp?.includes(port)));
  const address = taken === undefined ? takenForUdp && `udp :${takenForUdp}` : `tcp :${taken}`;
  return address ? `listen ${address}: bind: address already in use` : undefined;
}

/** Listens until the process is ended. Meanwhile the subcommand's `answer` gets the requests. */
export function* serve(call: Call, listening: Listening): Run<number> {
  const error = bindError(call, listening);
  if (error) return fatal(call.io, error);
  yield { for: 'signal', running: running(call, listening) };
  return UNHANDLED;
}

/** Waits for SIGTERM, SIGINT or SIGQUIT, and returns its name without `SIG`. */
export function* nextSignal(process: Running): Run<string> {
  const program = { ...process.program, catchesSignals: true };
  return (yield { for: 'signal', running: { ...process, program } }) as string;
}

/** Waits, and goes on serving if `process` listens. */
export function* sleep({ io }: Call, ms: number, process: Running): Run<void> {
  yield { for: 'time', until: io.world.now + Math.max(1, Math.round(ms)), running: process };
}
