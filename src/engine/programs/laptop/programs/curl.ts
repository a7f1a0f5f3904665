import { utf8Length } from '../../../api/base64.ts';
import { type Options, readOptions } from '../../shell/tools/options.ts';
import { isApiServer } from '../credentials.ts';
import type { HttpReply, HttpRequest } from '../errands.ts';
import { NOT_FETCHED, statusLine } from '../http.ts';
import { absolute } from '../paths.ts';
import { type Invocation, type Run, readFile, sleep, writeFile } from '../program.ts';
import { isOutside, originOf, transfer, type Url, urlOf } from './transfer.ts';

const DATA = ['d', 'data', 'data-binary', 'data-raw', 'json'];
const VALUED = `${DATA.join(' ')} H header X request o output w write-out m max-time connect-timeout cacert E cert key resolve u user A user-agent retry noproxy`;
/** Linux gives up a connection after six more tries. */
const CONNECT_SECONDS = 130;

/** curl's exit code, and its sentence. */
type Trouble = readonly [code: number, why: string];
type Page = Extract<HttpReply, { status: number }>;

/** curl, on the laptop and on the nodes. */
export function* curl(invocation: Invocation, argv: readonly string[] = invocation.argv): Run {
  const options = readOptions(argv, VALUED);
  const [name] = invocation.argv;
  let code = options.operands.length === 0 ? 2 : 0;
  if (code !== 0) invocation.err(`${name}: (2) no URL specified\n`);
  for (const word of options.operands) {
    const got = yield* get(invocation, options, word);
    const trouble = 'status' in got ? yield* deliver(invocation, options, word, got) : got;
    code = trouble?.[0] ?? 0;
    if (trouble && (!options.has('s', 'silent') || options.has('S', 'show-error')))
      invocation.err(`${name}: (${code}) ${trouble[1]}\n`);
    const status = 'status' in got ? String(got.status) : '000';
    invocation.out(
      (options.value('w', 'write-out') ?? '').replace(/%\{(http|response)_code\}/g, status).replaceAll('\\n', '\n'),
    );
  }
  return code;
}

/** wget, as curl with other flags. */
export function wget(invocation: Invocation): Run {
  const { operands, value, has, values } = readOptions(invocation.argv, 'O output-document T timeout header t tries');
  const file = has('spider') ? '/dev/null' : value('O', 'output-document');
  return curl(invocation, [
    'wget',
    has('q', 'quiet') ? '-fs' : '-f',
    file === undefined ? '-O' : `-o${file}`,
    ...values('T', 'timeout').map((seconds) => `-m${seconds}`),
    ...values('header').map((header) => `-H${header}`),
    ...values('no-check-certificate').map(() => '-k'),
    ...operands,
  ]);
}

function* get(invocation: Invocation, options: Options, word: string): Run<Page | Trouble> {
  const named = urlOf(word);
  if (named === undefined) return [3, 'URL rejected: Malformed input to a URL function'];
  const resolved = options.values('resolve').find((one) => one.startsWith(`${named.host}:${named.port}:`));
  const url = { ...named, host: resolved?.split(':')[2] ?? named.host };
  const asked = yield* requestOf(invocation, options, named);
  if (asked === undefined) return [26, 'Failed to open/read local data from file/application'];
  if (isOutside(url) && !['GET', 'HEAD'].includes(asked.method))
    return [1, 'Addresses outside the model can only be read'];
  if (isApiServer(originOf(url)) && !options.has('k', 'insecure', 'cacert'))
    return [60, 'SSL certificate problem: unable to get local issuer certificate'];
  const certificate = yield* readFile(absolute(invocation, options.value('E', 'cert') ?? ''));
  const reply = yield* transfer(invocation, url, asked, certificate);
  if ('status' in reply) return reply;
  if (reply.failure === 'no-name') return [6, `Could not resolve host: ${url.host}`];
  if (reply.failure === 'empty') return [52, isOutside(url) ? NOT_FETCHED : 'Empty reply from server'];
  if (reply.failure === 'refused')
    return [7, `Failed to connect to ${url.host} port ${url.port} after 0 ms: Couldn't connect to server`];
  const ms = 1000 * (Number(options.value('m', 'max-time', 'connect-timeout')) || CONNECT_SECONDS);
  yield* sleep(invocation, Math.round(ms));
  return [28, `Connection timed out after ${ms} milliseconds`];
}

function* requestOf(invocation: Invocation, options: Options, url: Url): Run<HttpRequest | undefined> {
  const data = options.value(...DATA);
  const file = data?.startsWith('@') ? data.slice(1) : undefined;
  const body = file === '-' ? invocation.input : file ? yield* readFile(absolute(invocation, file)) : data;
  if (file !== undefined && body === undefined) return undefined;
  const headers: Record<string, string> = { host: url.host };
  if (body !== undefined)
    headers['content-type'] = `application/${options.has('json') ? 'json' : 'x-www-form-urlencoded'}`;
  for (const header of options.values('H', 'header')) {
    const [name = '', value = ''] = header.split(/:\s*(.*)/s);
    headers[name.toLowerCase()] = value;
  }
  const method =
    options.value('X', 'request') ?? (options.has('I', 'head') ? 'HEAD' : body === undefined ? 'GET' : 'POST');
  return { method, path: url.path, headers, ...(body !== undefined && { body }) };
}

function* deliver(invocation: Invocation, options: Options, word: string, page: Page): Run<Trouble | undefined> {
  const { status, text, contentType = text.startsWith('<') ? 'text/html' : 'text/plain' } = page;
  const head = `HTTP/1.1 ${statusLine(status)}\nContent-Type: ${contentType}\nContent-Length: ${utf8Length(text)}\n\n`;
  if (options.has('v', 'verbose')) invocation.err(head.replace(/.*\n/g, '< $&'));
  if (status >= 400 && options.has('f', 'fail')) return [22, `The requested URL returned error: ${status}`];
  const shown = options.has('I', 'head') ? head : options.has('i', 'include') ? head + text : text;
  const remote = urlOf(word)?.path.split('/').at(-1) || 'index.html';
  const file = options.value('o', 'output') ?? (options.has('O', 'remote-name') ? remote : '-');
  if (file === '-') invocation.out(shown);
  else if (!(yield* writeFile(absolute(invocation, file), shown))) return [23, 'Failure writing output to destination'];
  return undefined;
}
