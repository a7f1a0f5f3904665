import { cidrContains } from '../../../../model/api/cidr.ts';
import { encodeBase64 } from '../../../api/base64.ts';
import { addressInName } from '../../network/outside-names.ts';
import { NEXT_PIECE } from '../api-http.ts';
import { assumeOutput, NotModelled, warn } from '../assumptions.ts';
import { sizeOf } from '../bulk.ts';
import { Failure } from '../failure.ts';
import {
  CERTIFICATE_HEADER,
  CONNECT_ONLY,
  type HttpQuestion,
  type HttpReply,
  isAddress,
  LIMIT_HEADER,
  NO_ANSWER,
  NOT_HTTP_ANSWER,
  type Page,
  redirectedTo,
  statusLine,
  type Url,
  urlOf,
} from '../network.ts';
import type { Io, Network, Run } from '../world.ts';
import { pause } from './basics.ts';
import { unescaped } from './format.ts';
import { read, write } from './io.ts';
import { hostsEntry } from './name-lookups.ts';
import { amountOf, millisecondsOf, type Options, readOptions, within } from './options.ts';

/** What curl and wget want of a request, apart from its address. */
interface Wanted extends Pick<HttpQuestion, 'timeoutMs' | 'connectMs' | 'certificate' | 'isTrusting'> {
  readonly method?: string | undefined;
  /** As they are typed; a later one replaces an earlier one. */
  readonly headers: readonly string[];
  readonly body?: string | undefined;
  /** How many redirects it follows; absent if it shows them instead. */
  readonly follows: number | undefined;
  readonly usesProxy?: boolean;
  /** `host:port:address`. */
  readonly resolved?: readonly string[];
  /** It was given an authority to trust, and still checks the server's name. */
  readonly hasAuthority?: boolean;
}

const TOO_MANY = 'Maximum';
const NO_PROXY = 'Failed to connect to proxy';

