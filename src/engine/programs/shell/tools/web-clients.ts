import { assumeOutput } from '../assumptions.ts';
import { sizeOf } from '../bulk.ts';
import { Failure } from '../failure.ts';
import type { Question } from '../state.ts';
import type { Headers, Io, Outcome } from '../world.ts';
import { statusText, troubleOf, within } from './connections.ts';
import { unescaped } from './format.ts';
import { write } from './io.ts';
import { readOptions } from './options.ts';

type Request = Question & { for: 'http' };

function requestOf(address: string | undefined, headers: readonly string[], seconds: string | undefined): Request {
  if (address === undefined) throw new Failure('no URL specified', 2);
  const host = headers.map((header) => /^host: *(.*)/i.exec(header)?.[1]).find(Boolean);
  return {
    for: 'http',
    url: address.includes('://') ? address : `http://${address}`,
    ...(host && { host }),
    ...within(seconds),
  };
}

const fileNameOf = ({ url }: Request): string =>
  /\/([^/]+)$/.exec(url.replace(/^\w+:\/\/[^/]+/, ''))?.[1] ?? 'index.html';
const headOf = (status: number, body: string): string[] => [
  `HTTP/1.1 ${statusText(status)}`,
  `Content-Length: ${sizeOf(body)}`,
];

/** The header with which a server says that the model has made its answer up. */
export const STAND_IN = { 'X-Orrery': 'stand-in' };

function noteStandIn(io: Io, { url }: Request, headers: Headers = {}): void {
  if ('X-Orrery' in headers && io.world.assume && io.isCaptured && !io.isDiscarded)
    assumeOutput(io, `the answer of ${url}`, 'a stand-in is used');
}

/** The `wget` of BusyBox. */
export function wget(argv: readonly string[], io: Io): Outcome {
  const { operands, has, value, values } = readOptions(
    argv,
    'O o T t P U Y timeout tries header post-data output-document',
  );
  const request = requestOf(operands[0], values('header'), value('T', 'timeout'));
  if (io.answer?.for !== 'http') return request;
  const { status, body } = io.answer;
  const tell = (line: string): unknown => has('q', 'quiet') || io.err(line);
  if (status !== undefined || troubleOf(body) !== 'name') tell(`Connecting to ${request.url.split('/')[2]}`);
  if (status === undefined) throw new Failure(body);
  noteStandIn(io, request, io.answer.headers);
  if (has('S', 'server-response')) for (const line of headOf(status, body)) io.err(`  ${line}`);
  if (status >= 400) throw new Failure(`server returned error: HTTP/1.1 ${statusText(status)}`);
  const file = value('O', 'output-document') ?? [...values('P'), fileNameOf(request)].join('/');
  if (has('spider')) tell('remote file exists');
  else if (file === '-') io.out(body);
  else {
    write(io, file, body, false, `can't open '${file}'`);
    tell(`'${file}' saved`);
  }
  return 0;
}

const CURL_VALUES =
  'o m H X d w u A b c e x F T output max-time connect-timeout header request data data-binary data-raw write-out user cacert cert key retry retry-delay retry-max-time url resolve';

/** `curl`, for one address. */
export function curl(argv: readonly string[], io: Io): Outcome {
  const { operands, has, value, values } = readOptions(argv, CURL_VALUES);
  const request = requestOf(
    value('url') ?? operands[0],
    values('H', 'header'),
    value('m', 'max-time', 'connect-timeout'),
  );
  if (io.answer?.for !== 'http') return request;
  const { status = 0, body } = io.answer;
  noteStandIn(io, request, io.answer.headers);
  const isRefused = status >= 400 && has('f', 'fail');
  const [code, why] =
    status === 0 ? curlError(request, body) : isRefused ? [22, `The requested URL returned error: ${status}`] : [0];
  if (code === 0) {
    if (has('v', 'verbose')) for (const line of headOf(status, body)) io.err(`< ${line}`);
    const head = has('i', 'I', 'include', 'head') ? `${headOf(status, body).join('\n')}\n\n` : '';
    const file = has('O') ? fileNameOf(request) : (value('o', 'output') ?? '-');
    write(io, file === '-' ? '/dev/stdout' : file, head + (has('I', 'head') ? '' : body));
  } else if (!has('s', 'silent') || has('S', 'show-error')) io.err(`curl: (${code}) ${why}`);
  io.out(
    unescaped(value('w', 'write-out') ?? '').replace(/%\{(http|response)_code\}/g, String(status).padStart(3, '0')),
  );
  return code;
}

function curlError({ url, timeoutMs = 10_000 }: Request, why: string): [number, string] {
  const [, host = '', port = url.startsWith('https') ? 443 : 80] = /^\w+:\/\/([^/:]+)(?::(\d+))?/.exec(url) ?? [];
  if (troubleOf(why) === 'name') return [6, `Could not resolve host: ${host}`];
  if (troubleOf(why) === 'silence')
    return [28, `Failed to connect to ${host} port ${port} after ${timeoutMs} ms: Timeout was reached`];
  return [7, `Failed to connect to ${host} port ${port} after 0 ms: Could not connect to server`];
}
