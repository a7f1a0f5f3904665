/** The `docker` command's side of its connection to the daemon. */
import { INTERRUPT } from '../../../components/runtime/streams.ts';
import { NotModelled, OWN_PREFIX } from '../../../os/shell/assumptions.ts';
import type { HttpReply, HttpRequest } from '../../../os/shell/network.ts';
import type { Io } from '../../../os/shell/world.ts';
import { close, next, nextInSession, type ProcessEvent, type Run, type } from '../../laptop/program.ts';
import { DaemonError } from '../containers.ts';
import type { Asked, DockerCalls, Ending, Refusal } from '../daemon/messages.ts';

type Verb = keyof DockerCalls;

/** Sends a request. The result is the number of the stream that brings its output and its answer. */
export function* openCall<V extends Verb>(verb: V, asked: Asked<V>): Run<number> {
  return (yield { ask: 'docker', call: { verb, ...asked } as never }) as number;
}

export function* askDaemon<V extends Verb>(verb: V, asked: Asked<V>): Run<DockerCalls[V]['result']> {
  const stream = yield* openCall(verb, asked);
  for (;;) {
    const result = resultIn(yield* next(), stream);
    if (result) return result as DockerCalls[V]['result'];
  }
}

/** For a client on the laptop, which waits until a time of its clock. */
export function* askPublishedPort(port: number, request: HttpRequest, until: number): Run<HttpReply> {
  const stream = yield* openCall('http', { port, request });
  for (;;) {
    const event = yield* next(until);
    if (event.type === 'time') {
      yield* close(stream);
      return { failure: 'silence' };
    }
    const reply = resultIn(event, stream);
    if (reply) return reply as HttpReply;
  }
}

/** Undefined unless the event ends this stream. A refusal is thrown. */
function resultIn(event: ProcessEvent, stream: number): object | undefined {
  if (event.type === 'end' && event.stream === stream) throw new DaemonError('unexpected EOF');
  if (event.type !== 'done' || event.stream !== stream) return undefined;
  const { refused, isNotModelled } = event.result as Partial<Refusal>;
  if (refused === undefined) return event.result as object;
  throw isNotModelled ? new NotModelled(refused) : new DaemonError(refused);
}

export interface Conversation {
  /** What is typed goes to the other end. */
  readonly takesLines?: boolean;
  readonly hasTty?: boolean;
  /** The id of the container to which Ctrl-C goes as SIGINT. Without it or a terminal, Ctrl-C ends this command. */
  readonly signalsTo?: string;
}

/** Source: docker/cli cmd/docker/docker.go (forceExitAfter3TerminationSignals) */
const INTERRUPTS_TO_EXIT = 3;

/** Shows what comes over a stream, and sends what is typed, until the stream ends. */
export function* converse(
  io: Io,
  stream: number,
  { takesLines = false, hasTty, signalsTo }: Conversation = {},
): Run<Ending> {
  const isTerminal = takesLines && hasTty === true;
  let interrupts = 0;
  // In a terminal the next line belongs behind the next prompt.
  for (let isPrompted = !isTerminal; ; ) {
    const event = yield* nextInSession(takesLines && isPrompted, isTerminal || signalsTo !== undefined);
    const ending = resultIn(event, stream);
    if (ending) return ending;
    if (event.type === 'data') {
      if (event.isError) io.errText(event.text);
      else show(io, event.text);
      if (isTerminal) isPrompted = !event.text.endsWith('\n');
    } else if (event.type === 'line' && event.text === INTERRUPT && signalsTo && !isTerminal) {
      yield* openCall('kill', { id: signalsTo, signal: 'INT' });
      if (++interrupts < INTERRUPTS_TO_EXIT) continue;
      io.err(`got ${INTERRUPTS_TO_EXIT} SIGTERM/SIGINTs, forcefully exiting`);
      return { exitCode: 1 };
    } else if (event.type === 'line') {
      yield* type(stream, event.text === undefined ? {} : { text: event.text });
      isPrompted = !isTerminal;
    }
  }
}

/** A container's log does not tell its two outputs apart. The model's own notes, at least, stay out of a pipe. */
function show(io: Io, text: string): void {
  if (!text.includes(OWN_PREFIX)) io.out(text);
  else for (const line of text.split(/(?<=\n)/)) io[line.startsWith(OWN_PREFIX) ? 'errText' : 'out'](line);
}

export const NO_TERMINAL = 'cannot attach stdin to a TTY-enabled container because stdin is not a terminal';

/** Starts a container unless it runs, and stays with it until it ends. The result is its exit code. */
export function* attach(io: Io, id: string, takesInput: boolean, hasTty: boolean): Run {
  const stream = yield* openCall('start', { id, attaches: true });
  const takesLines = takesInput && !io.isPiped && io.world.hasOpenInput === true;
  if (takesInput && io.isPiped) yield* type(stream, { text: io.input(), isRaw: true });
  if (takesInput && !takesLines) yield* type(stream, {});
  const { exitCode = 0 } = yield* converse(io, stream, { takesLines, hasTty, signalsTo: id });
  return exitCode;
}
