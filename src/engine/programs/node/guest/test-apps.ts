/** For tests: runs a small app under the layer. */
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { utf8 } from '../../../../model/text/utf8.ts';
import { Machine } from '../machine/machine.ts';
import type { NodeMemory } from '../machine/memory.ts';
import { newSystem, type TestSystem } from '../machine/test-machine.ts';
import type { NodeInput, NodeOutput, NodeRequest, NodeResponse } from '../protocol.ts';
import { CONVERSIONS, LAYER, packageSource } from './index.ts';

export type Request = Pick<NodeRequest, 'method' | 'path' | 'headers' | 'body'>;

export interface App {
  readonly name: string;
  readonly args: readonly string[];
  readonly files: Readonly<Record<string, string>>;
  /** Folders in the project's node_modules. */
  readonly installed: readonly string[];
  /** They are sent once the app has printed "ready", and then it gets SIGTERM. */
  readonly requests: readonly Request[];
}

export interface Result {
  readonly responses: (NodeResponse | undefined)[];
  stdout: string;
  stderr: string;
  exitCode?: number;
  limit?: string;
}

/** `=== name` starts an app, and `--- path` a file. The files `args`, `install` and `requests` describe the run. */
export function appsIn(file: string): App[] {
  const text = readFileSync(new URL(`testdata/${file}`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');
  const sections = (within: string, mark: RegExp): [string, string][] =>
    within
      .split(mark)
      .slice(1)
      .map((one) => [one.slice(0, one.indexOf('\n')), one.slice(one.indexOf('\n') + 1)]);
  const linesOf = (lines = ''): string[] => lines.split('\n').filter(Boolean);
  return sections(text, /^=== /m).map(([name, body]) => {
    const { args = 'index.js', install, requests, ...files } = Object.fromEntries(sections(body, /^--- /m));
    return {
      name,
      args: linesOf(args),
      files,
      installed: linesOf(install),
      requests: linesOf(requests).map(requestOf),
    };
  });
}

/** Such as `POST /items | content-type: text/plain | > the body`. */
function requestOf(line: string): Request {
  const [start = '', ...fields] = line.split(' | ');
  const [method = '', path = ''] = start.split(' ');
  const body = fields.find((field) => field.startsWith('> '))?.slice(2) ?? '';
  const given = fields.filter((field) => !field.startsWith('> ')).map((field) => field.split(': '));
  const length = method === 'GET' || method === 'HEAD' ? {} : { 'content-length': String(utf8(body).length) };
  return {
    method,
    path,
    body,
    headers: { host: 'app.test', connection: 'keep-alive', ...length, ...Object.fromEntries(given) },
  };
}

export const folderOf = (name: string): string =>
  fileURLToPath(new URL(`../../../../../node_modules/${name}`, import.meta.url));
export const manifestOf = (folder: string): { name: string; version: string } =>
  JSON.parse(readFileSync(join(folderOf(folder), 'package.json'), 'utf8'));

const machine = new Machine({ layer: LAYER, conversions: CONVERSIONS, packageSource });

/** A directory that the app makes is kept as a file without a name. */
function systemWith(given: Record<string, string>): TestSystem {
  const system = newSystem(given);
  const { files, stat, list } = system;
  return Object.assign(system, {
    stat(path: string) {
      const found = stat(path);
      return found && { ...found, size: utf8(files[path] ?? '').length };
    },
    list: (path: string) => list(path)?.filter(Boolean),
    makeDirectory: (path: string) => system.writeFile(`${path}/`, '', false),
    remove(path: string) {
      delete files[path];
      delete files[`${path}/`];
      return undefined;
    },
  });
}

/** A process under the layer. Its calls to its own port are answered, and all others are refused. */
export class ModelProcess {
  readonly result: Result = { responses: [], stdout: '', stderr: '' };
  /** Of the last input. */
  steps = 0;
  private memory: NodeMemory | undefined;
  private last: NodeOutput | undefined;
  private readonly system: TestSystem;
  private readonly port: number;
  private readonly inputs: NodeInput[] = [];

  constructor({ args, files, installed }: Pick<App, 'args' | 'files' | 'installed'>, cwd = '/app', port = 3000) {
    const manifests = installed
      .map(manifestOf)
      .map((one) => [`node_modules/${one.name}/package.json`, JSON.stringify(one)]);
    const all = [...Object.entries(files), ...manifests].map(([path, text]) => [`${cwd}/${path}`, text]);
    this.system = systemWith({ ...Object.fromEntries(all), [`${cwd}/.keep`]: '' });
    this.port = port;
    const env = { PORT: String(port) };
    this.send({
      is: 'start',
      args,
      env,
      cwd,
      hostname: hostname(),
      address: '10.0.0.2',
      pid: 7,
      version: process.version,
    });
  }

  request(request: Request): NodeResponse | undefined {
    const before = this.result.responses.length;
    this.send({ is: 'request', id: OUTSIDE, port: this.port, client: '127.0.0.1:40000', ...request });
    this.waitUntil(() => this.result.responses.length > before);
    if (this.result.responses.length === before) this.result.responses.push(undefined);
    return this.result.responses[before];
  }

  terminate(): void {
    if (this.last?.handles.includes('SIGTERM')) this.send({ is: 'signal', name: 'SIGTERM' });
    else this.result.exitCode ??= KILLED;
  }

  waitUntil(isDone: () => boolean): void {
    while (!isDone() && this.result.exitCode === undefined && this.last?.nextTimerAt !== undefined) {
      this.system.time = this.last.nextTimerAt;
      this.send({ is: 'timer' });
    }
  }

  private send(first: NodeInput): void {
    const { result, inputs, port } = this;
    for (let input: NodeInput | undefined = first; input && result.exitCode === undefined; input = inputs.shift()) {
      const { memory, output, steps } = machine.advance(this.memory, input, this.system);
      this.memory = memory;
      this.last = output;
      this.steps = steps;
      result.exitCode = output.exitCode;
      result.limit = output.limit;
      for (const { text, isError } of output.printed) result[isError ? 'stderr' : 'stdout'] += text;
      for (const { id, response } of output.answered) {
        if (id === OUTSIDE) result.responses.push(response);
        else inputs.push({ is: 'reply', id, reply: response ?? { error: 'ECONNRESET' } });
      }
      for (const { url, ...call } of output.calls) {
        const { port: to, pathname, search } = new URL(url);
        const isOpen = output.listening.some((one) => one.port === Number(to));
        if (isOpen) inputs.push({ is: 'request', port, client: '127.0.0.1:40000', path: pathname + search, ...call });
        else inputs.push({ is: 'reply', id: call.id, reply: { error: 'ECONNREFUSED' } });
      }
    }
  }
}

const OUTSIDE = 100;
export const KILLED = 143;
