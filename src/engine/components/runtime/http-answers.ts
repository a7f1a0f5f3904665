import type { FileSystem } from '../../programs/shell/file-system.ts';
import { CONNECT_ONLY, STAND_IN } from '../../programs/shell/network.ts';
import { filesOf } from './files.ts';
import { parseImageReference } from './image-reference.ts';
import type { Image } from './images.ts';
import { imageNamed, versionOf } from './images.ts';
import { logRequest, noteAssumption } from './logs.ts';
import { serving } from './processes.ts';
import { option, type Program } from './software/program.ts';
import { type HttpAnswer, serveFiles, withHeaders } from './software/web-servers.ts';
import type { Container, ContainerdState } from './state.ts';
import { addressOf } from './system-files.ts';

export interface HttpRequest {
  readonly path: string;
  /** Absent for the requests of users, which are too many for an access log. */
  readonly method?: string;
  readonly host: string;
  readonly port: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Address and port that the request comes from, as the process sees it. */
  readonly client?: string;
}

/** What the answer depends on besides the request. */
export interface Serving {
  readonly image: Image;
  readonly tag: string;
  readonly program: Program;
  readonly hostname: string;
  readonly ip: string;
  readonly namespace: string;
  /** How long it has been serving. */
  readonly upMs: number;
  readonly wallNow: number;
  readonly files: FileSystem;
}

export type { HttpAnswer };

/** agnhost's `liveness` answers well for this long, then fails: the documented example. */
const AGNHOST_HEALTHY_MS = 10_000;

/** One HTTP request to a container that listens. */
export function answerHttp(state: ContainerdState, row: Container, request: HttpRequest, now: number): HttpAnswer {
  const found = serving(row, request.port, now, true);
  const sandbox = state.sandboxes.get(row.podSandboxId);
  if (!found || !sandbox) return { status: 503, body: '' };
  if (request.method === CONNECT_ONLY) return ok('');
  const parsed = parseImageReference(row.config.image);
  const at = row.startedAt + now - row.upSince;
  const answer = httpAnswer(
    {
      image: imageNamed(row.config.image),
      tag: parsed.ok ? parsed.reference.tag : '',
      program: found.program,
      hostname: sandbox.config.hostname,
      ip: addressOf(state, sandbox),
      namespace: sandbox.config.namespace,
      upMs: now - found.since,
      wallNow: at,
      files: filesOf(state, row),
    },
    request,
  );
  if (answer.headers === STAND_IN && !found.program.isUnknown)
    noteAssumption(state, row.id, at, {
      unknown: `what ${row.config.image} answers over HTTP`,
      outcome: 'every request gets status 200',
    });
  if (request.method && found.program.docRoot !== '') {
    const { client = '', method, path, headers = {} } = request;
    const agent = headers['user-agent'] ?? '-';
    const line = `${client.split(':')[0]} - - [{date}] "${method} ${path} HTTP/1.1" ${answer.status} ${method === 'HEAD' ? 0 : answer.body.length}`;
    logRequest(
      state,
      row.id,
      at,
      found.program.sites ? `${line} "-" "${agent}" "-"` : line,
      agent.startsWith('kube-probe'),
    );
  }
  return answer;
}

/** What a program of the catalogue answers to one HTTP request. */
function httpAnswer(serving: Serving, request: HttpRequest): HttpAnswer {
  const { image, program, hostname } = serving;
  const path = request.path.split('?')[0] as string;
  switch (program.http) {
    case 'files':
    case 'listing':
      return file(serving, request, path);
    case 'hello':
      return ok(`Hello, world!\nVersion: ${versionOf(image, serving.tag) || '1.0'}.0\nHostname: ${hostname}\n`);
    case 'node-hello':
      return ok('Hello Kubernetes!');
    case 'ok':
      return program.isUnknown ? standIn('OK!') : ok('OK!');
    case 'page':
      return textOr(option(program.argv, 'text'), `<html><head><title>${image.name}</title></head></html>\n`);
    case 'health':
      if (image.component === 'kube-apiserver' && path.startsWith('/api'))
        return {
          status: 501,
          body: 'In this model scripts in pods cannot use the API: try kubectl --token in the terminal.\n',
        };
      return ok('ok');
    case 'agnhost':
      return agnhost(serving, path, request.client);
    case 'echo':
      return echo(serving, request);
    default:
      return standIn('');
  }
}

function ok(body: string): HttpAnswer {
  return { status: 200, body };
}

const standIn = (body: string): HttpAnswer => ({ status: 200, body, headers: STAND_IN });
const textOr = (text: string | undefined, page: string): HttpAnswer =>
  text === undefined ? standIn(page) : ok(`${text}\n`);

const MADE_BY_ANOTHER = 'This stands in for a file that another container of the pod has written.\n';

function file(
  { program, files, hostname, ip, image, tag, wallNow }: Serving,
  request: HttpRequest,
  path: string,
): HttpAnswer {
  const { host, port, client = '' } = request;
  const values = {
    uri: path,
    request_uri: request.path,
    host,
    hostname,
    server_addr: ip,
    server_port: String(port),
    remote_addr: client.split(':')[0] as string,
  };
  const read = (name: string): string | undefined =>
    files.readFile(name) ?? (files.mayHave(name) ? MADE_BY_ANOTHER : undefined);
  const answer = serveFiles(program, { path, host, port, values, read, list: files.list });
  if (request.method === undefined) return answer;
  const version = versionOf(image, tag);
  const server = program.sites
    ? `nginx/${version}`
    : image.docRoot.includes('apache')
      ? `Apache/${version} (Unix)`
      : '';
  return withHeaders(answer, server, wallNow, answer.file === undefined ? undefined : files.stat(answer.file).at);
}

function agnhost({ program, hostname, upMs }: Serving, path: string, client = ''): HttpAnswer {
  const mode = program.argv[1];
  if (mode === 'liveness' || program.argv[0]?.endsWith('server')) {
    const healthy = upMs < AGNHOST_HEALTHY_MS;
    if (path === '/healthz') return healthy ? ok('ok') : { status: 500, body: `error: ${upMs / 1000}` };
    return ok(String(Math.floor(upMs / 1000)));
  }
  if (mode === 'netexec') {
    if (path === '/hostname' || path === '/hostName') return ok(hostname);
    if (path === '/clientip') return ok(client);
    if (path === '/' || path === '/healthz') return ok('NOW: up');
    return { status: 404, body: '404 page not found\n' };
  }
  return ok(hostname);
}

function echo({ hostname, ip, namespace, program }: Serving, request: HttpRequest): HttpAnswer {
  const headers = Object.entries({ host: request.host, ...request.headers }).map(
    ([name, value]) => `\t${name}=${value}`,
  );
  return ok(
    `\n\nHostname: ${hostname}\n\nPod Information:\n\tpod name:\t${hostname}\n\tpod namespace:\t${namespace}\n\tpod IP:\t${ip}\n\nRequest Information:\n\tmethod=${request.method ?? 'GET'}\n\treal path=${request.path}\n\trequest_port=${program.ports[0] ?? 80}\n\nRequest Headers:\n${headers.join('\n')}\n\n`,
  );
}
