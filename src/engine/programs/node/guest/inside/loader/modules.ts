/** `require` and `import`. Source: Node's lib/internal/modules/cjs/loader.js and esm/resolve.js. */
import { dirname, extname, join, relative, resolve } from 'node:path';
import type { Compiled } from '../../compiled.ts';
import { excerpt } from '../core/crash.ts';
import { codedError, wrongType } from '../core/errors.ts';
import { ask, isAtLeast, system } from '../core/host.ts';
import { lacks } from '../core/output.ts';
import { evaluate } from '../core/scripts.ts';
import { contentOf } from '../modules/files.ts';
import { BUILT_INS, builtIn } from '../modules/index.ts';
import { fileURLToPath, pathToFileURL } from '../modules/url.ts';
import { EsModule, type Importable, importableOf } from './es-modules.ts';
import { loadPackage } from './packages.ts';
import { ancestorsOf, fileAt, isFile, isPath, jsonIn, type Resolved, resolveName, scopeOf } from './resolve.ts';

export class Module {
  id: string;
  path: string;
  exports: unknown = {};
  filename: string;
  loaded = false;
  children: Module[] = [];
  paths: string[];
  declare parent: Module | null;

  constructor(filename: string, parent: Module | null) {
    this.id = filename;
    this.path = dirname(filename);
    this.filename = filename;
    this.paths = ancestorsOf(this.path).map((one) => join(one, 'node_modules'));
    Object.defineProperty(this, 'parent', { value: parent, writable: true });
  }

  require(id: string): unknown {
    return builtIn(checked(id)) ?? load(located(id, this), this);
  }
}

const cache: Record<string, Module> = Object.create(null);
const esModules = new Map<string, EsModule>();
let main: Module | undefined;

/** Since these versions Node tells the two kinds of module apart by their syntax, and `require` loads both. */
export const mixesModules = (): boolean => isAtLeast(22, 12) || (isAtLeast(20, 19) && !isAtLeast(21));

function checked(id: unknown): string {
  if (typeof id !== 'string') throw wrongType('id', 'of type string', id);
  return id;
}

