import type { Match, Obstacle, Packet } from './packet.ts';

/** As the sender of requests or as their way in: whichever node is up. */
export const ANY_NODE = '*';

/** Users who follow the calls between apps, whatever the cluster's default is. */
export const WITH_CALLS = { followsCalls: true, callsForAll: true } as const;

/** A picture that sends requests from a pod tests one connection, and not the app behind it. */
const isOfUsers = ({ from }: UsersSpec): boolean => !from?.startsWith('Pod/');

/** The users with their defaults: they follow the calls, unless they or else the cluster's options say otherwise. */
export function followingCalls(users: UsersSpec, options: Pick<UsersSpec, 'followsCalls'>): UsersSpec {
  const isDefault = users.followsCalls === undefined && isOfUsers(users) && options.followsCalls !== false;
  return isDefault ? { ...users, followsCalls: true } : users;
}

/** Whether pods make their calls for commands too while these users ask. */
export const callsForAll = (users: UsersSpec): boolean =>
  users.followsCalls === true && (users.callsForAll ?? isOfUsers(users));

/**
 * Who asks for what, how often and how. It is written into saved runs, so fields may be added, and none may change its
 * meaning.
 */
export interface UsersSpec {
  /** Who has this name already does this instead. Default: `users`. */
  readonly name?: string;
  /**
   * `http[s]://HOST[:PORT][/PATH]`, a Gateway as `Gateway/NAMESPACE/NAME[:PORT][/PATH]`, or a Service as `Service/NAMESPACE/NAME[:PORT][/PATH]`: from outside by its load balancer or node port,
   * from inside by its cluster address. `dns:NAME[?type=A|AAAA|SRV|PTR]` asks the name server of a pod, and `tcp://HOST:PORT` speaks whatever
   * the server there does.
   */
  readonly to: string;
  /** `outside` (default), `Pod/NAMESPACE/NAME`, a machine's name, or `*` for whichever node is up. */
  readonly from?: string;
  /** The key of the workload of the pod in `from`. When that pod stops, another of its running pods takes over. */
  readonly fromWorkload?: string;
  /**
   * From outside to a Service: the machine by whose address they come in, or `cloud` for only a load balancer. With `*`
   * they use a worker that is up, until the Service has a load balancer that is set up; it also chooses the worker for
   * `from: '*'`. By default they use any node that is up, but wait for the cloud's load balancer if one is asked for.
   */
  readonly via?: string;
  /** Default 1; at most 1,000. */
  readonly perSecond?: number;
  /** `even` (default): at equal intervals. `random`: independently of each other, at the same average rate. */
  readonly arrivals?: 'even' | 'random';
  /** They stop after so many. */
  readonly times?: number;
  /** All requests over one connection, as long as it lives; all look-ups from one UDP socket. */
  readonly keepAlive?: boolean;
  /** With `keepAlive`: the size of their pool of connections, which they use in turn. Default 1; at most 1,000. */
  readonly connections?: number;
  /** With `keepAlive`: they replace a connection that is this old. */
  readonly maxConnectionAgeMs?: number;
  /** The Host header, when it is not the address. */
  readonly host?: string;
  /** For routes that match on them. The default is GET without headers. */
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** How long they wait for the answer to one try; default 5,000. */
  readonly patienceMs?: number;
  /** How often they try again after a timeout, a refusal or a status of 500 or more. Default 0; at most 10. */
  readonly retries?: number;
  /** The wait before the first retry, which doubles for each further one, up to 30 s. Default 0. */
  readonly backoffMs?: number;
  /** Each wait is a random part of its full length. */
  readonly jitter?: boolean;
  /** They send and count nothing until the Service has an address, and rules that lead to a ready pod. */
  readonly waits?: boolean;
  /** They keep the address of a name for as long as its answer allows, as Java and nginx do. */
  readonly keepsNames?: boolean;
  /**
   * Before it answers, a pod calls every Service that its own variables, arguments and files name, and answers with
   * status 500 if a call fails. This is an assumption about the app. Default: true, unless the cluster's options say
   * false or the requests come from a pod.
   */
  readonly followsCalls?: boolean;
  /**
   * With `followsCalls`: while these users ask, pods make their calls for the requests of commands such as curl too, and
   * log those that fail. Default: true, unless the requests come from a pod.
   */
  readonly callsForAll?: boolean;
  /** With `followsCalls`: each pod keeps the cluster address of a Service for as long as the name server's answer allows. */
  readonly callsKeepNames?: boolean;
  /** Among several users, the page shows these. It changes nothing in the cluster. */
  readonly isShown?: boolean;
  /**
   * Turns single calls off or on: `{ 'Deployment/default/web>Service/default/db': false }`. A call is on by default,
   * unless its setting has never led to a Service.
   */
  readonly callSwitches?: Readonly<Record<string, boolean>>;
}

/**
 * `failed`: answered with 500 or more. `refused`: told at once that nobody takes it, or cut off. `lost`: no answer; it
 * counts as lost as soon as a packet was, though it may be sent again.
 */
