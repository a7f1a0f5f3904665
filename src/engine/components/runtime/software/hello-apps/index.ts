/** What a Go or Python app in a built image does, as far as reading it can tell. Its code is never run. */
import { deepEqual } from '../../../../api/share.ts';
import { IMAGES_CONFIG_MAP, type Route } from '../../../../os/cri/image-description.ts';
import { OWN_PREFIX } from '../../../../os/shell/assumptions.ts';
import { Failure } from '../../../../os/shell/failure.ts';
import { above } from '../../../../os/shell/file-system.ts';
import { absolute } from '../../../../os/shell/paths.ts';
import { baseName, linesOf } from '../../../../os/shell/tools/io.ts';
import type { Assumption } from '../../../../os/shell/world.ts';
import {
  type Behaviour,
  exits,
  isLoopback,
  type Launch,
  LEAST_BYTES,
  option,
  portOf,
  serves,
  unknown,
} from '../behaviour.ts';
import { python } from '../python.ts';
import { traceback } from './flask.ts';
import { fromBinary, GLIBC_LOADER, type GoProgram, mainPackage, readGoOptions, usesModules } from './go-files.ts';
import { goPackages } from './go-library.ts';
import { GoParser } from './go-parser.ts';
import { hasNoPackages, Python } from './python-library.ts';
import {
  asTemplate,
  called,
  Exited,
  memberOf,
  type Place,
  Raised,
  Reading,
  Scope,
  Thing,
  Unread,
  unread,
} from './reading.ts';
import { Listening, lineOf, routesOf } from './server.ts';

/** `binary` is the path of the program's file, if the image's layers have one. Undefined: there is nothing to read. */
export function helloApp(launch: Launch, binary: string | undefined): Behaviour | undefined {
  const [first = '', ...args] = launch.argv;
  const name = baseName(first);
  const built = binary && fromBinary(launch.read(binary) ?? '');
  if (built)
    return lacksGlibc(launch, built)
      ? exits(launch, 255, [`exec ${first}: no such file or directory`])
      : go(launch, built);
  if (name === 'go') return args[0] === 'run' ? goRun(launch, args.slice(1)) : undefined;
  const isPython = name.startsWith('python');
  const module = isPython ? option(launch.argv.slice(0, 4), 'm') : name;
  if (module === 'flask' || module === 'gunicorn') return served(launch, module);
  if (!isPython) return undefined;
  const followed = python(launch);
  const file = args.find((word) => !word.startsWith('-'));
  const path = absolute(launch.cwd, file ?? '');
  const source = module === undefined && followed.isUnknown ? launch.read(path) : undefined;
  if (source === undefined) return followed;
  return inPython(launch, path, (interpreter) => interpreter.run(baseName(path), source, '__main__'));
}

/** The kernel does not find the binary's loader, and says so of the binary. */
function lacksGlibc({ image, read }: Launch, { needsGlibc }: GoProgram): boolean {
  const isWithout = /^(alpine|busybox)$/.test(image.system ?? '') || /^scratch$|distroless\/static/.test(image.name);
  return needsGlibc === true && isWithout && read(GLIBC_LOADER) === undefined;
}

function goRun(launch: Launch, words: readonly string[]): Behaviour {
  try {
    return go(launch, mainPackage(launch, readGoOptions(words).operands, usesModules(launch, launch.image.version)));
  } catch (error) {
    if (error instanceof Failure) return exits(launch, 1, [error.message]);
    throw error;
  }
}

