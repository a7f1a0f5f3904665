/** For tests: runs an app both under the layer and under the real Node.js that runs the tests. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fromUtf8, utf8 } from '../../../../model/text/utf8.ts';
import type { NodeResponse } from '../protocol.ts';
import { type App, folderOf, KILLED, ModelProcess, manifestOf, type Request, type Result } from './test-apps.ts';

function runModel(app: App, cwd: string, port: number): Result {
  const model = new ModelProcess(app, cwd, port);
  if (app.requests.length > 0) {
    model.waitUntil(() => model.result.stdout.includes('ready'));
    for (const one of app.requests) model.request(one);
    model.terminate();
  }
  model.waitUntil(() => false);
  return model.result;
}

async function runReal(app: App, cwd: string, port: number): Promise<Result> {
  const placeOf = (path: string): string => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    return join(cwd, path);
  };
  for (const [path, text] of Object.entries({ ...app.files, '.keep': '' })) writeFileSync(placeOf(path), utf8(text));
  for (const folder of app.installed) symlinkSync(folderOf(folder), placeOf(`node_modules/${manifestOf(folder).name}`));
  const result: Result = { responses: [], stdout: '', stderr: '' };
  const child = spawn(process.execPath, app.args, {
    cwd,
    env: { PORT: String(port) },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const closed = once(child, 'close');
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text) => {
      result[name] += text;
    });
  if (app.requests.length > 0) {
    while (!result.stdout.includes('ready') && child.exitCode === null)
      await Promise.race([once(child.stdout, 'data'), closed]);
    for (const one of app.requests) result.responses.push(await ask(one, port));
    // What an app logs after it has answered is written before it closes another connection.
    await once(connect(port, '127.0.0.1').end().resume(), 'close').catch(() => undefined);
    child.kill();
  }
  result.exitCode = (await closed)[0] ?? KILLED;
  return result;
}

/** Closing a connection would race with the end of the app's streams. They all end with the app. */
const agent = new Agent({ keepAlive: true });

function ask({ body, ...options }: Request, port: number): Promise<NodeResponse | undefined> {
  return new Promise((resolve) => {
    const sent = request({ ...options, host: '127.0.0.1', port, agent }, async (response) => {
      const { statusCode: status = 0, rawHeaders: raw } = response;
      const names = raw.filter((name, index) => index % 2 === 0 && name !== 'Date');
      const headers = Object.fromEntries(
        names.map((name) => [name, [response.headers[name.toLowerCase()]].flat().join(', ')]),
      );
      resolve({ status, headers, body: fromUtf8(Buffer.concat(await response.toArray())) });
    });
    sent.on('error', () => resolve(undefined)).end(Buffer.from(body));
  });
}

/** Both run in a directory of the same name, and with the same port. */
export async function runBoth(app: App): Promise<{ model: object; real: object }> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-node-')));
  try {
    return { real: comparable(await runReal(app, cwd, port)), model: comparable(runModel(app, cwd, port)) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Leaves out the calls in a stack, and the validators of a file, which depend on when it was written. */
function comparable({ responses, stdout, stderr, exitCode, limit }: Result): object {
  const withoutStacks = (text: string): string =>
    text
      .replace(/\n +(at .*?|\.\.\. \d+ lines matching.*)( \{)?$/gm, '$2')
      .replace(/<br> &nbsp; &nbsp;at .*(?=<\/pre>)/, '');
  return {
    responses: responses.map((response) => {
      if (response === undefined) return 'closed';
      const body = withoutStacks(response.body);
      const headers = { ...response.headers };
      if ('Last-Modified' in headers) Object.assign(headers, { 'Last-Modified': 'a time', ETag: 'a tag' });
      if (body !== response.body) delete headers['Content-Length'];
      return { status: response.status, headers, body };
    }),
    stdout: withoutStacks(stdout),
    // Above a crash Node shows a line of its own source if that has thrown the error.
    stderr: withoutStacks(stderr.replace(/^.*:\d+\r?\n.*\n[ \t]*\^*\n\n?/m, '')).replace(/^\n+/gm, ''),
    exitCode,
    limit,
  };
}
