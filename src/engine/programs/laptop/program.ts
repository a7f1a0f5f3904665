import type { TerminalSize } from '../../../model/cluster.ts';
import type { ForwardedTo } from '../../../model/protocol/terminal.ts';
import type { StreamInput } from '../../api/client/kubelet-api.ts';
import type { Answer, Call, WatchEvent } from '../../api/client/messages.ts';
import type { MachineQueries, MachineQuery } from '../../os/node/machine-requests.ts';
import type { HttpReply, HttpRequest, Url } from '../../os/shell/network.ts';
import type { Io, ShellWorld } from '../../os/shell/world.ts';
import type { DockerCall } from '../docker/daemon/messages.ts';

/** A part of a program that waits only for the laptop's system calls. */
export type Run<Result = number> = Generator<LaptopCall, Result, unknown>;

/** The laptop or a node, as a shell in a terminal sees it. */
export interface TerminalWorld extends ShellWorld {
  /** The node on which it runs, after `ssh`. */
  readonly host: string | undefined;
  readonly size: TerminalSize;
  /** A terminal shows what the shell prints; no other program collects it. */
  readonly isShown: boolean;
  /** Whether the cluster has minikube's default network plugin. */
  readonly hasBridge: () => boolean;
  /** What has been written to the laptop's disk. */
  readonly usedBytes: () => number;
  /** Tells the page what a command has printed while it applied a manifest. */
  readonly noteApplied: (command: string, printed: string, isDone: boolean) => void;
  /** Asks the page to show an address in its Browser. */
  readonly noteOpened: (address: string) => void;
}

export function invocationOf(argv: readonly string[], io: Io<TerminalWorld>): Invocation {
  const { world } = io;
  return {
    argv,
    env: Object.fromEntries(io.env().map((entry) => entry.split(/=(.*)/s, 2))),
    cwd: io.cwd,
    host: world.host,
    version: world.kubectlVersion?.(),
    input: io.isPiped ? io.input() : undefined,
    isSeen: !io.isCaptured && world.isShown,
    size: world.size,
    out: io.out,
    err: io.errText,
    now: () => world.wallNow,
  };
}

/** What kubectl needs of its `Io`, as it was when the command began. */
export interface Invocation {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** The node on which it runs, after `ssh`. */
  readonly host?: string | undefined;
  /** The version of kubectl; undefined for the default version. */
  readonly version?: string | undefined;
  /** Its input from a pipe or a file; undefined if it reads from the terminal. */
  readonly input: string | undefined;
  /** Its output goes to a terminal, and not to a pipe or a file. */
  readonly isSeen: boolean;
  /** Of its terminal's window, when it was started. */
  readonly size: TerminalSize;
  out(text: string): void;
  err(text: string): void;
  /** The laptop's clock, in ms since 2026. */
  now(): number;
}

export type LaptopCall =
  /** A request to the API server; answered with its `Answer`. */
  | { readonly ask: 'request'; readonly call: Call; readonly as?: Identity; readonly timeoutMs?: number }
  /** A request whose answer comes in pieces; answered at once with the number of the stream. */
  | { readonly ask: 'open'; readonly call: Call; readonly as?: Identity }
  /** A line for a session in a container; without text nobody will type any more. */
  | { readonly ask: 'send'; readonly stream: number; readonly data: SessionInput }
  | { readonly ask: 'close'; readonly stream: number }
  /** The next thing that happens; `until` is a time of the laptop's clock. */
  | {
      readonly ask: 'next';
      readonly until?: number;
      readonly line?: boolean;
      /** The terminal does not show the line, which is a password. */
      readonly isHidden?: boolean;
      readonly keys?: boolean;
      readonly forDisplay?: 'watch';
    }
  | { readonly ask: 'read'; readonly path: string }
  | { readonly ask: 'write'; readonly path: string; readonly text: string }
  | { readonly ask: 'list'; readonly path: string }
  /** Opens a text in an editor; answered with what was saved, if anything was. */
  | { readonly ask: 'edit'; readonly path: string; readonly text: string }
  /** Runs a command line beside it or on a node; answered with what it printed and how it ended. */
  | { readonly ask: 'run'; readonly source: string; readonly host?: string }
  /** Gives the terminal to a shell on a node; answered with how that ended. */
  | { readonly ask: 'login'; readonly host: string }
  /** Ends the shell that runs it, as a node does that shuts down. */
  | { readonly ask: 'logout' }
  /** Puts files on its computer, with their directories. */
  | { readonly ask: 'install'; readonly files: Readonly<Record<string, string>> }
  /** An address outside the model, which whoever shows the terminal fetches. */
  | { readonly ask: 'download'; readonly url: string }
  /** Answered at once with the number of a stream, whose end brings what came of it. */
  | { readonly ask: 'machine'; readonly query: MachineQuery; readonly host?: string }
  /** The same for a request to Docker's daemon, which the first one starts. */
  | { readonly ask: 'docker'; readonly call: DockerCall }
  /** Takes a port of its computer; false when another process has it. */
  | { readonly ask: 'listen'; readonly port: number; readonly forDisplay?: ForwardedTo }
  /** Asks the process that has a port; answered with nothing when there is none. */
  | { readonly ask: 'dial'; readonly port: number; readonly request: HttpRequest; readonly timeoutMs?: number }
  | { readonly ask: 'respond'; readonly to: string; readonly reply: PortReply }
  /** What programs keep for the next time, by name. */
  | { readonly ask: 'recall'; readonly name: string }
  | { readonly ask: 'remember'; readonly name: string; readonly value: unknown }
  | { readonly ask: 'random' };

