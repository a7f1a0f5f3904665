/** The module url, with the older functions that most tutorials still use. Source: Node's lib/url.js. */
import { resolve } from 'node:path';
import { codedError, wrongType } from '../core/errors.ts';
import { withLacking } from '../core/output.ts';
import { URLSearchParams } from '../web/search-params.ts';
import { URL } from '../web/url.ts';
import { type Query, querystring } from './querystring.ts';

class Url {
  protocol: string | null = null;
  slashes: boolean | null = null;
  auth: string | null = null;
  host: string | null = null;
  port: string | null = null;
  hostname: string | null = null;
  hash: string | null = null;
  search: string | null = null;
  query: string | Query | null = null;
  pathname: string | null = null;
  path: string | null = null;
  href: string | null = null;

  format(): string {
    return format(this);
  }
}

const PARTS =
  /^(?:([a-z][a-z\d+.-]*:)(?:(\/\/)(?:([^/?#]*)@)?(\[[^\]]*\]|[^/?#:]*)(?::(\d*))?)?)?([^?#]*)(\?[^#]*)?(#.*)?$/i;

function parse(text: unknown, parsesQuery = false): Url {
  if (typeof text !== 'string') throw wrongType('url', 'of type string', text);
  const clean = text.trim().replace(/[\t\n\r "'<>^`{|}]/g, (sign) => (sign === "'" ? '%27' : encodeURIComponent(sign)));
  const [, protocol, slashes, auth, hostname, port, pathname, search, hash] = PARTS.exec(clean) ?? [];
  const parsed = new Url();
  parsed.protocol = protocol?.toLowerCase() ?? null;
  parsed.slashes = slashes ? true : null;
  parsed.auth = auth === undefined ? null : decodeURIComponent(auth);
  parsed.host = hostname === undefined ? null : hostname.toLowerCase() + (port ? `:${port}` : '');
  parsed.port = port || null;
  parsed.hostname = hostname?.toLowerCase().replace(/^\[|\]$/g, '') ?? null;
  parsed.hash = hash ?? null;
  parsed.search = search ?? null;
  parsed.query = parsesQuery ? querystring.parse(search?.slice(1)) : (search?.slice(1) ?? null);
  parsed.pathname = pathname || (hostname ? '/' : null);
  parsed.path = (parsed.pathname ?? '') + (search ?? '') || null;
  parsed.href = format(parsed);
  return parsed;
}

function format(given: string | URL | Partial<Url>): string {
  if (typeof given === 'string' || given instanceof URL) return String(given);
  const { auth, hostname, port, hash, query, pathname } = given;
  const protocol = given.protocol?.replace(/:?$/, ':') ?? '';
  const host = given.host ?? (hostname ? hostname + (port ? `:${port}` : '') : '');
  const hasSlashes = given.slashes || (host !== '' && /^(https?|ftp|wss?|file):$/.test(protocol));
  const user = auth && host ? `${encodeURIComponent(auth).replace('%3A', ':')}@` : '';
  const search = given.search || (typeof query === 'object' ? querystring.stringify(query) : '');
  const prefixed = (sign: string, text?: string | null): string =>
    !text || text.startsWith(sign) ? (text ?? '') : sign + text;
  return `${protocol}${hasSlashes ? '//' : ''}${user}${host}${prefixed(hasSlashes ? '/' : '', pathname)}${prefixed('?', search)}${prefixed('#', hash)}`;
}

export function fileURLToPath(address: unknown): string {
  const { protocol, pathname } = new URL(address);
  if (protocol !== 'file:') throw codedError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file', TypeError);
  return decodeURIComponent(pathname);
}

export const pathToFileURL = (path: string): URL =>
  new URL(`file://${resolve(path).replace(/[%?#]/g, encodeURIComponent)}${/.\/$/.test(path) ? '/' : ''}`);

export const url = withLacking(
  {
    URL,
    URLSearchParams,
    Url,
    parse,
    format,
    fileURLToPath,
    pathToFileURL,
    resolve: (from: string, to: string): string =>
      new URL(to, new URL(from, 'resolve://')).href.replace(/^resolve:\/\//, ''),
  },
  'url.',
  'domainToASCII domainToUnicode urlToHttpOptions',
);