export type RequestEnd = 'answered' | 'failed' | 'refused' | 'lost';

/** How many requests came to what; `sent` is all of them, those on their way included. An error page counts as `failed`. */
export interface Tally extends Readonly<Record<RequestEnd, number>> {
  readonly sent: number;
  /** Of those that have `failed`, how many got an error page with a status below 500, such as 404. */
  readonly errorPages?: number;
  /** Of those on their way, how many wait at a proxy whose own packet was lost. */
  readonly stalled?: number;
}

/** Of the requests that were sent within one second. */
export interface SecondTally extends Tally {
  /** When it began: a multiple of 1,000. */
  readonly at: number;
  /** How long its answers took on average; absent without one. */
  readonly meanMs?: number;
  /** The retries that were sent within it, in addition to `sent`. */
  readonly retries?: number;
}

/** Who was to answer, by the rules. */
export interface EndpointTally extends Tally {
  /** `10.244.1.2:80`. */
  readonly address: string;
  /** Key of the pod; absent when the address has none any more. */
  readonly pod?: string;
  /** The machine that has the address, or had it. */
  readonly node: string;
  /** Of the last ten seconds. */
  readonly lately: Tally;
  /** The latest second of the last minute of which a request for it has ended. */
  readonly newest?: SecondTally;
}

/** How long answers took, in ms: half of them at most so long, and so on. */
export interface Latency {
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
}

/** A place where a request comes by: `outside`, a machine, or a pod as `Pod/namespace/name`. */
export interface FlightHop {
  readonly place: string;
  readonly at: number;
}

/** A request on its way or just over; times may lie ahead. */
export interface Flight {
  readonly id: number;
  readonly sentAt: number;
  /** There and back, in order; a lost one ends with the last place that it came to. */
  readonly hops: readonly FlightHop[];
  /** Where it came to nothing: the machine that did not answer, or whose rule stopped it. */
  readonly stoppedAt?: string;
  /** `10.244.1.2:80`, once a rule has named it. */
  readonly endpoint?: string;
  readonly end?: RequestEnd;
  readonly status?: number;
}

/** A call that the users' requests have led to. */
export interface CallTally {
  /** The keys of the calling workload and of the Service. */
  readonly from: string;
  readonly to: string;
  readonly made: number;
  readonly failed: number;
  /** Of its last ten; zero when it is no longer being made. */
  readonly lately: { readonly made: number; readonly failed: number };
  /** Why it has failed lately. */
  readonly failure?: Failure;
  /** What has swallowed one that still waits for its answer. */
  readonly lostBy?: Failure;
}

/** A call that requests leave out. It has never worked, so the app is assumed to do without it. */
export type OptionalCall = Pick<CallTally, 'from' | 'to'>;

/** How users fare now. Every view and sentence takes its share from here. */
export interface Served {
  /** Of the requests since the present trouble began, or 100 when there is none. */
  readonly percent: number;
  /** The key of the Service that the pod of the newest bad request has called in vain. */
  readonly failingCall?: string;
  /** The status of that request, if it got an error page such as 404. */
  readonly errorStatus?: number;
  /** That request got status 502 or 504, with which a server says that another one has failed it. */
  readonly isBadGateway?: true;
  /** All were served, but a fault or a harmful change has not reached them yet, so that says nothing about the next. */
  readonly isOutdated?: true;
}

/** Users and what they have seen. */
export interface UsersView {
  readonly name: string;
  readonly spec: UsersSpec;
  /** False also while the pod that should send their requests is gone. */
  readonly isAsking: boolean;
  /** Some requests count as lost although they may still be answered, so the count of failures can fall. */
  readonly hasUndecided?: true;
  /** The programs in the pod of that name: no act starts or stops them. */
  readonly isScript?: true;
  readonly since: number;
  /** Their own address. */
  readonly address: string;
  /** Key of the Service that they ask for, when it is one. */
  readonly service?: string;
  /** The key of the Ingress or HTTPRoute that their latest request has matched at a proxy; empty if it has matched none. */
  readonly route?: string;
  /** The machine where their packets begin or come in; `cloud`: a load balancer chooses one each time. */
  readonly entry?: string;
  /** Each request counts once, with the result of its last try. The endpoints count every try. */
  readonly total: Tally;
  /** The requests that have ended without being served. It never falls. */
  readonly unserved: number;
  /** Those of them that belong to the present outage. Absent while there is none. */
  readonly failedInOutage?: number;
  /** Absent before any request has ended, and while their pod is gone. */
  readonly served?: Served;
  readonly retries?: number;
  /** Of the last minute, oldest first; seconds without a request are not in it. */
  readonly seconds: readonly SecondTally[];
  readonly endpoints: readonly EndpointTally[];
  /** The same by the machine of the endpoint. */
  readonly nodes?: Readonly<Record<string, Tally>>;
  /** With `followsCalls`: the calls that were seen. */
  readonly calls?: readonly CallTally[];
  /** With `followsCalls`: `served` holds only if the app can do without these calls. */
  readonly optionalCalls?: readonly OptionalCall[];
  /** Why the newest request failed that did, while some of the last seconds have. */
  readonly failure?: Failure;
  /** Absent before the first answer. */
  readonly latency?: Latency;
  /** A sample of what is on its way. */
  readonly inFlight: readonly Flight[];
  /** A sample of what has ended since the last frame. */
  readonly ended: readonly Flight[];
}

