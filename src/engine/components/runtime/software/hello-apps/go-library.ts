/** The packages of a hello app in Go. Source: golang/go src/net/http/server.go, src/fmt/print.go, src/log/log.go */
import { portOf } from '../behaviour.ts';
import {
  asJson,
  asKnownText,
  asNumber,
  asText,
  type Callable,
  called,
  Exited,
  later,
  limited,
  memberOf,
  type Reading,
  Thing,
  unread,
  type Value,
} from './reading.ts';
import { type Handler, Listening, type Response } from './server.ts';

export function shown(value: Value | undefined): string {
  if (value === null) return '<nil>';
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : asText(value);
}

type Format = (args: readonly Value[]) => string;

/** By what ends the name of the function, as in `Printf`. */
const FORMATS: Readonly<Record<string, Format>> = {
  '': (args) => {
    const hasGap = (at: number): boolean => at > 0 && typeof args[at] !== 'string' && typeof args[at - 1] !== 'string';
    return args.map((value, at) => (hasGap(at) ? ' ' : '') + shown(value)).join('');
  },
  ln: (args) => `${args.map(shown).join(' ')}\n`,
  f: ([format, ...values]) => {
    const text = asText(format).replace(/%(.?)/gs, (_all, verb: string) => {
      if (verb === '%') return verb;
      const value = values.shift();
      if (verb === 'q') return JSON.stringify(asText(value));
      return verb === 'v'
        ? shown(value)
        : verb === 's'
          ? asText(value)
          : verb === 'd'
            ? shown(asNumber(value))
            : unread();
    });
    return values.length === 0 ? text : unread();
  },
};

/** Such as `Print`, `Println` and `Printf`. `skipped` arguments come before those that are formatted. */
const family = (name: string, use: (text: string, first: Value) => Value, skipped = 0): Record<string, Callable> =>
  Object.fromEntries(
    Object.entries(FORMATS).map(([end, format]): [string, Callable] => [
      name + end,
      (args) => use(limited(format(args.slice(skipped))), args[0] ?? null),
    ]),
  );

const write = (text: string, to: Value): Value => called(memberOf(to, 'Write'), [text]);

/** A struct keeps the order of its fields, and a map is sorted. */
function encodable(value: Value | undefined): Value {
  if (!(value instanceof Thing || value instanceof Map)) return value ?? null;
  const entries = [...(value instanceof Map ? value : (memberOf(value, '%json') as Map<string, Value>))];
  if (value instanceof Map) entries.sort(([a], [b]) => (a < b ? -1 : 1));
  return new Map(entries.map(([key, item]) => [key, typeof item === 'object' && item !== null ? unread() : item]));
}

const marshal = (value: Value | undefined): string =>
  asJson(encodable(value), false).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);

const SECOND = 1e9;

export function goPackages(reading: Reading): Readonly<Record<string, Record<string, Value>>> {
  const log = (text: string): null => reading.print(`${later('time')} ${text.replace(/\n?$/, '\n')}`);
  const stream = new Thing('file', { Write: ([text]) => reading.print(asText(text)) });
  return {
    fmt: {
      ...family('Print', (text) => reading.print(text)),
      ...family('Sprint', (text) => text),
      ...family('Fprint', write, 1),
    },
    io: { WriteString: ([to = null, text]) => write(asText(text), to) },
    log: {
      ...family('Print', log),
      ...family('Fatal', (text) => {
        log(text);
        throw new Exited(1);
      }),
    },
    os: {
      Getenv: ([name]) => reading.variable(name) ?? '',
      LookupEnv: ([name]) => [reading.variable(name) ?? '', reading.variable(name) !== undefined],
      Hostname: () => [later('hostname'), null],
      Exit: ([code]) => {
        throw new Exited(asNumber(code));
      },
      Stdout: stream,
      Stderr: stream,
    },
    strconv: {
      Itoa: ([number]) => String(asNumber(number)),
      Atoi: ([text]) => (/^\d+$/.test(asKnownText(text)) ? [Number(text), null] : unread()),
    },
    time: { Millisecond: SECOND / 1000, Second: SECOND, Minute: 60 * SECOND },
    'encoding/json': {
      Marshal: ([value]) => [marshal(value), null],
      NewEncoder: ([to = null]) =>
        new Thing('encoder', { Encode: ([value]) => (write(`${marshal(value)}\n`, to) ? null : unread()) }),
    },
    'net/http': http(),
  };
}

const STATUSES = {
  StatusOK: 200,
  StatusCreated: 201,
  StatusNoContent: 204,
  StatusBadRequest: 400,
  StatusUnauthorized: 401,
  StatusForbidden: 403,
  StatusNotFound: 404,
  StatusMethodNotAllowed: 405,
  StatusInternalServerError: 500,
  StatusServiceUnavailable: 503,
};
const METHODS = {
  MethodGet: 'GET',
  MethodPost: 'POST',
  MethodPut: 'PUT',
  MethodDelete: 'DELETE',
  MethodPatch: 'PATCH',
};
const PLAIN = 'text/plain; charset=utf-8';

