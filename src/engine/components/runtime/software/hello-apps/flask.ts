/** Flask, and the servers that run it. Source: pallets/flask src/flask/app.py, cli.py; pallets/werkzeug 3.1 src/werkzeug/serving.py, exceptions.py */
import { OWN_PREFIX } from '../../../../os/shell/assumptions.ts';
import { absolute } from '../../../../os/shell/paths.ts';
import type { Launch } from '../behaviour.ts';
import { int, isTruthy, str } from './python-values.ts';
import {
  asJson,
  asKnownText,
  asNumber,
  asText,
  type Callable,
  called,
  later,
  limited,
  Raised,
  type Reading,
  Thing,
  unread,
  type Value,
} from './reading.ts';
import { type Handler, Listening, type Response } from './server.ts';

const HTML = 'text/html; charset=utf-8';

const errorPage = (status: number, name: string, why: string): Response => ({
  status,
  body: `<!doctype html>\n<html lang=en>\n<title>${status} ${name}</title>\n<h1>${name}</h1>\n<p>${why}</p>\n`,
  headers: { 'Content-Type': HTML },
});
const NOT_FOUND = errorPage(
  404,
  'Not Found',
  'The requested URL was not found on the server. If you entered the URL manually please check your spelling and try again.',
);
const NOT_ALLOWED = errorPage(405, 'Method Not Allowed', 'The method is not allowed for the requested URL.');
const FAILED = errorPage(
  500,
  'Internal Server Error',
  'The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.',
);

/** @translate notes */
const NO_STATIC_FILES = "Flask's static files are not part of this model.";

export const traceback = (error: Raised): string => `Traceback (most recent call last):\n${error.message}\n`;

export const accessLine = (status: number): string =>
  `${later('clientIP')} - - [${later('logTime')}] "${later('method')} ${later('path')} HTTP/1.1" ${status} -\n`;

interface View {
  readonly rule: string;
  readonly methods: readonly string[];
  readonly view: Value;
}

export interface FlaskSetting {
  readonly launch: Launch;
  readonly reading: Reading;
  /** The directory of the app's file, and that file's name as a module. */
  readonly directory: string;
  readonly module: string;
  /** Shows what `print` has kept in its buffer. */
  flush(): void;
}

export function flaskModule(setting: FlaskSetting): Record<string, Value> {
  const request = new Thing('request', {});
  const response = (body: Value, type: Value, status: Value = 200): Thing =>
    new Thing('response', { body, type, status });
  return {
    Flask: (_args, named) => (Object.keys(named).length > 0 ? unread() : application(setting, request)),
    request,
    jsonify: ([value], named) =>
      response(`${asJson(value ?? new Map(Object.entries(named)), true)}\n`, 'application/json'),
    Response: ([body = '', given], { status = given, mimetype = 'text/html', ...others }) =>
      Object.keys(others).length > 0
        ? unread()
        : response(body, asText(mimetype).replace(/^text\/.*/, '$&; charset=utf-8'), status),
    render_template_string: ([text], named) => rendered(asText(text), named),
    render_template: ([name], named) => {
      const text = setting.launch.read(absolute(`${setting.directory}/templates`, asKnownText(name)));
      if (text === undefined) throw new Raised(`jinja2.exceptions.TemplateNotFound: ${name}`);
      return rendered(text, named);
    },
  };
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  "'": '&#39;',
};