/** A place on the way of a request or of its answer, with the packet as it came and as it went on. */
export interface Stop {
  readonly place: string;
  readonly at: number;
  readonly isBack: boolean;
  readonly came: Packet;
  readonly goes: Packet;
  /** Rules that the first packet of the connection has met there. */
  readonly matches: readonly Match[];
}

/** Answers of a name server: `records` as `dig +short` prints them. */
export interface LookUp {
  readonly server: string;
  /** The full name that exists; absent when there is none, or no answer. */
  readonly name?: string;
  readonly records: readonly string[];
  /** The targets of the CNAME records on the way to the others. */
  readonly aliases?: readonly string[];
  /** Names that were asked for, one after the other; 0 when the client has kept an earlier answer. */
  readonly queries: number;
  /** For how many seconds the answer may be kept. */
  readonly ttl: number;
  /** The server has not said that there is no such name, but failed or refused. */
  readonly rcode?: 'SERVFAIL' | 'REFUSED';
  /** The server had to ask the world outside. */
  readonly isForwarded?: true;
}

/** Which request is meant: the newest for that endpoint, or the newest that got no good answer. */
export interface RequestLike {
  readonly endpoint?: string;
  readonly isBad?: boolean;
  /** With `isBad`: so is one that is stalled. */
  readonly asUsersSee?: boolean;
  /** Name of those who have sent it. */
  readonly users?: string;
}

/** The id of an act or a fault, or an object. */
export type About = number | { readonly kind: string; readonly namespace?: string; readonly name: string };

/** One request from its beginning on, as far as it has come. */
export interface FollowedRequest extends Omit<Flight, 'hops' | 'stoppedAt'> {
  /** Name of those who have sent it. */
  readonly users: string;
  readonly host: string;
  readonly path: string;
  /** How often it was sent. */
  readonly tries: number;
  /** Over a connection that an earlier one has made: the rules were asked then. */
  readonly isKept: boolean;
  readonly stops: readonly Stop[];
  /** The name that was looked up before, and what came of it. */
  readonly lookUp?: LookUp;
  readonly endsAt?: number;
  readonly failure?: Failure;
  /** Of one that came to nothing: what to ask `why` of, to learn what made it so. */
  readonly about?: About;
  /** The calls that the pod made before it answered, in the order in which they ended. */
  readonly calls?: readonly { readonly from: string; readonly to: string; readonly request: FollowedRequest }[];
}

/** Why a request came to nothing. */
export type Failure =
  | Obstacle
  /** The kernel has killed the server for lack of memory. */
  | (Extract<Obstacle, { because: 'nobody-listens' }> & { readonly isOutOfMemory: true })
  /** The Service has no address that users outside can use, or none at all; or the pod that asks is gone. */
  | { readonly because: 'no-address' | 'no-sender'; readonly name: string }
  | { readonly because: 'no-name'; readonly name: string }
  /** The replica of CoreDNS on that machine has dropped the query, or has not answered it in time. */
  | { readonly because: 'dns-busy'; readonly machine: string }
  /** The wires or the server are so slow that its sender has stopped waiting. */
  | { readonly because: 'too-late'; readonly patienceMs: number; readonly slowedBy?: SlowedBy }
  /** The server had too many requests waiting, and answered with status 503. */
  | { readonly because: 'shed'; readonly slowedBy: SlowedBy }
  /** The proxy of an Ingress or a Gateway knows no ready pod of that Service (`namespace/name`). */
  | { readonly because: 'no-backend'; readonly service: string }
  /** The pod answered with an error, because its call to the Service with this key failed. */
  | { readonly because: 'call-failed'; readonly service: string }
  /** The address of a call has a URL scheme that the server on that port does not speak. */
  | { readonly because: 'wrong-protocol'; readonly scheme: string; readonly port: number }
  /** The process ended while it worked on the request. */
  | { readonly because: 'reset'; readonly machine: string; readonly address: string; readonly isOutOfMemory?: true };

/** Why requests wait in a container: all its workers are busy, it is throttled, or the node has no CPU to spare. */
export type SlowedBy = 'workers' | 'cpu-limit' | 'node-cpu';

/** What has become of a request of the page's Browser. */
export interface BrowserRequest {
  readonly id: number;
  /** The pod that has answered, or should have. */
  readonly endpoint?: { readonly pod: string; readonly node: string };
  readonly failure?: Failure | undefined;
}