/** The proxy that the environment names for an address. `HTTP_PROXY` in capitals does not count. */
function proxyFor(io: Io, { scheme, host }: Url): Url | undefined {
  const variable = (name: string): string | undefined =>
    io
      .env()
      .find((one) => one.startsWith(`${name}=`))
      ?.slice(name.length + 1);
  const proxy = variable(`${scheme}_proxy`) || (scheme === 'https' && variable('HTTPS_PROXY'));
  if (!proxy) return undefined;
  const exempt = (variable('no_proxy') ?? variable('NO_PROXY') ?? '')
    .split(/[, ]+/)
    .map((one) => one.replace(/^\./, ''));
  const covers = (one: string): boolean =>
    one === '*' || `.${host}`.endsWith(`.${one}`) || (one.includes('/') && isAddress(host) && cidrContains(one, host));
  if (exempt.some(covers)) return undefined;
  if (/^socks\w*:\/\//.test(proxy)) throw new NotModelled('a SOCKS proxy');
  return urlOf(proxy);
}

function* fetchPage(io: Io, network: Network, first: Url, wanted: Wanted): Run<HttpReply> {
  const { method, headers: given, body: data, follows, resolved = [], hasAuthority, usesProxy = true, ...how } = wanted;
  let body = data;
  for (let [url, count] = [first, 0]; ; count++) {
    const { scheme, host, port, path } = url;
    const address =
      resolved.find((one) => one.startsWith(`${host}:${port}:`))?.split(':')[2] ??
      hostsEntry(io, host) ??
      addressInName(host) ??
      host;
    const place = port === (scheme === 'https' ? 443 : 80) ? host : `${host}:${port}`;
    const pairs = [`host: ${place}`, ...given].map((header) => header.split(/:\s*(.*)/s));
    const headers = Object.fromEntries(pairs.map(([name = '', value = '']) => [name.toLowerCase(), value]));
    const trusts = how.isTrusting && ({ trusts: hasAuthority ? 'authority' : 'all' } as const);
    const request = {
      ...(scheme === 'https' && { tls: { serverName: host, ...trusts } }),
      method: method ?? (body === undefined ? 'GET' : 'POST'),
      path,
      headers,
      ...(body !== undefined && { body }),
    };
    const via = usesProxy ? proxyFor(io, url) : undefined;
    if (via) {
      const knock = { method: CONNECT_ONLY, path: '/', headers: {} };
      const reached = yield* network(io, { for: 'http', url: via, request: knock, ...how });
      if ('failure' in reached) return { ...reached, why: `${NO_PROXY} ${via.host} port ${via.port}` };
      warn(io, `what the proxy ${via.host} does`, 'it is assumed to pass the request on');
    }
    const reply = yield* fetchPieces(io, network, { for: 'http', url: { ...url, host: address }, request, ...how });
    if ('status' in reply && reply.status === NO_ANSWER) {
      const note = reply.headers?.[LIMIT_HEADER];
      if (note && !io.world.assume) io.err(note);
      return { failure: 'empty', ...(reply.text && { why: reply.text }) };
    }
    if ('failure' in reply) return reply;
    if (reply.headers?.['X-Orrery'] && io.world.assume && io.isCaptured && !io.isDiscarded)
      assumeOutput(io, `the answer of ${place}${path}`, 'a stand-in is used');
    const next = follows !== undefined && redirectedTo(url, reply);
    if (!next) return reply;
    if (count === follows) return { failure: 'empty', why: `${TOO_MANY} (${count}) redirects followed` };
    if (reply.status < 307) body = undefined;
    url = next;
  }
}

/** The pieces of a watch are printed as they come. */
function* fetchPieces(io: Io, network: Network, first: HttpQuestion): Run<HttpReply> {
  const until = first.timeoutMs ? io.world.now + first.timeoutMs : undefined;
  for (let question = first; ; ) {
    const reply = yield* network(io, question);
    const path = 'status' in reply && reply.headers?.[NEXT_PIECE];
    if (!path) return reply;
    io.out(reply.text);
    const timeoutMs = until && until - io.world.now;
    if (timeoutMs !== undefined && timeoutMs <= 0) return { failure: 'silence' };
    question = { ...first, request: { ...first.request, path }, ...(timeoutMs && { timeoutMs }) };
  }
}

const fileNameOf = ({ path }: Url): string => path.replace(/\?.*/, '').split('/').at(-1) || 'index.html';

export function headOf({ status, text, headers: { [CERTIFICATE_HEADER]: _, ...headers } = {} }: Page): string[] {
  const usual = { 'Content-Type': text.startsWith('<') ? 'text/html' : 'text/plain', 'Content-Length': sizeOf(text) };
  const all = 'Content-Length' in headers ? headers : { ...usual, ...headers };
  return [`HTTP/1.1 ${statusLine(status)}`, ...Object.entries(all).map(([name, value]) => `${name}: ${value}`)];
}

const FORM = 'content-type: application/x-www-form-urlencoded';

/** The `wget` of BusyBox. */
export function* wget(argv: readonly string[], io: Io, network: Network): Run {
  const { operands, has, value, values } = readOptions(
    argv,
    'O o T t P U Y timeout tries header post-data output-document user-agent',
  );
  const tell = (line: string): unknown => has('q', 'quiet') || io.err(line);
  if (operands.length === 0) throw new Failure('no URL specified', 2);
  for (const word of operands) {
    const url = urlOf(word);
    if (url === undefined) throw new Failure(flawOfAddress(word));
    const body = value('post-data');
    const headers = [`user-agent: ${value('U', 'user-agent') ?? 'Wget'}`, ...(body ? [FORM] : []), ...values('header')];
    // BusyBox's own TLS code checks no certificate. Alpine replaces it with one that does.
    const isTrusting = has('no-check-certificate') || (io.world.isBusybox === true && !io.world.has?.('apk'));
    const how = { follows: 20, isTrusting, usesProxy: value('Y') !== 'off', ...within(value('T', 'timeout')) };
    const reply = yield* fetchPage(io, network, url, { headers, body, ...how });
    if ('failure' in reply && reply.failure === 'no-name') throw new Failure(`bad address '${url.host}'`);
    tell(`Connecting to ${word.replace(/^\w+:\/\//, '').split('/')[0]}`);
    if ('failure' in reply) {
      const refused = `can't connect to remote host (${reply.address ?? url.host}): Connection refused`;
      const words = { refused, silence: 'download timed out', empty: 'error getting response', 'no-name': '' };
      throw new Failure(
        reply.why?.startsWith(TOO_MANY) ? 'too many redirections' : (reply.why ?? words[reply.failure]),
      );
    }
    if (has('S', 'server-response')) for (const line of headOf(reply)) io.err(`  ${line}`);
    if (reply.status >= 400) throw new Failure(`server returned error: HTTP/1.1 ${statusLine(reply.status)}`);
    const file = value('O', 'output-document') ?? [...values('P'), fileNameOf(url)].join('/');
    if (has('spider')) tell('remote file exists');
    else if (file === '-') io.out(reply.text);
    else {
      write(io, file, reply.text, false, `can't open '${file}'`);
      tell(`'${file}' saved`);
    }
  }
  return 0;
}

/** In the words of BusyBox, which reads the port first. */
function flawOfAddress(word: string): string {
  const [, server = ''] = /^(?:\w+:\/\/)?(?:[^/@]*@)?([^/?]*)/.exec(word) ?? [];
  const [, port] = /:([^:\]]*)$/.exec(server) ?? [];
  const isBadPort = port !== undefined && !(/^\d+$/.test(port) && Number(port) <= 65_535);
  return isBadPort ? `bad port '${port}'` : `bad address '${server}'`;
}

