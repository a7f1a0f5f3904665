/** The modules of a hello app in Python. Source: python/cpython Lib/http/server.py */
import { absolute } from '../../../../os/shell/paths.ts';
import { isBinary } from '../../../../os/shell/program-files.ts';
import { wordsOf } from '../../../../os/shell/tools/io.ts';
import { INSTALLED_MARK } from '../../programs.ts';
import type { Launch } from '../behaviour.ts';
import { accessLine, flaskModule } from './flask.ts';
import { PythonParser } from './python-parser.ts';
import { int, isTruthy, str } from './python-values.ts';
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
  Raised,
  type Reading,
  Scope,
  Thing,
  unread,
  type Value,
} from './reading.ts';
import { type Handler, Listening, type Response } from './server.ts';

/** Importing these does nothing by itself. What a program takes from them is not understood. */
const HARMLESS = wordsOf(
  'datetime logging math pathlib random re signal string threading time typing uuid urllib urllib.parse',
);

export class Python {
  private readonly modules = new Map<string, Thing>();
  private readonly builtIns: Scope;
  /** Without a terminal, `print` shows nothing until its buffer is flushed. */
  private buffered = '';

  constructor(
    private readonly launch: Launch,
    private readonly reading: Reading,
    private readonly directory: string,
    private readonly mainModule: string,
  ) {
    this.builtIns = new Scope(reading);
    const all: Record<string, Value> = {
      True: true,
      False: false,
      None: null,
      str: ([value]) => str(value),
      int: ([value]) => int(value),
      bytes: ([text]) => asText(text),
      len: ([text]) => asKnownText(text).length,
      print: (args, { end = '\n', sep = ' ', flush = false, file }) => {
        const text = args.map(str).join(asText(sep)) + asText(end);
        const isUnbuffered = launch.argv.includes('-u') || Boolean(launch.env('PYTHONUNBUFFERED'));
        if (isUnbuffered || isTruthy(flush) || (file instanceof Thing && file.kind === 'stderr'))
          return reading.print(text);
        if (reading.request === 0) this.buffered = limited(this.buffered + text);
        return null;
      },
    };
    for (const [name, value] of Object.entries(all)) this.builtIns.names.set(name, value);
  }

  flush(): void {
    this.reading.print(this.buffered);
    this.buffered = '';
  }

  /** Follows a file from its top. */
  run(file: string, source: string, name: string): Thing {
    const module = new Thing('module');
    this.modules.set(name, module);
    const scope = this.builtIns.inner();
    scope.names.set('__name__', name);
    new PythonParser(file, source.replaceAll('\r\n', '\n').replace(/^\uFEFF/, ''), (other) =>
      this.import(other),
    ).read()(scope);
    Object.assign(module.members, Object.fromEntries(scope.names));
    return module;
  }

  import(name: string): Thing {
    const known = this.modules.get(name);
    if (known) return known;
    const source = this.launch.read(absolute(this.directory, `${name}.py`));
    if (source !== undefined) return this.reading.call(() => this.run(`${name}.py`, source, name));
    const module = new Thing('module', this.membersOf(name));
    this.modules.set(name, module);
    return module;
  }