function located(id: string, from: Module): Resolved {
  if (id.startsWith('node:')) throw codedError('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${id}`);
  const found = resolveName(id, from.path, 'require');
  if (found) return found;
  const requireStack: string[] = [];
  for (let one: Module | null = from; one; one = one.parent) requireStack.push(one.filename);
  throw notFound(id, requireStack);
}

function notFound(id: string, requireStack: readonly string[]): Error {
  const list = requireStack.length > 0 ? `\nRequire stack:\n- ${requireStack.join('\n- ')}` : '';
  return Object.assign(new Error(`Cannot find module '${id}'${list}`), { code: 'MODULE_NOT_FOUND', requireStack });
}

export function requireFor(module: Module): (id: string) => unknown {
  const require = (id: string): unknown => module.require(id);
  return Object.assign(require, {
    main,
    cache,
    resolve: (id: string) => (builtIn(id) ? id : located(id, module).path),
  });
}

/** A file that has been parsed, and its kind. */
export function compiledFile(path: string, source: string, type: string | undefined): Compiled & { isModule: boolean } {
  let isModule = type === 'module';
  let compiled = ask<Compiled>('compile', source, isModule ? 'module' : 'commonjs');
  if (compiled.error?.needsModule && type === undefined && mixesModules()) {
    isModule = true;
    compiled = ask('compile', source, 'module');
  }
  if (compiled.error === undefined) return { ...compiled, isModule };
  const { message, line, column } = compiled.error;
  const error = new SyntaxError(message);
  error.stack = excerpt(isModule ? pathToFileURL(path).href : path, line, column, source) + error.stack;
  throw error;
}

function typeOf(path: string): string | undefined {
  if (/\.([cm]?ts|node)$/.test(path)) lacks(`require('*${extname(path)}')`);
  return { '.mjs': 'module', '.cjs': 'commonjs' }[extname(path)] ?? scopeOf(dirname(path))?.manifest.type;
}

/** Runs a file of CommonJS. An ES module is only read. */
function open({ path, bundled }: Resolved, parent: Module | null, isMain = false): Module | EsModule {
  const known = cache[path] ?? esModules.get(path);
  if (known) return known;
  const module = new Module(path, parent);
  const compiled = bundled || path.endsWith('.json') ? undefined : compiledFile(path, contentOf(path), typeOf(path));
  if (compiled?.isModule) {
    const esModule = esModuleOf(path, compiled, isMain);
    esModules.set(path, esModule);
    return esModule;
  }
  if (isMain) main = Object.assign(module, { id: '.' });
  cache[path] = module;
  try {
    if (compiled) runCommonJs(module, compiled.code);
    else module.exports = bundled ? loadPackage(bundled, requireFor(module)) : jsonIn(path);
    module.loaded = true;
  } finally {
    if (!module.loaded) delete cache[path];
  }
  parent?.children.push(module);
  return module;
}

/** The text that runs is not kept, because it is only needed to word an error. */
const codeOf = (path: string, kind: string) => (): string =>
  ask<Compiled>('compile', system.readFile(path) ?? '', kind).code;

function runCommonJs(module: Module, code: string): void {
  const { exports, filename, path } = module;
  const head = '(function(exports,require,module,__filename,__dirname,__load){';
  const run = evaluate<(...args: unknown[]) => void>(filename, [head, code, '})'], codeOf(filename, 'commonjs'));
  run.call(exports, exports, requireFor(module), module, filename, path, importerFor(filename));
}

function load(resolved: Resolved, parent: Module): unknown {
  const module = open(resolved, parent);
  if (module instanceof Module) return module.exports;
  if (!mixesModules())
    throw codedError(
      'ERR_REQUIRE_ESM',
      `require() of ES Module ${resolved.path} from ${parent.filename} not supported.`,
    );
  if (module.run() === undefined) return module.namespace;
  const message = 'require() cannot be used on an ESM graph with top-level await. Use import() instead.';
  throw codedError('ERR_REQUIRE_ASYNC_MODULE', message);
}

export function esModuleOf(path: string, compiled: Compiled, isMain: boolean): EsModule {
  const url = pathToFileURL(path).href;
  const meta = {
    url,
    ...(isAtLeast(20, 11) && { dirname: dirname(path), filename: path }),
    ...(isAtLeast(22, 18) && { main: isMain }),
    resolve: (id: string) => (isPath(id) ? new URL(id, url) : pathToFileURL(locatedImport(id, path).path)).href,
  };
  return new EsModule(compiled, meta, (id) => importable(id, path), importerFor(path), codeOf(path, 'module'));
}

/** Unlike `require`, it adds no ending and reads no directory. */
function locatedImport(id: string, from: string): Resolved {
  if (id.startsWith('node:')) throw codedError('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${id}`);
  if (!isPath(id) && !id.startsWith('file:')) {
    const found = resolveName(id, dirname(from), 'import');
    if (found) return found;
    throw codedError(
      'ERR_MODULE_NOT_FOUND',
      `Cannot find package '${/^(@[^/]+\/)?[^/]*/.exec(id)?.[0]}' imported from ${from}`,
    );
  }
  const path = isPath(id) ? resolve(dirname(from), id) : fileURLToPath(id);
  if (isFile(path)) return { path };
  if (system.stat(path))
    throw codedError(
      'ERR_UNSUPPORTED_DIR_IMPORT',
      `Directory import '${path}' is not supported resolving ES modules imported from ${from}`,
    );
  const near = fileAt(path);
  const hint = near ? `\nDid you mean to import "${relative(dirname(from), near).replace(/^(?!\.)/, './')}"?` : '';
  throw codedError('ERR_MODULE_NOT_FOUND', `Cannot find module '${path}' imported from ${from}${hint}`);
}

function importable(id: string, from: string): Importable {
  if (builtIn(id)) return importableOf(() => builtIn(id));
  const resolved = locatedImport(id, from);
  const { path, bundled } = resolved;
  const isModule =
    esModules.has(path) ||
    (!bundled && !path.endsWith('.json') && compiledFile(path, contentOf(path), typeOf(path)).isModule);
  // CommonJS runs only when its turn comes, so that `import 'dotenv/config'` is done before the next import.
  return isModule ? (open(resolved, null) as EsModule) : importableOf(() => (open(resolved, null) as Module).exports);
}

export function importerFor(from: string): (id: unknown) => Promise<object> {
  return async (id: unknown): Promise<object> => {
    await undefined;
    const module = importable(String(id), from);
    await module.run();
    return module.namespace;
  };
}

/** Returns a promise if the file waits at its top level. */
export function runMain(name: string): Promise<void> | undefined {
  const path = fileAt(resolve(name));
  if (path === undefined) throw notFound(resolve(name), []);
  const module = open({ path }, null, true);
  return module instanceof EsModule ? module.run() : undefined;
}

BUILT_INS.module = Object.assign(Module, {
  Module,
  builtinModules: Object.keys(BUILT_INS),
  isBuiltin: (id: string) => builtIn(id) !== undefined,
  createRequire: (from: unknown) =>
    requireFor(new Module(String(from).startsWith('file:') ? fileURLToPath(from) : String(from), null)),
});
