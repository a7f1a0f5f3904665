import type { Route } from '../../../os/cri/image-description.ts';
import type { ContainerConfig } from '../../../os/cri/messages.ts';
import { SUCCEEDS } from '../../../os/shell/assumptions.ts';
import type { Stat } from '../../../os/shell/file-system.ts';
import type { Assumption } from '../../../os/shell/world.ts';
import type { HttpKind, Image } from '../image.ts';
import type { Site } from './nginx-config.ts';

/** What a process with these arguments does. */
export interface Behaviour {
  /** `serve`: runs until it is stopped. `shell`: a script decides. `exit`: ends by itself after `afterMs`. */
  readonly kind: 'serve' | 'shell' | 'exit';
  /** Arguments with the image's defaults applied. */
  readonly argv: readonly string[];
  readonly ports: readonly number[];
  /** Its ports of the protocols other than TCP. */
  readonly udp?: readonly number[];
  readonly sctp?: readonly number[];
  /** Nobody has described it: it listens on the ports that its container declares, or on all, and may have made any file. */
  readonly isUnknown: boolean;
  /** What the model takes for granted about it. */
  readonly assumption?: Assumption;
  /** Those of the ports that are bound to 127.0.0.1. */
  readonly local?: readonly number[];
  readonly tls: readonly number[];
  /** What it shows on those ports, where that is known. */
  readonly certificates?: readonly string[];
  readonly grpc: readonly number[];
  readonly http: HttpKind | undefined;
  readonly docRoot: string;
  readonly routes?: readonly Route[] | undefined;
  /** The `ImageProgram` that answers its requests. */
  readonly answeredBy?: string;
  /** What its code has to know when it answers, as plain data. */
  readonly knows?: unknown;
  /** Its code is told of a signal that would end it, and decides for itself. */
  readonly catchesSignals?: boolean;
  /** The servers of nginx's configuration. */
  readonly sites?: readonly Site[];
  /** The names that nginx has to look up before it starts, and what it has found for them. */
  readonly upstreams?: readonly { readonly name: string; readonly complaint: string }[];
  readonly addresses?: Readonly<Record<string, string>>;
  /** The lines that it adds to each of its log files when it starts. */
  readonly logFiles?: Readonly<Record<string, readonly string[]>>;
  /** A database's directory, and what it writes there when it starts. */
  readonly data?: {
    readonly directory: string;
    readonly owner: Partial<Stat>;
    readonly files: Readonly<Record<string, string>>;
  };
  /** The variables that a script has set or changed for it. */
  readonly env?: Readonly<Record<string, string>>;
  /** CoreDNS's configuration, where it is not that of kubeadm. */
  readonly corefile?: string;
  /** It is an interpreter that waits for a script on its standard input. */
  readonly readsInput?: true;
  /** It goes into the background, and the command ends at once. */
  readonly isDaemon?: boolean;
  readonly startMs: number;
  readonly onTerm: number | undefined;
  readonly memoryBytes: number;
  readonly cpuMillis: number;
  /** What it says when it starts, and when it ends by itself. */
  readonly logs: readonly string[];
  readonly lastWords?: readonly string[];
  readonly component: string | undefined;
  readonly isProxy?: true;
  readonly exitCode: number;
  readonly afterMs: number;
}

/** All that decides what a program does. */
export interface Launch {
  readonly image: Image;
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly declaredPorts?: readonly number[];
  /** What a pipe or a file brings to it. */
  readonly input?: string;
  /** Without such input, a person can type at it. */
  readonly hasOpenInput?: boolean;
  /** Somebody waits for its end: so long takes a program that nobody has described. Undefined: it goes on. */
  readonly taskMs: number | undefined;
  /** The image's entry point script has run before it. */
  readonly isPrepared?: boolean;
  /** A script starts it, and not the runtime. */
  readonly isInScript?: boolean;
  /** 0: none. */
  readonly memoryLimit: number;
  readonly security: ContainerConfig['security'];
  /** In [0, 1), another for each container. */
  chance(): number;
  env(name: string): string | undefined;
  read(path: string): string | undefined;
  list(path: string): readonly string[];
  /** Whether a file that the model does not know may be there. */
  mayHave(path: string): boolean;
  /** Undefined if there is nothing at that path. */
  stat(path: string): Stat | undefined;
  isMounted(path: string): boolean;
  /** Whether a database in another container has this data directory. */
  isInUse(directory: string): boolean;
  /** Why it cannot write there. */
  refusal(path: string): string | undefined;
}

