import type { Service } from '../../../model/api/generated/types.ts';
import type { PastCall, PastCalls } from '../../../model/apps/needed-calls.ts';
import type { LoadPoint } from '../../../model/pictures/load.ts';
import type { Endpoint, Packet, Way } from '../../../model/views/packet.ts';
import type {
  CallTally,
  Failure,
  LookUp,
  OptionalCall,
  RequestEnd,
  SlowedBy,
  UsersSpec,
} from '../../../model/views/users.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { BenchmarkReport } from '../../os/shell/benchmark.ts';
import type { BenchmarkPlan } from '../../os/shell/benchmark-plan.ts';
import type { HttpRequest } from '../../os/shell/network.ts';
import type { Target } from '../../packets/target.ts';

/** A tally that is counted on. */
export type Count = Record<RequestEnd | 'sent', number>;

export const newCount = (): Count => ({ sent: 0, answered: 0, failed: 0, refused: 0, lost: 0 });

/** What became of the requests of one second, and of those for each endpoint. */
export interface Second {
  readonly at: number;
  readonly all: Count;
  /** How long its answers took, all together. */
  tookMs: number;
  retries?: number;
  readonly byEndpoint: Record<string, Count>;
  /** How many of its answers were error pages. */
  forDisplay?: number;
}

/** The last minutes of users, and of those whose place they have taken: see series.ts. */
export interface Series {
  readonly points: { -readonly [Name in keyof LoadPoint]: LoadPoint[Name] }[];
  readonly formerIds: readonly number[];
  /** Of the present users alone: see `UsersView.unserved` and `Tally.errorPages`. */
  unserved?: number;
  errorPages?: number;
  /** The latest run of failures: how many there were, the second of the last one, and the total of answers by then. */
  outage?: { readonly failed: number; readonly lastAt: number; readonly answered: number };
}

/** Users, what they do, and what they have seen so far. */
export interface Users {
  readonly id: number;
  readonly name: string;
  spec: UsersSpec;
  /** Of the programs of a pod, which ask when they like: when they last did, and which Service. */
  script?: { readonly lastAt: number; readonly service?: string };
  /** What a name server has said, for as long as they keep it. */
  known?: { readonly lookUp: LookUp; readonly until: number };
  route?: string | undefined;
  since: number;
  isAsking: boolean;
  /** When they ask next. */
  nextAt: number;
  /** The port that the next connection comes from. */
  nextPort: number;
  readonly total: Count;
  /** Of the last minute, oldest first. */
  readonly seconds: Second[];
  readonly endpoints: Record<string, { readonly endpoint: Endpoint; readonly count: Count }>;
  /** How many answers took how long: see latency.ts. */
  readonly took: number[];
  /** The connection that is kept alive. */
  connection: Connection | null;
  /** The further connections of a pool. */
  pool?: (Connection | null)[];
  retries?: number;
  /** The calls that their requests have led to, by id. `recent` says of the latest results whether they were failures. */
  calls?: Record<string, Omit<CallTally, 'lately'> & { readonly recent: readonly boolean[]; readonly lastAt: number }>;
  /** The calls that were left out, by id. */
  optionalCalls?: Record<string, OptionalCall & { readonly lastAt: number }>;
  /** With `callsKeepNames`: what each pod knows, by its address and the name. */
  knownToPods?: Record<string, Users['known']>;
  /** The Services that were called, as they were last seen, by key. */
  calledServices?: Readonly<Record<string, Service>>;
  forDisplay?: Series;
}

/** Whoever can keep connections. */
export type Client = Pick<Users, 'spec' | 'connection' | 'pool' | 'known'>;

/** A run of `ab` or `hey`. */
export interface Benchmark extends Client {
  readonly plan: BenchmarkPlan;
  readonly target: Target;
  readonly since: number;
  /** The program's latest request for a report. It is answered at `answerAt`, and the next one is due soon after. */
  asking: Request | null;
  answerAt: number;
  /** The id under which its requests are counted. */
  users: number;
  sent: number;
  /** The workers that have not stopped. */
  working: number;
  /** When the limit on the rate allows the next request. */
  nextAt: number;
  readonly report: BenchmarkReport;
}

/** What makes a request a call of one app to another: see app-calls.ts. */
export interface AppCall extends Pick<CallTally, 'from' | 'to'> {
  /** The ids of the request that waits for it, and of the first request of the chain. */
  readonly caller: number;
  readonly root: number;
  /** The workloads of the chain so far. */
  readonly callers: readonly string[];
  /** As its pod has it, and how it has worked with the same Service before. */
  readonly address?: Omit<PastCall, 'service'> & { readonly port: number; readonly scheme?: string };
}

