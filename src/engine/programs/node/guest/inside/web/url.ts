/** URL, from the URL standard, without international host names and the rarer ways to write an IP address. */
import { FOLLOW, URLSearchParams } from './search-params.ts';

const DEFAULT_PORTS: Readonly<Record<string, string>> = {
  'http:': '80',
  'https:': '443',
  'ws:': '80',
  'wss:': '443',
  'ftp:': '21',
  'file:': '',
};

interface Parts {
  protocol: string;
  username: string;
  password: string;
  /** Absent in an address such as `mailto:a@b`. */
  hostname: string | undefined;
  port: string;
  pathname: string;
  search: string;
  hash: string;
}

const escaped = (text: string, signs: RegExp): string => text.replace(signs, (sign) => encodeURIComponent(sign));
const inPath = (text: string): string => escaped(text, /[^!-~]+|["#<>?`{}]/g);
const inQuery = (text: string): string => escaped(text, /[^!-~]+|["#<>]/g).replaceAll("'", '%27');

function normalised(path: string): string {
  const segments: string[] = [];
  for (const segment of path
    .replace(/\/\.\.?$/, '$&/')
    .replace(/^\//, '')
    .split('/')) {
    if (segment === '..') segments.pop();
    else if (segment !== '.') segments.push(segment);
  }
  return inPath(`/${segments.join('/')}`);
}

function parsed(input: string, base?: Parts): Parts | undefined {
  const text = input.trim().replace(/[\t\n\r]/g, '');
  const [, scheme, written = '', search, hash = ''] =
    /^([a-z][a-z\d+.-]*:)?([^?#]*)(\?[^#]*)?(#.*)?$/i.exec(text) ?? [];
  const protocol = scheme?.toLowerCase() ?? base?.protocol;
  if (protocol === undefined) return undefined;
  const isSpecial = protocol in DEFAULT_PORTS;
  const isFile = protocol === 'file:';
  const rest = isSpecial ? written.replaceAll('\\', '/') : written;
  const tail = { search: inQuery(search ?? ''), hash: escaped(hash, /[^!-~]+|["<>`]/g) };
  if (base?.protocol === protocol && !rest.startsWith('//') && (isSpecial || scheme === undefined)) {
    if (rest === '') return { ...base, ...tail, search: search === undefined ? base.search : tail.search };
    if (base.hostname === undefined) return undefined;
    const pathname = normalised(rest.startsWith('/') ? rest : base.pathname.replace(/[^/]*$/, '') + rest);
    return { ...base, ...tail, pathname };
  }
  if ((!isSpecial || isFile) && !rest.startsWith('//'))
    return {
      protocol,
      username: '',
      password: '',
      hostname: isFile ? '' : undefined,
      port: '',
      pathname: rest,
      ...tail,
    };
  const authority = /^(?:([^/:]*)(?::([^/]*))?@)?(\[[\da-f:.]+\]|[^\s/:<>@[\]^|]*)(?::(\d*))?(\/.*)?$/i;
  const match = authority.exec(isSpecial && !isFile ? rest.replace(/^\/+/, '') : rest.slice(2));
  if (match === null) return undefined;
  const [, username = '', password = '', hostname = '', digits, path] = match;
  if ((hostname === '' && isSpecial && !isFile) || Number(digits) > 65_535) return undefined;
  const port = digits ? String(Number(digits)) : '';
  return {
    protocol,
    username,
    password: password.replaceAll('@', '%40'),
    hostname: isSpecial ? hostname.toLowerCase() : hostname,
    port: port === DEFAULT_PORTS[protocol] ? '' : port,
    pathname: path === undefined && !isSpecial ? '' : normalised(path ?? ''),
    ...tail,
  };
}

const SHOWN = 'href origin protocol username password host hostname port pathname search searchParams hash'.split(' ');

export class URL {
  #parts: Parts;
  #params: URLSearchParams | undefined;

  constructor(input: unknown, base?: unknown) {
    const from = base === undefined ? undefined : parsed(String(base));
    const parts = base !== undefined && from === undefined ? undefined : parsed(String(input), from);
    if (parts === undefined) {
      const details = { code: 'ERR_INVALID_URL', input: String(input), ...(base !== undefined && { base }) };
      throw Object.assign(new TypeError('Invalid URL'), details);
    }
    this.#parts = parts;
  }

  static parse(input: unknown, base?: unknown): URL | null {
    try {
      return new URL(input, base);
    } catch {
      return null;
    }
  }

  static canParse(input: unknown, base?: unknown): boolean {
    return URL.parse(input, base) !== null;
  }

  declare protocol: string;
  declare username: string;
  declare password: string;
  declare hostname: string;
  declare port: string;
  declare pathname: string;
  declare search: string;
  declare hash: string;

  static {
    const prefixed = (sign: string, text: string): string =>
      text === '' || text.startsWith(sign) ? text : sign + text;
    const setters: Record<keyof Parts, (value: string, parts: Parts) => string> = {
      protocol: (value) => value.toLowerCase().replace(/:?$/, ':'),
      username: (value) => escaped(value, /[^!-~]+|[/:@]/g),
      password: (value) => escaped(value, /[^!-~]+|[/:@]/g),
      hostname: (value) => value.toLowerCase(),
      port: (value, { protocol }) => (value === DEFAULT_PORTS[protocol] ? '' : value),
      pathname: normalised,
      search: (value) => inQuery(prefixed('?', value)),
      hash: (value) => prefixed('#', value),
    };
    for (const name of Object.keys(setters) as (keyof Parts)[])
      Object.defineProperty(URL.prototype, name, {
        get(this: URL) {
          const value = this.#parts[name] ?? '';
          return value === '?' || value === '#' ? '' : value;
        },
        set(this: URL, value: unknown) {
          this.#parts[name] = setters[name](String(value), this.#parts);
          if (name === 'search' && this.#params) this.#follow(this.#params);
        },
      });
  }

  #follow(params: URLSearchParams): URLSearchParams {
    return params[FOLLOW](this.search, (query) => {
      this.#parts.search = query && `?${query}`;
    });
  }

  get searchParams(): URLSearchParams {
    this.#params ??= this.#follow(new URLSearchParams());
    return this.#params;
  }

  get host(): string {
    return this.port === '' ? this.hostname : `${this.hostname}:${this.port}`;
  }

  set host(value: string) {
    const [, hostname = '', port = this.port] = /^(.*?)(?::(\d+))?$/.exec(value) ?? [];
    this.hostname = hostname;
    this.port = port;
  }

  get origin(): string {
    return DEFAULT_PORTS[this.protocol] ? `${this.protocol}//${this.host}` : 'null';
  }

  get href(): string {
    const { protocol, username, password, hostname, pathname, search, hash } = this.#parts;
    const user = username || password ? `${username}${password && `:${password}`}@` : '';
    return `${protocol}${hostname === undefined ? '' : `//${user}${this.host}`}${pathname}${search}${hash}`;
  }

  set href(value: string) {
    this.#parts = new URL(value).#parts;
    if (this.#params) this.#follow(this.#params);
  }

  toString(): string {
    return this.href;
  }

  toJSON(): string {
    return this.href;
  }

  [Symbol.for('nodejs.util.inspect.custom')](
    _depth: number,
    _options: object,
    show: (value: unknown) => string,
  ): string {
    return `URL ${show(Object.fromEntries(SHOWN.map((name) => [name, Reflect.get(this, name)])))}`;
  }
}

Object.assign(globalThis, { URL, URLSearchParams });