  private membersOf(name: string): Record<string, Value> {
    const { launch, reading, directory } = this;
    const getenv: Callable = ([key, given = null], { default: usual = given }) => reading.variable(key) ?? usual;
    const hostname: Callable = () => later('hostname');
    switch (name) {
      case 'os':
        return { getenv, environ: new Thing('environ', { get: getenv }), uname: () => ['Linux', later('hostname')] };
      case 'socket':
        return {
          gethostname: hostname,
          gethostbyname: ([host]) => (host === later('hostname') ? later('ip') : unread()),
        };
      case 'platform':
        return { node: hostname };
      case 'json':
        return {
          dumps: ([value = null], named) => (Object.keys(named).length > 0 ? unread() : asJson(value, false, ' ')),
        };
      case 'sys':
        return {
          stderr: new Thing('stderr'),
          exit: ([code = 0]) => {
            throw new Exited(asNumber(code));
          },
        };
      case 'http':
        return { server: this.import('http.server') };
      case 'http.server':
        return {
          HTTPServer: this.server,
          ThreadingHTTPServer: this.server,
          BaseHTTPRequestHandler: handlerClass('handler'),
          SimpleHTTPRequestHandler: handlerClass('files'),
        };
      case 'socketserver':
        return { TCPServer: this.server, ThreadingTCPServer: this.server };
      case 'flask':
        if (hasNoPackages(launch)) throw new Raised("ModuleNotFoundError: No module named 'flask'");
        return flaskModule({ launch, reading, directory, module: this.mainModule, flush: () => this.flush() });
      default:
        return HARMLESS.includes(name) ? {} : unread();
    }
  }

  private readonly server: Callable = ([address, handler]) => {
    const [host, port] = Array.isArray(address) ? address : unread();
    const { kind, members } = handler instanceof Thing ? handler : unread();
    const methods = Object.keys(members).flatMap((name) => /^do_([A-Z]+)$/.exec(name)?.slice(1) ?? []);
    const servesFiles = kind === 'files' && !methods.includes('GET');
    if ((kind !== 'files' && kind !== 'handler') || members.__init__ || (servesFiles && methods.length > 0)) unread();
    const handlers = methods.map(
      (method): Handler => ({ path: '/*', method, answer: (path) => answer(this.reading, members, method, path) }),
    );
    const unsupported = { status: 501, body: `Unsupported method ('${later('method')}')\n`, headers: {} };
    const all = [...handlers, { path: '/*', isBuiltIn: true, answer: () => unsupported }];
    const traits = servesFiles ? { http: 'listing' as const, docRoot: this.launch.cwd } : {};
    const listening = new Listening(asKnownText(host), asNumber(port), servesFiles ? [] : all, {
      onTerm: undefined,
      ...traits,
    });
    return new Thing('server', {
      serve_forever: () => {
        throw listening;
      },
    });
  };
}

/** Whether nothing can have brought a package into the official image: no package manager, and no stand-in of a build. */
export const hasNoPackages = ({ image, read }: Launch): boolean =>
  image.name === 'python' &&
  read(INSTALLED_MARK) === undefined &&
  ![...(image.layers?.rows ?? [])].some(([path, { text }]) => isBinary(text) || /\/(flask|site-packages)$/.test(path));

const handlerClass = (kind: string, members: Record<string, Value> = {}): Thing =>
  new Thing(kind, { ...members, '%subclass': (_args, own) => handlerClass(kind, { ...members, ...own }) });

function answer(reading: Reading, methods: Readonly<Record<string, Value>>, method: string, path: string): Response {
  const response: Response = { status: 0, body: '', headers: {} };
  let hasEndedHeaders = false;
  const self = new Thing('handler', {
    path,
    command: method,
    send_response: ([status]) => {
      response.status = asNumber(status);
      // A handler with a `log_message` of its own nearly always wants silence.
      return methods.log_message ? null : reading.print(accessLine(response.status));
    },
    send_header: ([name, value]) => {
      response.headers[asKnownText(name).replace(/^content-type$/i, 'Content-Type')] = str(value);
      return null;
    },
    end_headers: () => {
      hasEndedHeaders = true;
      return null;
    },
    wfile: new Thing('file', {
      write: ([text]) => {
        response.body = limited(response.body + asText(text));
        return null;
      },
    }),
  });
  for (const [name, own] of Object.entries(methods))
    self.members[name] = typeof own === 'function' ? (args, named) => own([self, ...args], named) : own;
  try {
    called(self.members[`do_${method}`] ?? null);
  } catch (error) {
    if (error instanceof Raised) unread();
    throw error;
  }
  return response.status > 0 && hasEndedHeaders ? response : unread();
}