const DATA = ['d', 'data', 'data-binary', 'data-raw', 'json'];
const CURL_VALUES = `${DATA.join(' ')} H header X request o output w write-out m max-time connect-timeout max-redirs cacert E cert key resolve u user A user-agent b cookie e retry retry-delay retry-max-time url noproxy interface`;

/** curl's exit code, and its sentence. */
type CurlError = readonly [code: number, why: string];

export function* curl(argv: readonly string[], io: Io, network: Network): Run {
  const options = readOptions(argv, CURL_VALUES);
  const { has, value, values } = options;
  const words = [...values('url'), ...options.operands];
  if (words.length === 0) throw new Failure('(2) no URL specified', 2);
  const wanted = wantedBy(options, io);
  let code = 0;
  for (const word of words) {
    const url = urlOf(word);
    if (url === undefined) throw new Failure('(3) URL rejected: Malformed input to a URL function', 3);
    const began = io.world.now;
    let reply = yield* fetchPage(io, network, url, wanted);
    for (let n = 0; n < amountOf(value('retry') ?? '0') && isWorthRetrying(reply, options); n++) {
      yield* pause(io, millisecondsOf(value('retry-delay') ?? '0') || 1000 * Math.min(2 ** n, 600));
      reply = yield* fetchPage(io, network, url, wanted);
    }
    const ms = io.world.now - began;
    const error =
      'status' in reply ? deliver(io, options, url, reply) : errorOf(url, reply, wanted.timeoutMs ?? Math.round(ms));
    code = error?.[0] ?? 0;
    if (error && (!has('s', 'silent') || has('S', 'show-error'))) io.err(`curl: (${code}) ${error[1]}`);
    io.out(writeOut(value('w', 'write-out') ?? '', word, reply, ms));
  }
  return code;
}

