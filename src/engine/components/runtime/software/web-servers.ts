import { fromUtf8 } from '../../../../model/text/utf8.ts';
import type { Failure as RequestFailure, SlowedBy } from '../../../../model/views/users.ts';
import { sizeOf } from '../../../os/shell/bulk.ts';
import { formatDate } from '../../../os/shell/date.ts';
import { Failure } from '../../../os/shell/failure.ts';
import {
  type Headers,
  type HttpQuestion,
  isAddress,
  NO_ANSWER,
  STAND_IN,
  statusLine,
} from '../../../os/shell/network.ts';
import { regex } from '../../../os/shell/regex.ts';
import { absolute } from '../../../os/shell/streams.ts';
import { type Behaviour, portOf } from './behaviour.ts';
import type { Location, Site } from './nginx-config.ts';

export type Waiter = { readonly ask: number } | { readonly request: number };

export interface HttpAnswer {
  readonly status: number;
  readonly body: string;
  /** What the server has to ask another one before it can answer. */
  readonly forward?: HttpQuestion;
  /** The request has ended the server, and its script goes on after so many milliseconds. */
  readonly resumesAfterMs?: number;
  /** The container's Node.js processes have something to send, or another timer. */
  readonly wakesApps?: true;
  /** The server answers later, and has to be told who waits: one of the runtime's `asks`, or a request under way. */
  readonly answerLater?: (waiter: Waiter) => void;
  /** Why a proxy has nobody to pass it to, or why a server has no room for it. */
  readonly failure?: RequestFailure;
  /** The key of the Ingress or HTTPRoute that a proxy has followed; empty if none has matched. */
  readonly route?: string;
  /** How long the server waits before it sends it. */
  readonly delayMs?: number;
  /** The CPU time that it takes, if its route says so. */
  readonly cpuMs?: number;
  /** How long it waits for a worker and for the CPU before that, and which of them is short. */
  readonly waitMs?: number;
  readonly slowedBy?: SlowedBy | undefined;
  /** The file that it is. */
  readonly file?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** A request as a web server sees it, with the files that it may serve. */
export interface FileRequest {
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly port: number;
  readonly headers: Headers | undefined;
  /** The variables of nginx. */
  readonly values: Readonly<Record<string, string>>;
  read(path: string): string | undefined;
  list(path: string): readonly string[] | undefined;
}

export function errorPage(status: number, why?: string): HttpAnswer {
  const heading = status === 405 ? '405 Not Allowed' : statusLine(status);
  return {
    status,
    body: `<html>\n<head><title>${why ? `${status} ${why}` : heading}</title></head>\n<body>\n<center><h1>${heading}</h1></center>\n${why ? `<center>${why}</center>\n` : ''}</body>\n</html>\n`,
  };
}

/** What nginx calls itself in its answer to this request. */
export const nginxName = (sites: readonly Site[], request: FileRequest): string =>
  locationOf(sites, request)?.settings.server_tokens?.[0] === 'off' ? 'nginx' : 'nginx/{version}';

/** nginx puts its name below an error page of its own, whose lines end in CRLF. Any other answer stays as it is. */
export function signed(answer: HttpAnswer, name: () => string): HttpAnswer {
  if (answer.status < 300 || answer.body !== errorPage(answer.status).body) return answer;
  const body = answer.body.replace('</body>', `<hr><center>${name()}</center>\n</body>`);
  return { ...answer, body: body.replaceAll('\n', '\r\n') };
}

/** What a server of files answers: nginx by its configuration, the others from their directory. */
export function serveFiles(
  { sites, docRoot, http, addresses = {} }: Behaviour,
  request: FileRequest,
): HttpAnswer | { readonly passTo: string; addressOf(name: string): string } {
  if (sites === undefined)
    return fileAt(`${docRoot}/${request.path}`, ['index.html'], http === 'listing' ? 200 : 404, request);
  const { settings = {} } = locationOf(sites, request) ?? {};
  const { root = ['/etc/nginx/html'], alias, index = ['index.html'], try_files: tries, autoindex } = settings;
  const { values, headers = {}, port } = request;
  const filled = (text: string, depth = 0): string =>
    text.replace(/\$\{?([a-z_]\w*)\}?/gi, (_all, name: string) => {
      const own = depth < 3 && settings[`$${name}`]?.[1];
      return own
        ? filled(own, depth + 1)
        : String(
            values[name] ?? headers[name.replace(/^(http_)?/, (is) => (is ? '' : '$')).replaceAll('_', '-')] ?? '',
          );
    });
  const redirect = (status: number, to: string): HttpAnswer => {
    const origin = `${values.scheme}://${request.host}${port === (values.scheme === 'https' ? 443 : 80) ? '' : `:${port}`}`;
    const isAbsolute = /^\/(?!\/)/.test(to) && settings.absolute_redirect?.[0] !== 'off';
    return { ...errorPage(status), headers: { Location: isAbsolute ? origin + to : to } };
  };
  if (settings.return) {
    const [status, text] = settings.return;
    const code = Number(status) || 302;
    if (code >= 301 && code <= 308) return redirect(code, filled(text ?? status ?? ''));
    if (code === 444) return { status: NO_ANSWER, body: '' };
    return text === undefined && code !== 200 ? errorPage(code) : { status: code, body: filled(text ?? '') };
  }
  if (settings.deny?.[0] === 'all' && !settings.allow) return errorPage(403);
  if ((settings.auth_basic?.[0] ?? 'off') !== 'off' && !headers.authorization) return errorPage(401);
  if (settings.stub_status) return { status: 200, body: 'Active connections: 1\n' };
  if (settings.proxy_pass) {
    // With a path of its own it replaces the part of the request's that the location has matched.
    const [, origin, own] = /^(\w+:\/\/[^/]*)(.*)/.exec(filled(settings.proxy_pass[0] ?? '')) ?? [];
    const matched = own ? (locationOf(sites, request)?.match.at(-1)?.length ?? 0) : 0;
    const isDynamic = /^[^/]*(\/\/)?[^/]*\$/.test(settings.proxy_pass[0] ?? '');
    // A name that comes from a variable needs a `resolver`, which knows no search list.
    if (isDynamic && !settings.resolver && !/\/\/[\d.]+(:|$)/.test(origin ?? '')) return errorPage(502);
    const addressOf = (name: string): string =>
      Object.hasOwn(addresses, name)
        ? (addresses[name] as string)
        : isDynamic && !isAddress(name)
          ? name.replace(/\.?$/, '.')
          : name;
    const rest = own && settings.proxy_pass[0]?.includes('$') ? '' : values.request_uri?.slice(matched);
    return { passTo: `${origin}${own}${rest}`, addressOf };
  }
  if (settings.pass)
    return {
      status: 200,
      body: `The simulated nginx does not pass requests on to ${settings.pass[0]}.\n`,
      headers: STAND_IN,
    };
  // Files can only be read, unless the configuration says more. A POST is refused only once its file is found.
  const method = settings.dav_methods || settings.error_page?.includes('405') ? 'GET' : request.method;
  const isRead = method === 'GET' || method === 'HEAD';
  if (!isRead && method !== 'POST' && !tries) return errorPage(405);
  const prefix = alias ? (locationOf(sites, request)?.match.at(-1) ?? '') : '';
  const isDirectory =
    !tries &&
    !request.path.endsWith('/') &&
    request.list(absolute('/', (alias ?? root)[0] + request.path.slice(prefix.length)));
  if (isDirectory) return redirect(301, `${request.path}/`);
  const answers = (tries?.map((one) => filled(one)) ?? [request.path]).map((path) =>
    path.startsWith('=')
      ? errorPage(Number(path.slice(1)) || 404)
      : fileAt((alias ?? root)[0] + path.slice(prefix.length), index, autoindex?.[0] === 'on' ? 200 : 403, request),
  );
  const found = answers.find(({ status }) => status === 200) ?? answers.at(-1) ?? errorPage(404);
  return found.file === undefined || isRead ? found : errorPage(405);
}

/** Source: nginx/nginx conf/mime.types */
const TYPES: Readonly<Record<string, string>> = {
  avif: 'image/avif',
  css: 'text/css',
  gif: 'image/gif',
  ico: 'image/x-icon',
  jpeg: 'image/jpeg',
  jpg: 'image/jpeg',
  js: 'application/javascript',
  json: 'application/json',
  pdf: 'application/pdf',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain',
  webp: 'image/webp',
  xml: 'text/xml',
};
const httpDate = (at: number): string => formatDate(at, '%a, %d %b %Y %T GMT');

/** The answer with the headers that a web server adds; `writtenAt` is for a file. */
export function withHeaders(
  { status, body, file = '', headers }: HttpAnswer,
  server: string,
  now: number,
  writtenAt?: number,
): HttpAnswer {
  const size = sizeOf(body);
  const isFile = writtenAt !== undefined;
  const isHtml = /\.html?$/i.test(file) || (!isFile && body.startsWith('<'));
  const all = {
    ...(server && { Server: server }),
    Date: httpDate(now),
    'Content-Type': isHtml
      ? 'text/html'
      : (TYPES[file.replace(/.*\./, '').toLowerCase()] ?? 'application/octet-stream'),
    'Content-Length': String(size),
    ...(isFile && { 'Last-Modified': httpDate(writtenAt) }),
    Connection: 'keep-alive',
    ...(isFile && {
      ETag: `"${Number(formatDate(writtenAt, '%s')).toString(16)}-${size.toString(16)}"`,
      'Accept-Ranges': 'bytes',
    }),
  };
  return { status, body, headers: { ...all, ...headers } };
}

/** `withoutIndex`: the status for a directory that has no index; with 200 its names are listed. */
function fileAt(
  given: string,
  index: readonly string[],
  withoutIndex: number,
  { read, list }: FileRequest,
): HttpAnswer {
  const path = absolute('/', decoded(given));
  for (const name of given.endsWith('/') ? index : ['', ...index]) {
    const body = read(absolute(path, name));
    if (body !== undefined) return { status: 200, body, file: absolute(path, name) };
  }
  const names = list(path);
  if (names === undefined || withoutIndex !== 200) return errorPage(names ? withoutIndex : 404);
  const items = names.toSorted().map((name) => `<li><a href="${name}">${name}</a></li>\n`);
  return { status: 200, body: `<h1>Directory listing</h1>\n<ul>\n${items.join('')}</ul>\n` };
}

/** A browser writes the spaces and other letters in a file's name as `%20` and the like. Dots and slashes stay as they are. */
const decoded = (path: string): string =>
  path.replace(/(%(?!2[ef])[\da-f]{2})+/gi, (all) =>
    fromUtf8(
      all
        .split('%')
        .slice(1)
        .map((hex) => Number.parseInt(hex, 16)),
    ),
  );

/** An exact match, else the first expression, else the longest prefix. Source: nginx.org/en/docs/http/request_processing.html */
function locationOf(sites: readonly Site[], { path, host, port }: FileRequest): Location | undefined {
  const here = sites.filter(({ listens }) => listens.some(([address]) => (portOf(address) ?? 80) === port));
  const { locations = [] } =
    here.find(({ names }) => names.includes(host)) ??
    here.find(({ listens }) => listens.some((words) => words.includes('default_server'))) ??
    here[0] ??
    {};
  const lengthOf = ({ match }: Location): number => match.at(-1)?.length ?? 0;
  const [longest] = locations
    .filter(({ match }) => (match.length === 1 || match[0] === '^~') && path.startsWith(match.at(-1) ?? ''))
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  const exact = locations.find(({ match }) => match.join('') === `=${path}`);
  return exact ?? (longest?.match[0] === '^~' ? longest : (locations.find((one) => matches(one, path)) ?? longest));
}

function matches({ match: [sign, source = ''] }: Location, path: string): boolean {
  try {
    return sign?.startsWith('~') === true && regex(source.replaceAll('(?:', '('), 'extended', sign === '~*').test(path);
  } catch (error) {
    if (error instanceof Failure) return false;
    throw error;
  }
}