/** What a process at a port answers; a proxy lets the request through to the API server, with its own credentials. */
export type PortReply =
  | HttpReply
  | { readonly relayAs: Identity }
  /** Docker has published the port, and its daemon answers. */
  | { readonly isPublished: true }
  /** A forwarded port tells a benchmark where it leads. */
  | { readonly onNode: string; readonly url: Url };

/** Who a request comes from. */
export interface Identity extends Pick<Call, 'impersonate' | 'credentials'> {
  readonly user?: string;
  /** The name or address of the API server, unless the credentials have it. */
  readonly serverName?: string;
}

/** Something that happened while a program waited. */
export type ProcessEvent =
  | { readonly type: 'events'; readonly stream: number; readonly events: readonly WatchEvent[] }
  | { readonly type: 'data'; readonly stream: number; readonly text: string; readonly isError: boolean }
  /** The stream is over; `answer` is there when the server answered the request itself. */
  | { readonly type: 'end'; readonly stream: number; readonly answer?: Answer }
  /** Without text nobody will type any more. */
  | { readonly type: 'line'; readonly text?: string }
  /** Another process has dialled a port that this one listens on. */
  | { readonly type: 'request'; readonly from: string; readonly port: number; readonly request: HttpRequest }
  | { readonly type: 'done'; readonly stream: number; readonly result: unknown }
  | { readonly type: 'time' };

export interface Ended {
  readonly out: string;
  readonly code: number;
}

export function* request(call: Call, as?: Identity, timeoutMs?: number): Run<Answer> {
  return (yield { ask: 'request', call, ...(as && { as }), ...(timeoutMs !== undefined && { timeoutMs }) }) as Answer;
}

export function* open(call: Call, as?: Identity): Run<number> {
  return (yield { ask: 'open', call, ...(as && { as }) }) as number;
}

export function* next(until?: number): Run<ProcessEvent> {
  return (yield { ask: 'next', ...(until !== undefined && { until }) }) as ProcessEvent;
}

/** As `next`, for a program that shows what happens as it happens, and waits for no result. */
export function* nextInWatch(until?: number): Run<ProcessEvent> {
  return (yield { ask: 'next', ...(until !== undefined && { until }), forDisplay: 'watch' }) as ProcessEvent;
}

/** As `next`, but Ctrl-C does not end the program: it comes as a line. */
export function* nextOrInterrupt(until?: number): Run<ProcessEvent> {
  return (yield { ask: 'next', keys: true, ...(until !== undefined && { until }) }) as ProcessEvent;
}

/** As `next`, but a line that somebody types counts too. */
export function* nextOrLine(until?: number): Run<ProcessEvent> {
  return (yield { ask: 'next', line: true, ...(until !== undefined && { until }) }) as ProcessEvent;
}

/**
 * The next thing in a session with another computer. With `line` it may be a line that somebody types; with `keys` Ctrl-C
 * does not end the program but comes as a line of its own.
 */
export function* nextInSession(line: boolean, keys: boolean): Run<ProcessEvent> {
  return (yield { ask: 'next', ...(line && { line }), ...(keys && { keys }) }) as ProcessEvent;
}

type SessionInput = Pick<StreamInput, 'text' | 'isRaw'>;

export function* type(stream: number, line: SessionInput): Run<void> {
  yield { ask: 'send', stream, data: line };
}

export function* close(stream: number): Run<void> {
  yield { ask: 'close', stream };
}

export function* sleep(invocation: Invocation, ms: number): Run<void> {
  const until = invocation.now() + ms;
  while (invocation.now() < until) yield { ask: 'next', until };
}

export function* readFile(path: string): Run<string | undefined> {
  return (yield { ask: 'read', path }) as string | undefined;
}

export function* writeFile(path: string, text: string): Run<boolean> {
  return (yield { ask: 'write', path, text }) as boolean;
}

export function* editText(path: string, text: string): Run<string | undefined> {
  return (yield { ask: 'edit', path, text }) as string | undefined;
}

/** The names in a directory; undefined if the path is not a directory. */
export function* listDirectory(path: string): Run<readonly string[] | undefined> {
  return (yield { ask: 'list', path }) as readonly string[] | undefined;
}

export function* runCommand(source: string, host?: string): Run<Ended> {
  return (yield { ask: 'run', source, ...(host && { host }) }) as Ended;
}

/** Has something done on a node, or without one in the laptop's own network; undefined when the node does not answer. */
export function* askMachine<Kind extends keyof MachineQueries>(
  now: number,
  asked: MachineQuery & { readonly kind: Kind },
  host?: string,
  takesMs = 0,
): Run<MachineQueries[Kind]['result'] | undefined> {
  yield { ask: 'machine', query: asked, ...(host && { host }) };
  const event = yield* next(now + takesMs + MACHINE_PATIENCE_MS);
  return event.type === 'done' ? (event.result as MachineQueries[Kind]['result']) : undefined;
}

const MACHINE_PATIENCE_MS = 15_000;

export const DOCKERD = 'dockerd@laptop';

/** The name of the note that says that Docker has found this node cut off, and reaches its tools and files all the same. */
export const bypassesNetwork = (host: string): string => `bypass ${host}`;

export function* recall(name: string): Run<unknown> {
  return yield { ask: 'recall', name };
}

export function* remember(name: string, value: unknown): Run<void> {
  yield { ask: 'remember', name, value };
}

/** In [0, 1). */
export function* random(): Run<number> {
  return (yield { ask: 'random' }) as number;
}