/** Only a template whose expressions are names. */
function rendered(template: string, values: Readonly<Record<string, Value>>): string {
  const text = template
    .replace(/\r?\n$/, '')
    .replace(/\{\{\s*(\w+)\s*\}\}|\{[{%#]/g, (_all, name?: string) =>
      str(name === undefined ? unread() : Object.hasOwn(values, name) ? values[name] : '').replace(
        /[&<>"']/g,
        (sign) => ENTITIES[sign] as string,
      ),
    );
  return limited(text);
}

function application(setting: FlaskSetting, request: Thing): Thing {
  const views: View[] = [];
  const routing =
    (usual: string): Callable =>
    ([rule], { methods = [usual] }) =>
    ([view = null]) => {
      const names = Array.isArray(methods) ? methods.map((one) => asKnownText(one).toUpperCase()) : unread();
      views.push({ rule: asKnownText(rule), methods: names, view });
      return view;
    };
  const serve = (host: string, port: number, logsRequests: boolean, onTerm: number | undefined): never => {
    throw new Listening(host, port, handlersOf(setting, request, views, logsRequests), { onTerm });
  };
  return new Thing('flask', {
    route: routing('GET'),
    ...Object.fromEntries(['get', 'post', 'put', 'delete', 'patch'].map((name) => [name, routing(name.toUpperCase())])),
    run: ([givenHost, givenPort], { host = givenHost, port = givenPort, debug = false, ssl_context }) => {
      if (ssl_context) unread();
      const address = asKnownText(host ?? '127.0.0.1');
      const number = int(port ?? 5000);
      setting.flush();
      setting.reading.print(banner(setting.module, address, number, isTruthy(debug)));
      // As process 1, Python ignores SIGTERM, unless the reloader handles it.
      return serve(address, number, true, isTruthy(debug) ? 0 : undefined);
    },
    '%gunicorn': ([host, port]) => serve(asText(host), asNumber(port), false, 0),
  });
}

function banner(module: string, host: string, port: number, debugs: boolean): string {
  const running = (address: string): string => ` * Running on http://${address}:${port}`;
  const addresses =
    host === '0.0.0.0'
      ? [' * Running on all addresses (0.0.0.0)', running('127.0.0.1'), running(later('ip'))]
      : [running(host)];
  return [
    ` * Serving Flask app '${module}'`,
    ` * Debug mode: ${debugs ? 'on' : 'off'}`,
    'WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead.',
    ...addresses,
    'Press CTRL+C to quit\n',
  ].join('\n');
}

function handlersOf(
  { reading, launch, directory }: FlaskSetting,
  request: Thing,
  views: readonly View[],
  logsRequests: boolean,
): Handler[] {
  const logged = (response: Response): Response => {
    if (logsRequests) reading.print(accessLine(response.status));
    return response;
  };
  const answer = (view: Value, method: string, path: string): Response => {
    Object.assign(request.members, { method, path, host: later('hostHeader'), remote_addr: later('clientIP') });
    try {
      return logged(responseOf(called(view)));
    } catch (error) {
      if (!(error instanceof Raised)) throw error;
      reading.print(traceback(error));
      return logged(FAILED);
    }
  };
  // A rule with a variable takes all that begins as it does. Its view is not understood, because it lacks its argument.
  const pathOf = (rule: string): string => rule.replace(/<.*/, '*');
  const own = views
    .toSorted((a, b) => Number(a.rule.includes('<')) - Number(b.rule.includes('<')))
    .flatMap(({ rule, methods, view }) =>
      methods.map((method) => ({ path: pathOf(rule), method, answer: (path: string) => answer(view, method, path) })),
    );
  const builtIn = (path: string, response: Response): Handler => ({
    path,
    isBuiltIn: true,
    answer: () => logged(response),
  });
  const hasStaticFiles = launch.list(`${directory}/static`).length > 0;
  return [
    ...own,
    ...views.map(({ rule }) => builtIn(pathOf(rule), NOT_ALLOWED)),
    ...(hasStaticFiles
      ? [builtIn('/static/*', { status: 501, body: `${OWN_PREFIX}${NO_STATIC_FILES}\n`, headers: {} })]
      : []),
    builtIn('/*', NOT_FOUND),
  ];
}

function responseOf(result: Value): Response {
  const [content, status] = Array.isArray(result) ? (result.length === 2 ? result : unread()) : [result];
  const given: Record<string, Value> =
    content instanceof Thing
      ? content.members
      : content instanceof Map
        ? { body: `${asJson(content, true)}\n`, type: 'application/json' }
        : { body: content, type: HTML };
  return {
    status: asNumber(status ?? given.status ?? 200),
    body: asText(given.body),
    headers: { 'Content-Type': asKnownText(given.type) },
  };
}