/** An open connection: its packets go the way of the first one, to the process that took it. */
export interface Connection {
  readonly packet: Packet;
  /** Of the machines on its way, when it was made. */
  readonly boots: number;
  readonly way: Way;
  readonly server: string;
  readonly endpoint: Endpoint | null;
  /** Only of users who limit the age of their connections. */
  readonly openedAt?: number;
}

/** One try of a request whose users retry. */
export interface Attempt {
  /** How many tries came before it, and how many may follow. */
  readonly before: number;
  readonly left: number;
  readonly firstAt: number;
}

/** A request with what has become of it so far. Never changed in place. */
export interface Request {
  readonly id: number;
  readonly users: number;
  readonly sentAt: number;
  /** Nobody waits any longer then. */
  readonly until: number;
  /** Takes the place of `until` once the connection is open. */
  readonly openUntil?: number;
  readonly target: Target;
  readonly packet: Packet;
  readonly way: Way;
  /** Of one that an Ingress controller sends for somebody: the request that it has got. */
  readonly outer?: Request;
  /** The other way round: what it has sent. */
  readonly inner?: Request;
  readonly call?: AppCall;
  readonly attempt?: Attempt;
  /** The id of the benchmark that has sent it. */
  readonly benchmark?: string;
  /** Its connection's place in the pool, if not the first. */
  readonly slot?: number;
  /** Of one whose pod has made calls: those that are over, and how many are not. */
  readonly calls?: readonly Request[];
  readonly openCalls?: number;
  /** Of the first request of a chain: the ids of all calls made for it. */
  readonly madeCalls?: readonly string[];
  /** Whether it goes over a connection that an earlier one has made. */
  readonly isKept: boolean;
  /** Whether the connection is open: packets go the way of its first one. */
  readonly isOpen: boolean;
  readonly tries: number;
  /** When the first packet of its connection was sent: after a name was looked up. */
  readonly beganAt: number;
  readonly lookUp?: LookUp | undefined;
  /** Once a rule, or its own address, has named it. */
  readonly endpoint: Endpoint | null;
  /** The process that has taken the connection. */
  readonly server: string;
  /** A packet of it was lost, and nothing has come through since. */
  readonly isLost: boolean;
  /** When a process worked on it, and when its end was known to who has sent it, or will be. */
  readonly servedAt: number | null;
  /** The process takes its time over the answer, and may end before it has sent it. */
  readonly isSlow?: true;
  /** Why it had to wait in the container. */
  readonly slowedBy?: SlowedBy;
  readonly endsAt: number | null;
  readonly end: RequestEnd | null;
  readonly status: number | null;
  readonly body?: string;
  /** The body that users got. */
  readonly forDisplay?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The message with which a program in a container has asked. */
  readonly script?: {
    readonly requestId: number;
    readonly cause: number;
    readonly periodic: boolean;
    readonly sent?: HttpRequest;
    /** The request that a server answers once this one of its own is over. */
    readonly waiting?: Request;
    readonly carried?: unknown;
    /** Who has sent it, if not the machine's containerd. */
    readonly replyTo?: string;
    /** Of a terminal's request: whom it has asked, and whether Docker passes the request on from a port of the laptop. */
    readonly terminal?: { readonly machine: string; readonly isPublished: boolean };
  };
  readonly failure?: Failure;
}

/** What is to happen next to the request of that id. */
export interface Due {
  readonly dueAt: number;
  readonly id: number;
  readonly what: 'try' | 'named' | 'serve' | 'api' | 'end' | 'retry' | 'work' | 'report';
  /** Whose worker has its turn, which `id` then numbers, or whose report is due. */
  readonly benchmark?: string;
  /** Of a retry, whose `id` is that of the try that has failed. */
  readonly retry?: { readonly users: number; readonly attempt: Attempt };
}

/** All users of a cluster: part of its value. */
export interface UsersState {
  nextId: number;
  readonly users: Users[];
  benchmarks?: Benchmark[];
  /** It outlasts the pods and the users. Never changed in place. */
  pastCalls?: PastCalls;
  /** A heap by time. */
  queue: Due[];
  /** On their way, by id. */
  readonly underWay: Table<Request>;
  /** The newest that are over, oldest first. */
  readonly over: Table<Request>;
}

const newUnderWay = defineTable<Request>('users/under-way');
const newOver = defineTable<Request>('users/over');

export const newUsersState = (): UsersState => ({
  nextId: 1,
  users: [],
  queue: [],
  underWay: newUnderWay(),
  over: newOver(),
});

/** Ports that connections come from begin here (Linux: ip_local_port_range). */
export const FIRST_PORT = 32_768;

/** Users who have asked for nothing yet. */
export const newUsers = (usersState: UsersState, name: string, spec: UsersSpec, now: number): Users => ({
  id: usersState.nextId++,
  name,
  spec,
  since: now,
  isAsking: true,
  nextAt: now,
  nextPort: FIRST_PORT,
  total: newCount(),
  seconds: [],
  endpoints: {},
  took: [],
  connection: null,
});
