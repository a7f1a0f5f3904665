/** Node's command line. Source: Node's lib/internal/main/. */
import { join, resolve } from 'node:path';
import type { NodeStart } from '../../../protocol.ts';
import { isAtLeast, started, system } from '../core/host.ts';
import { end, lacks, print, stopIfEnded } from '../core/output.ts';
import { nodeProcess } from '../core/process.ts';
import { evaluate } from '../core/scripts.ts';
import { nodeConsole } from '../modules/console.ts';
import { contentOf } from '../modules/files.ts';
import { BUILT_INS } from '../modules/index.ts';
import { parseEnv } from '../modules/util.ts';
import { compiledFile, esModuleOf, importerFor, Module, requireFor, runMain } from './modules.ts';
import { forgetPreloaded } from './packages.ts';

const SHORT: Readonly<Record<string, string>> = {
  '-e': '--eval',
  '-p': '--print',
  '-pe': '--print',
  '-r': '--require',
  '-v': '--version',
  '-c': '--check',
  '-h': '--help',
  '-i': '--interactive',
};
const TAKES_VALUE = /^--(eval|print|require|import|env-file|env-file-if-exists|input-type)$/;

/** These tune V8, the debugger or warnings. `--watch` would only matter if the files changed. */
const HAS_NO_EFFECT =
  /^--(check$|version$|max[-_]|inspect|trace-|no-|experimental-|harmony|expose[-_]|enable-source-maps|use[-_]|openssl-|dns-result-order|disable-|watch|es-module-|optimize|stack|unhandled-rejections=(strict|throw))/;

type Option = readonly [name: string, value: string];

function refuse(message: string): void {
  print(`node: ${message}\n`, true);
  end(9);
  stopIfEnded();
}

/** Takes Node's own options from the front of the words. */
function takeOptions(words: string[]): Option[] {
  const options: Option[] = [];
  while (/^-./.test(words[0] ?? '')) {
    const word = words.shift() as string;
    if (word === '--') break;
    const [, written = '', given] = /^([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    const name = SHORT[written] ?? written;
    if (name === '--print' && words[0] === '-e') words.shift();
    const value = given ?? (TAKES_VALUE.test(name) ? words.shift() : '');
    if (value === undefined) refuse(`${written} requires an argument`);
    if (!TAKES_VALUE.test(name) && !HAS_NO_EFFECT.test(given === undefined ? name : word)) lacks(`node ${word}`);
    options.push([name, value ?? '']);
  }
  return options;
}

function loadEnvFile(path = '.env'): void {
  for (const [name, value] of Object.entries(parseEnv(contentOf(path)))) nodeProcess.env[name] ??= value;
}

/** Returns a promise if the program waits at its top level. */
export function start(input: NodeStart): Promise<unknown> | undefined {
  Object.assign(started, input);
  Object.assign(nodeProcess.env, input.env);
  if (!isAtLeast(18))
    for (const name of ['fetch', 'Headers', 'Request', 'Response']) Reflect.deleteProperty(globalThis, name);
  const words = [...input.args];
  const options = [...takeOptions(input.env.NODE_OPTIONS?.split(' ').filter(Boolean) ?? []), ...takeOptions(words)];
  const valuesOf = (...names: string[]): string[] =>
    options.flatMap(([name, value]) => (names.includes(name) ? value : []));
  if (valuesOf('--version').length > 0) return void print(`${input.version}\n`, false);
  for (const path of valuesOf('--env-file', '--env-file-if-exists')) {
    if (system.stat(resolve(path))) loadEnvFile(path);
    else if (valuesOf('--env-file').includes(path)) refuse(`${path}: not found`);
    else print(`${path} not found. Continuing without it.\n`, true);
  }
  if (nodeProcess.env.DEBUG) forgetPreloaded();
  const code = valuesOf('--eval', '--print').at(-1);
  const [script] = words;
  Object.assign(nodeProcess, {
    pid: input.pid,
    version: input.version,
    versions: { node: input.version.slice(1) },
    execArgv: input.args.slice(0, input.args.length - words.length),
    argv: [nodeProcess.execPath, ...words.map((word, i) => (i === 0 && code === undefined ? resolve(word) : word))],
    loadEnvFile,
  });
  const here = new Module(join(input.cwd, '[eval]'), null);
  for (const id of valuesOf('--require')) here.require(id);
  const run = (): Promise<unknown> | undefined => {
    if (code !== undefined) return runText(here, code, valuesOf('--input-type')[0], valuesOf('--print').length > 0);
    // Without a script Node reads its input, which is empty.
    if (script === undefined) return undefined;
    if (valuesOf('--check').length === 0) return runMain(script);
    return void compiledFile(resolve(script), contentOf(script), undefined);
  };
  const imports = valuesOf('--import');
  return imports.length > 0 ? Promise.all(imports.map(importerFor(here.filename))).then(run) : run();
}

function runText(module: Module, text: string, type: string | undefined, prints: boolean): Promise<void> | undefined {
  const compiled = compiledFile('[eval]', text, type);
  if (compiled.isModule) return esModuleOf(module.filename, compiled, true).run();
  for (const [name, value] of Object.entries(BUILT_INS))
    if (name === 'crypto' || !(name in globalThis)) Reflect.set(globalThis, name, value);
  Object.assign(globalThis, {
    module,
    exports: module.exports,
    require: requireFor(module),
    __filename: '[eval]',
    __dirname: '.',
    __load: importerFor(module.filename),
  });
  const value = evaluate('[eval]', ['', compiled.code, ''], () => compiled.code);
  if (prints) nodeConsole.log(value);
  return undefined;
}