function wantedBy({ has, value, values }: Options, io: Io): Wanted {
  const parts = values(...DATA).map((data) => (data.startsWith('@') ? read(io, data.slice(1)) : data));
  const user = value('u', 'user');
  const cookie = value('b', 'cookie');
  const file = value('E', 'cert');
  return {
    method: value('X', 'request') ?? (has('I', 'head') ? 'HEAD' : undefined),
    headers: [
      `user-agent: ${value('A', 'user-agent') ?? 'curl/8.14.1'}`,
      'accept: */*',
      ...(parts.length === 0 ? [] : [has('json') ? 'content-type: application/json' : FORM]),
      ...(user ? [`authorization: Basic ${encodeBase64(user)}`] : []),
      ...(cookie ? [`cookie: ${cookie}`] : []),
      ...values('H', 'header'),
    ],
    body: parts.length > 0 ? parts.join('&') : undefined,
    follows: has('L', 'location') ? amountOf(value('max-redirs') ?? '50') : undefined,
    resolved: values('resolve'),
    usesProxy: !has('noproxy'),
    isTrusting: has('k', 'insecure', 'cacert'),
    hasAuthority: !has('k', 'insecure'),
    ...(file && { certificate: read(io, file) }),
    ...within(value('m', 'max-time')),
    connectMs: millisecondsOf(value('connect-timeout') ?? '0'),
  };
}

function isWorthRetrying(reply: HttpReply, { has }: Options): boolean {
  if ('status' in reply) return [408, 429, 500, 502, 503, 504].includes(reply.status);
  return reply.failure !== 'refused' || has('retry-connrefused', 'retry-all-errors');
}

function errorOf(
  { host, port }: Url,
  { failure, why }: Extract<HttpReply, { failure: unknown }>,
  ms: number,
): CurlError {
  if (why?.startsWith(NO_PROXY)) return [failure === 'no-name' ? 5 : failure === 'silence' ? 28 : 7, why];
  if (failure === 'no-name') return [6, `Could not resolve host: ${host}`];
  if (failure === 'silence') return [28, `Connection timed out after ${ms} milliseconds`];
  if (failure === 'refused')
    return [7, `Failed to connect to ${host} port ${port} after 0 ms: Could not connect to server`];
  if (why?.startsWith(TOO_MANY)) return [47, why];
  if (why === NOT_HTTP_ANSWER) return [1, why];
  return [why?.startsWith('SSL') ? 60 : why?.startsWith('TLS') ? 35 : 52, why ?? 'Empty reply from server'];
}

function deliver(io: Io, { has, value }: Options, url: Url, page: Page): CurlError | undefined {
  const head = `${headOf(page).join('\n')}\n\n`;
  const subject = page.headers?.[CERTIFICATE_HEADER];
  if (has('v', 'verbose') && subject) io.errText(`* Server certificate:\n*  subject: ${subject}\n`);
  if (has('v', 'verbose')) io.errText(head.replace(/.*\n/g, '< $&'));
  if (page.status >= 400 && has('f', 'fail')) return [22, `The requested URL returned error: ${page.status}`];
  const shown = has('I', 'head') ? head : has('i', 'include') ? head + page.text : page.text;
  const file = value('o', 'output') ?? (has('O', 'remote-name') ? fileNameOf(url) : '-');
  if (file === '-' || file.startsWith('/dev/')) write(io, file.replace(/^-$/, '/dev/stdout'), shown);
  else if (!io.world.writeFile(io.path(file), shown, false)) return [23, 'Failure writing output to destination'];
  return undefined;
}

function writeOut(template: string, url: string, reply: HttpReply, ms: number): string {
  const { status = 0, text = '', headers = {} } = 'status' in reply ? reply : {};
  const code = String(status).padStart(3, '0');
  const values: Record<string, string | number> = {
    http_code: code,
    response_code: code,
    size_download: sizeOf(text),
    time_total: (ms / 1000).toFixed(6),
    url_effective: url,
    redirect_url: headers.Location ?? '',
  };
  return unescaped(template).replace(/%\{(\w+)\}/g, (_all, name: string) => {
    if (!Object.hasOwn(values, name)) throw new NotModelled(`the variable ${name} of curl`);
    return String(values[name]);
  });
}