/** What programs of these names do; undefined: nothing special with these arguments. */
export type Behaviours = Readonly<Record<string, (launch: Launch) => Behaviour | undefined>>;

/** What the smallest process takes. */
export const LEAST_BYTES = 1_048_576;

/** The program that the image is for. */
export function main({ image, argv }: Pick<Launch, 'image' | 'argv'>): Behaviour {
  const { ports, tls, grpc, http, docRoot, startMs, onTerm, memoryBytes, cpuMillis, logs, component } = image;
  const given = { ports, tls, grpc, http, docRoot, startMs, onTerm, memoryBytes, cpuMillis, logs, component };
  const { routes, local, isProxy, exitAfterMs, exitCode = 0 } = image;
  const kind = exitAfterMs === undefined ? 'serve' : 'exit';
  return {
    kind,
    argv,
    isUnknown: false,
    ...given,
    ...(routes && { routes }),
    ...(local && { local }),
    ...(isProxy && { isProxy }),
    exitCode,
    afterMs: exitAfterMs ?? 0,
  };
}

/** Another program of the image, which runs until it is stopped. */
export function serves(
  launch: Pick<Launch, 'image' | 'argv'>,
  ports: readonly number[] = [],
  routes?: readonly Route[],
): Behaviour {
  const { routes: _own, local: _local, isProxy: _proxy, ...program } = main(launch);
  return {
    ...program,
    kind: 'serve',
    ports,
    http: undefined,
    ...(routes && { routes }),
    component: undefined,
    logs: [],
    afterMs: 0,
  };
}

/** A program that says something and ends. */
export const exits = (
  launch: Pick<Launch, 'image' | 'argv'>,
  exitCode: number,
  lastWords: readonly string[] = [],
  afterMs = 50,
): Behaviour => ({
  ...serves(launch),
  kind: 'exit',
  memoryBytes: LEAST_BYTES,
  exitCode,
  afterMs,
  lastWords,
});

const UNKNOWN_BYTES = 24 * LEAST_BYTES;

/** A program that nobody has described does its work: it ends well or goes on, within the limit that it was given. */
export function unknown(launch: Launch, what = `the program ${launch.argv[0]}`): Behaviour {
  const { taskMs, memoryLimit, declaredPorts } = launch;
  const { assumedPorts = [] } = launch.image;
  const where = declaredPorts?.length
    ? `port ${[...new Set([...declaredPorts, ...assumedPorts])].join(', ')}`
    : 'every port';
  const outcome = taskMs === undefined ? `it is assumed to keep running and to answer "OK!" on ${where}` : SUCCEEDS;
  const assumption = { unknown: what, outcome };
  const memoryBytes = Math.max(LEAST_BYTES, Math.min(UNKNOWN_BYTES, Math.floor(memoryLimit / 2) || Infinity));
  if (taskMs !== undefined) return { ...exits(launch, 0, [], taskMs), isUnknown: true, assumption };
  return { ...serves(launch, assumedPorts), isUnknown: true, assumption, onTerm: 0, memoryBytes };
}

/** The value of `-name value` or `--name=value`, for one of these names. */
export function option(argv: readonly string[], ...names: string[]): string | undefined {
  for (const [at, word] of argv.entries()) {
    const [, name = '', value] = /^--?([^= ]+)(?:[= ](.*))?$/s.exec(word) ?? [];
    if (names.includes(name)) return value ?? argv[at + 1];
  }
  return undefined;
}

/** The port of `8080`, `:8080` or `0.0.0.0:8080`. */
export const portOf = (address = ''): number | undefined =>
  Number(/^(?:[^/]*:)?(\d+)$/.exec(address)?.[1]) || undefined;

/** Whether a server that binds these addresses can be reached only from its own pod. */
export const isLoopback = (addresses = ''): boolean =>
  addresses.split(/[ ,]+/).every((one) => /^-?(127\.|localhost|\[?::1)/.test(one));
