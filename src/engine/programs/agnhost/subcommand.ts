import type { Exchange } from '../../components/runtime/image-programs.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import type { Incoming } from '../../components/runtime/state.ts';
import type { ContainerWorld } from '../../components/runtime/world.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import type { Flags } from '../kubectl/flags.ts';

/** One subcommand of agnhost. Source of each: test/images/agnhost in Kubernetes' repository. */
export interface Subcommand {
  /** Its line in `agnhost help`. */
  readonly summary: string;
  /** In the notation of kubectl/flag-table.ts: `port:i=80 close`. */
  readonly flags?: string;
  /** How many arguments it takes beside its flags; none if absent. */
  readonly operands?: number;
  /** One that waits is a generator, and may use nothing but `call`, because it is replayed (shell/process.ts). */
  run(call: Call): number | Run;
  /** Answers a request to one of the ports that `run` has passed to `serve`. */
  answer?(served: Served): HttpAnswer;
  /** Answers what is not HTTP: a datagram, or a text over a connection. It is the request's body. */
  answerText?(served: Served): HttpAnswer;
}

export interface Call {
  /** The whole command line. */
  readonly argv: readonly string[];
  readonly flags: Flags;
  readonly io: Io<ContainerWorld>;
}

/** A request to a subcommand that serves. */
export interface Served {
  readonly request: Incoming;
  /** The request's path without its query. */
  readonly path: string;
  /** The first value of a parameter of the query; '' if there is none. */
  query(name: string): string;
  readonly flags: Flags;
  readonly hostname: string;
  env(name: string): string | undefined;
  readonly files: FileSystem;
  /** Since the server started. */
  readonly upMs: number;
  /** By the container's clock. */
  readonly at: number;
  /** If an answer has `forward`, that request is sent from the pod, and `answer` is called again with its reply here. */
  readonly upstream: HttpReply | undefined;
  /** Writes a line as Go's `log` package does. Requests of the simulated users are too many, and leave none. */
  log(line: string): void;
  /** What `remember` was last given. It has to be plain data. */
  readonly remembered: unknown;
  remember(value: unknown): void;
  /** For whatever else a server needs of its container. */
  readonly exchange: Exchange;
}