function go(launch: Launch, { files, variables = {} }: GoProgram): Behaviour {
  const names = Object.keys(files);
  const main = names.find((name) => /^func main\(/m.test(files[name] as string)) ?? names[0] ?? '';
  return read(launch, { language: 'Go', file: main, source: files[main] ?? '', memoryMiB: 8 }, (reading) => {
    const packages = goPackages(reading);
    const packageAt = (path: string): Thing =>
      new Thing('package', Object.hasOwn(packages, path) ? packages[path] : {});
    const scope = new Scope(reading);
    scope.names.set('true', true).set('false', false).set('nil', null);
    scope.names.set('string', ([text]) => (typeof text === 'string' ? text : unread()));
    const parsed = names.map((name) =>
      new GoParser(name, (files[name] as string).replace(/^\uFEFF|\r/g, ''), packageAt).read(),
    );
    const starts = parsed.flatMap(({ definitions }) => {
      definitions(scope);
      const start = scope.names.get('init');
      scope.names.delete('init');
      return start ? [start] : [];
    });
    for (const file of parsed) file.variables(scope);
    for (const [name, value] of Object.entries(variables))
      if (typeof scope.names.get(name) === 'string') scope.names.set(name, value);
    for (const start of [...starts, scope.get('main')]) called(start);
  });
}

/** `flask run` and `gunicorn`. Source: pallets/flask src/flask/cli.py, benoitc/gunicorn gunicorn/config.py, arbiter.py */
function served(launch: Launch, server: string): Behaviour | undefined {
  const { argv, env, cwd } = launch;
  const isFlask = server === 'flask';
  if (isFlask ? !argv.includes('run') : option(argv, 'c', 'config', 'chdir') !== undefined) return undefined;
  if (hasNoPackages(launch)) return exits(launch, 127, [`${server}: not found`]);
  const usual = ['wsgi', 'app'].find((name) => launch.read(absolute(cwd, `${name}.py`)) !== undefined);
  const given = isFlask
    ? (option(argv, 'app', 'A') ?? env('FLASK_APP'))
    : argv.findLast((word) => /^[a-z_][\w.]*:[a-z_]\w*$/i.test(word));
  const [module = '', variable = 'app'] = (given ?? usual ?? '').split(':');
  const path = absolute(cwd, module.endsWith('.py') ? module : `${module.replaceAll('.', '/')}.py`);
  const source = launch.read(path);
  if (
    source === undefined &&
    (launch.stat(path.slice(0, -3)) || launch.mayHave(path) || !(isFlask || given)) &&
    module !== ''
  )
    return undefined;
  if (source === undefined && !isFlask)
    return given ? exits(launch, 3, [`ModuleNotFoundError: No module named '${module}'`]) : undefined;
  if (source === undefined)
    return exits(launch, 2, [module ? `Error: Could not import '${module.replace(/\.py$/, '')}'.` : NO_APP]);
  return inPython(launch, path, (interpreter, reading) => {
    const app = memberOf(interpreter.run(baseName(path), source, baseName(path).slice(0, -3)), variable);
    if (isFlask) {
      const host = option(argv, 'host', 'h') ?? env('FLASK_RUN_HOST') ?? null;
      const port = option(argv, 'port', 'p') ?? env('FLASK_RUN_PORT') ?? null;
      return called(memberOf(app, 'run'), [host, port], {
        debug: argv.includes('--debug') || env('FLASK_DEBUG') === '1',
      });
    }
    const bind = option(argv, 'bind', 'b') ?? (env('PORT') ? `0.0.0.0:${env('PORT')}` : '127.0.0.1:8000');
    const host = bind.replace(/:\d+$/, '') || '0.0.0.0';
    const port = portOf(bind) ?? 8000;
    // The real lines begin with the time, and the first ends with gunicorn's version.
    reading.print(`[1] [INFO] Starting gunicorn\n[1] [INFO] Listening at: http://${host}:${port} (1)\n`);
    return called(memberOf(app, '%gunicorn'), [host, port]);
  });
}

const NO_APP =
  "Error: Could not locate a Flask application. Use the 'flask --app' option, 'FLASK_APP' environment variable, or a 'wsgi.py' or 'app.py' file in the current directory.";

function inPython(launch: Launch, path: string, start: (interpreter: Python, reading: Reading) => unknown): Behaviour {
  const file = baseName(path);
  return read(launch, { language: 'Python', file, source: launch.read(path) ?? '', memoryMiB: 24 }, (reading) => {
    const interpreter = new Python(launch, reading, above(path), file.replace(/\.py$/, ''));
    try {
      start(interpreter, reading);
    } catch (error) {
      if (error instanceof Raised || error instanceof Exited) interpreter.flush();
      throw error;
    }
    interpreter.flush();
  });
}

interface App {
  readonly language: string;
  /** The one in which it begins. */
  readonly file: string;
  readonly source: string;
  readonly memoryMiB: number;
}

/** @translate notes */
const ADVICE = `to say what this app does, describe its image in the ConfigMap ${IMAGES_CONFIG_MAP}.`;

function read(
  launch: Launch,
  { language, file, source, memoryMiB }: App,
  start: (reading: Reading) => void,
): Behaviour {
  const reading = new Reading(launch.env);
  const top: Place = { file, line: 1, text: source.split('\n', 1)[0]?.trim() ?? '' };
  const printed = (): string[] => linesOf(asTemplate(reading.printed));
  const onlyRead: Assumption = {
    unknown: `running ${language}`,
    outcome: `${file} was only read, and not compiled or run`,
  };
  const ended = (code: number): Behaviour => ({ ...exits(launch, code, printed()), assumption: onlyRead });
  try {
    start(reading);
    return ended(0);
  } catch (error) {
    if (error instanceof Exited) return ended(error.code);
    if (error instanceof Raised) return reading.print(traceback(error)) ?? ended(1);
    if (error instanceof Unread) return { ...unknown(launch, lineOf(error.place ?? top)), logs: [OWN_PREFIX + ADVICE] };
    if (!(error instanceof Listening)) throw error;
    const { host, port, handlers, traits } = error;
    const logs = printed();
    const { routes, unread: place } = routesOf(reading, handlers, top);
    const address = `${host}:${port}`;
    const assumption: Assumption = place
      ? { unknown: lineOf(place), outcome: `its route gets a stand-in, and the rest of ${file} was only read` }
      : {
          unknown: `running ${language}`,
          outcome: `the address ${address} and the routes were only read from ${file}`,
        };
    return {
      ...serves(launch, [port], traits.http ? undefined : withoutRepeats(routes)),
      tls: [],
      grpc: [],
      ...(isLoopback(host) && { local: [port] }),
      startMs: language === 'Go' ? 20 : 300,
      memoryBytes: memoryMiB * LEAST_BYTES,
      cpuMillis: 1,
      logs: place ? [...logs, OWN_PREFIX + ADVICE] : logs,
      assumption,
      ...traits,
    };
  }
}

/** Without the routes for one method that say the same as that for all methods. */
const withoutRepeats = (routes: readonly Route[]): Route[] =>
  routes.filter(({ method, ...rest }) => method === undefined || !routes.some((other) => deepEqual(other, rest)));