function http(): Record<string, Value> {
  const patterns = new Map<Value, [pattern: string, handler: Value][]>();
  const newMux = (): Thing => {
    const own: [string, Value][] = [];
    const add: Callable = ([pattern, handler = null]) => {
      // A wildcard, a host name or a second handler for one pattern is not followed.
      const isPlain =
        /^([A-Z]+ +)?\/[^{*]*(\{\$\})?$/.test(asKnownText(pattern)) && own.every(([one]) => one !== pattern);
      own.push(isPlain && typeof handler === 'function' ? [pattern as string, handler] : unread());
      return null;
    };
    const mux = new Thing('mux', { HandleFunc: add, Handle: add });
    patterns.set(mux, own);
    return mux;
  };
  const usual = newMux();
  const listen: Callable = ([given, handler]) => {
    const address = asKnownText(given).replace(/^$|:http$/, ':80');
    const port = (address.includes(':') && portOf(address)) || unread();
    const all =
      typeof handler === 'function' ? [['/', handler] as const] : (patterns.get(handler ?? usual) ?? unread());
    // As process 1, a Go program that does not handle SIGTERM exits with 2.
    throw new Listening(address.replace(/:\d+$/, ''), port, handlersOf(all), { onTerm: 2 });
  };
  const fail: Callable = ([to = null, text, status = null]) => {
    called(memberOf(called(memberOf(to, 'Header')), 'Set'), ['Content-Type', PLAIN]);
    called(memberOf(to, 'WriteHeader'), [status]);
    return write(`${asText(text)}\n`, to);
  };
  return {
    ...STATUSES,
    ...METHODS,
    ...usual.members,
    DefaultServeMux: usual,
    NewServeMux: newMux,
    HandlerFunc: ([handler = null]) => handler,
    ListenAndServe: listen,
    Server: (_args, { Addr = '', Handler = null }) =>
      new Thing('server', { Addr, ListenAndServe: () => listen([Addr, Handler], {}) }),
    Error: fail,
    NotFound: ([to = null]) => fail([to, '404 page not found', 404], {}),
  };
}

/** The most specific pattern wins, and one that ends in a slash takes all below it. */
function handlersOf(patterns: readonly (readonly [pattern: string, handler: Value])[]): Handler[] {
  const all = patterns.map(([pattern, handler]) => {
    const [, method, given = ''] = /^(?:([A-Z]+) +)?(.*)/.exec(pattern) ?? [];
    return { method, path: given.replace(/\/$/, '/*').replace('{$}', ''), handler };
  });
  const rank = ({ path, method }: (typeof all)[number]): number =>
    (path.endsWith('*') ? 0 : 1e6) + 2 * path.length + (method ? 1 : 0);
  const own = all
    .sort((a, b) => rank(b) - rank(a))
    .flatMap(({ method, path, handler }) =>
      // A handler may look at the method, so it is read once for each.
      (method ? [method] : [...Object.values(METHODS).slice(1), undefined]).map((one) => ({
        path,
        method: one,
        answer: (asked: string) => answer(handler, one ?? 'GET', asked),
      })),
    );
  const refusal = { status: 405, body: 'Method Not Allowed\n', headers: { 'Content-Type': PLAIN } };
  return [
    ...own,
    ...all.filter(({ method }) => method).map(({ path }) => ({ path, isBuiltIn: true, answer: () => refusal })),
  ];
}

function answer(handler: Value, method: string, path: string): Response {
  const response: Response = { status: 0, body: '', headers: {} };
  const set: Callable = ([name, value]) => {
    const canonical = asKnownText(name)
      .toLowerCase()
      .replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
    if (response.status === 0) response.headers[canonical] = asText(value);
    return null;
  };
  const writer = new Thing('writer', {
    Header: () => new Thing('header', { Set: set, Add: set }),
    WriteHeader: ([status]) => {
      response.status ||= asNumber(status);
      return null;
    },
    Write: ([text]) => {
      response.status ||= 200;
      response.body = limited(response.body + asText(text));
      return [new Thing('count'), null];
    },
  });
  const request = new Thing('request', {
    Method: method,
    URL: new Thing('url', { Path: path, RawQuery: later('query') }),
    RequestURI: later('path'),
    Host: later('hostHeader'),
    RemoteAddr: later('client'),
  });
  called(handler, [writer, request]);
  if (response.body !== '')
    response.headers['Content-Type'] ??= HTML.test(response.body) ? 'text/html; charset=utf-8' : PLAIN;
  return { ...response, status: response.status || 200 };
}

/** Source: golang/go src/net/http/internal/sniff.go */
const HTML = /^\s*<(!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[ >]/i;
