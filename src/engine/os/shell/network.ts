/** What programs ask of the network, and what they are told. Each world has its own way to the network. */
import { type Access, reading, writing } from '../../../model/protocol/access.ts';
import type { BenchmarkPlan } from './benchmark-plan.ts';

export interface Url {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** With its query. */
  readonly path: string;
}

/** Reads an address as people type it, with or without its scheme. */
export function urlOf(text: string): Url | undefined {
  const [, scheme = 'http', host, port, path = ''] =
    /^(?:(https?):\/\/)?(?:[^/@]*@)?([\w.-]+)(?::(\d*))?([/?].*)?$/.exec(text) ?? [];
  // Otherwise the scheme of an address without a valid host would pass for its host.
  const isScheme = port === '' && path.startsWith('//') && /^https?$/.test(host ?? '');
  if (host === undefined || isScheme || Number(port) > 65_535) return undefined;
  return { scheme, host, port: Number(port || (scheme === 'https' ? 443 : 80)), path: path.replace(/^\/?/, '/') };
}

/** Where a redirect leads from an address. */
export function redirectedTo(from: Url, { status, headers }: Pick<Page, 'status' | 'headers'>): Url | undefined {
  const location = headers?.Location ?? headers?.location;
  if (!location || ![301, 302, 303, 307, 308].includes(status)) return undefined;
  if (/^(\w+:)?\/\//.test(location)) return urlOf(location.replace(/^(?=\/)/, `${from.scheme}:`));
  return { ...from, path: location.startsWith('/') ? location : from.path.replace(/[^/?]*(\?.*)?$/, '') + location };
}

export const isAddress = (word: string): boolean => /^\d+(\.\d+){3}$/.test(word);

export type Headers = Readonly<Record<string, string>>;

export interface HttpRequest {
  /** `CONNECT_ONLY` opens the connection and sends nothing, and `RAW` sends only the body. */
  readonly method: string;
  /** TCP if absent. */
  readonly transport?: Transport;
  /** With its query. */
  readonly path: string;
  /** Names are in lower case. */
  readonly headers: Headers;
  readonly body?: string;
  /** It stands for many such requests. */
  readonly benchmark?: BenchmarkPlan;
  /** How many servers have passed it on. */
  readonly hops?: number | undefined;
  /** For HTTPS: the name that the client asks for, and whether it takes any certificate, or those of an authority that it was given. */
  readonly tls?: { readonly serverName: string; readonly trusts?: 'all' | 'authority' } | undefined;
}

export const CONNECT_ONLY = '';
/** The answer's text is what the server sends back. With `STAND_IN`, the model does not know that. */
export const RAW = 'RAW';

export type Transport = 'udp' | 'sctp';

/** Why there is no answer. */
export type Trouble = 'no-name' | 'refused' | 'silence' | 'empty';

export interface Page {
  readonly status: number;
  readonly text: string;
  /** Spelled as they are sent. */
  readonly headers?: Headers;
}

/** `why` is for what only this world can say; `address` is where the request went. */
export type HttpReply = (Page | { readonly failure: Trouble; readonly address?: string; readonly why?: string }) &
  Pick<HttpQuestion, 'turn' | 'carried'>;

/** In place of a status, when the server closes the connection or the TLS handshake fails. The text then says why. */
export const NO_ANSWER = 0;
/** Such texts, in curl's words. */
export const NOT_TLS = 'TLS connect error: error:0A00010B:SSL routines::wrong version number';
export const SELF_SIGNED = 'SSL certificate problem: self-signed certificate';
export const NOT_HTTP_ANSWER = 'Received HTTP/0.9 when not allowed';

/** The same in the words of Go's HTTP client. */
export function asGoError(why: string): string {
  if (why === NOT_TLS) return 'http: server gave HTTP response to HTTPS client';
  if (why === NOT_HTTP_ANSWER) return 'net/http: HTTP/1.x transport connection broken: malformed HTTP response';
  return why || 'EOF';
}

/** Carries the subject of the server's certificate to the client, which does not show it as a header. */
export const CERTIFICATE_HEADER = ':certificate';

/** With `NO_ANSWER`, it carries Orrery's note to the client if a limit of Orrery's has ended the server. */
export const LIMIT_HEADER = ':limit';

/** The header with which a server says that the model has made its answer up. */
export const STAND_IN: Headers = { 'X-Orrery': 'stand-in' };

export interface LookupQuestion {
  readonly for: 'lookup';
  readonly name: string;
  readonly type?: 'A' | 'AAAA' | 'SRV' | 'PTR' | 'CNAME';
  /** Whom to ask, if not the server of /etc/resolv.conf. */
  readonly server?: string;
  /** Without the search list. */
  readonly isExact?: boolean;
  readonly timeoutMs?: number;
}

export interface LookupReply {
  readonly records: readonly string[];
  /** The full name that exists; absent when there is none. */
  readonly name?: string;
  /** The targets of the CNAME records on the way to the others. */
  readonly aliases?: readonly string[];
  readonly ttl?: number;
  /** In the place of NXDOMAIN. */
  readonly rcode?: 'SERVFAIL' | 'REFUSED';
  /** No server has answered. */
  readonly isLost?: true;
}

export interface HttpQuestion {
  readonly for: 'http';
  readonly url: Url;
  readonly request: HttpRequest;
  /** For the whole request, and for opening its connection. */
  readonly timeoutMs?: number;
  readonly connectMs?: number;
  /** The client's certificate. */
  readonly certificate?: string;
  /** It takes the server's certificate although no public authority has signed it. */
  readonly isTrusting?: boolean;
  /** Of a request that a proxy passes on: the number by which it chose the backend. The reply brings it back. */
  readonly turn?: number;
  /** Of a request that a server sends before it answers: how far it has come, as plain data. The reply brings it back. */
  readonly carried?: unknown;
}

/** Linux gives up a connection after six more tries. A client without a timeout then waits for as long as this model does. */
const CONNECT_MS = 130_000;
const ANSWER_MS = 600_000;

/** How long a client waits, wherever it runs. */
export function patienceOf({ timeoutMs, connectMs }: HttpQuestion): { patienceMs: number; connectMs: number } {
  const patienceMs = timeoutMs || ANSWER_MS;
  return { patienceMs, connectMs: Math.min(patienceMs, connectMs || CONNECT_MS) };
}

/** The reply with what its question wants back. */
export const inReplyTo = ({ turn, carried }: Pick<HttpQuestion, 'turn' | 'carried'>, reply: HttpReply): HttpReply => ({
  ...reply,
  ...(turn !== undefined && { turn }),
  ...(carried !== undefined && { carried }),
});

export interface PingQuestion {
  readonly for: 'ping';
  readonly address: string;
  readonly timeoutMs?: number;
}

/** Without `ms` nothing has come back. */
export interface PingReply {
  readonly ms?: number;
  readonly hops?: number;
}

export type Question = LookupQuestion | HttpQuestion | PingQuestion;

export type ReplyTo<Q extends Question> = { lookup: LookupReply; http: HttpReply; ping: PingReply }[Q['for']];

export const isQuestion = (wait: { readonly for: string }): wait is Question =>
  wait.for === 'lookup' || wait.for === 'http' || wait.for === 'ping';

export const accessOfQuestion = (question: Question): Access =>
  question.for === 'http' ? accessOfRequest(question.request) : reading('apps');

/** The load of a benchmark counts as a change, and so does whatever is said in a protocol other than HTTP. */
export function accessOfRequest({ method, benchmark }: HttpRequest): Access {
  const isSafe = ['GET', 'HEAD', CONNECT_ONLY].includes(method) && benchmark === undefined;
  return isSafe ? reading('apps') : writing('apps');
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  415: 'Unsupported Media Type',
  421: 'Misdirected Request',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** `404 Not Found`. */
export const statusLine = (status: number): string => `${status} ${REASONS[status] ?? ''}`.trimEnd();

/** The command that a redirection to bash's `/dev/tcp/HOST/PORT` stands for. */
export const CONNECT = '%connect';

/** The hardware address that goes with an IP address. */
export const macOf = (address: string): string =>
  `02:42:${address
    .split('.')
    .map((part) => Number(part).toString(16).padStart(2, '0'))
    .join(':')}`;
