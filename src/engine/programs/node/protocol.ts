/**
 * What passes between the model and a Node.js process in the interpreter. All of it is plain data. Bodies and files are
 * text as everywhere in the model, where `utf8` and `fromUtf8` convert any bytes without loss.
 */

/** Something that happens to a process. It then runs until only waiting is left. */
export type NodeInput =
  | NodeStart
  | NodeRequest
  | { readonly is: 'reply'; readonly id: number; readonly reply: NodeReply }
  /** The clock has reached `nextTimerAt`. */
  | { readonly is: 'timer' }
  /** Such as `SIGTERM`. Only a signal that the process handles is delivered. */
  | { readonly is: 'signal'; readonly name: string };

export interface NodeStart {
  readonly is: 'start';
  /** The command line after `node`, with Node's own options. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly hostname: string;
  /** The address of its network device. */
  readonly address: string;
  readonly pid: number;
  /** Such as `v22.12.0`. */
  readonly version: string;
}

export interface NodeRequest {
  readonly is: 'request';
  /** Unique among the requests that the process has not answered yet, so the lowest free number will do. */
  readonly id: number;
  readonly port: number;
  readonly method: string;
  /** With its query. */
  readonly path: string;
  /** Names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Its address and port. */
  readonly client: string;
}

export interface NodeResponse {
  readonly status: number;
  /** Names are spelled as the app has spelled them. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export type NodeReply = NodeResponse | { readonly error: 'ENOTFOUND' | 'ECONNREFUSED' | 'ETIMEDOUT' | 'ECONNRESET' };

/** A request that the process sends, with `fetch` or `http.request`. */
export interface NodeCall {
  readonly id: number;
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** What a process has done with one input, and what it waits for now. */
export interface NodeOutput {
  readonly printed: readonly { readonly text: string; readonly isError: boolean }[];
  /** Without a response, the process has closed that connection. */
  readonly answered: readonly { readonly id: number; readonly response?: NodeResponse }[];
  readonly calls: readonly NodeCall[];
  /** All of its ports. A local one is bound to the loopback address. */
  readonly listening: readonly { readonly port: number; readonly isLocal: boolean }[];
  /** All signals that it has handlers for. */
  readonly handles: readonly string[];
  /** By `NodeSystem.now`. */
  readonly nextTimerAt?: number;
  /** Present once it has ended. */
  readonly exitCode?: number;
  /** It has ended at a limit of Orrery's, such as a module that Orrery lacks. This is a sentence for the user. */
  readonly limit?: string;
}

/** Linux's limit for the length of a path. */
export const PATH_MAX = 4096;

/** All that a process can reach. Paths are absolute. A change gives an error code such as `EACCES`, or nothing. */
export interface NodeSystem {
  /** Milliseconds since 1970. */
  now(): number;
  /** In [0, 1). */
  random(): number;
  readFile(path: string): string | undefined;
  list(path: string): readonly string[] | undefined;
  stat(path: string): NodeStat | undefined;
  writeFile(path: string, text: string, append: boolean): string | undefined;
  makeDirectory(path: string): string | undefined;
  remove(path: string): string | undefined;
  /** Whether another process in its network namespace listens there. */
  isPortTaken(port: number): boolean;
}

export interface NodeStat {
  readonly isDirectory: boolean;
  readonly size: number;
  readonly mode: number;
  /** Milliseconds since 1970. */
  readonly modifiedAt: number;
}
