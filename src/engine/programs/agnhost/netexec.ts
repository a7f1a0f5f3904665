import { toRFC3339Micro } from '../../api/time.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { statusLine } from '../../os/shell/network.ts';
import { fatal, httpError, log, ok, queryUnescape } from './go.ts';
import { marshal, NOT_HTTP, SILENCE } from './go-network.ts';
import { dial } from './netexec-dial.ts';
import { exit, shell, shutdown } from './netexec-process.ts';
import { bindError, nextSignal, running, sleep } from './serve.ts';
import type { Served, Subcommand } from './subcommand.ts';

/** What the server knows once it has got SIGTERM. */
const SHUTTING_DOWN = 'shutting down';

export const netexec: Subcommand = {
  summary: 'Serves HTTP, UDP and SCTP endpoints for testing a network',
  flags:
    'delay-shutdown:i=0 http-override:s http-port:i=8080 sctp-port:i=-1 tls-cert-file:s tls-private-key-file:s udp-listen-addresses:s udp-port:i=8081',
  *run(call) {
    const { flags, io } = call;
    const [ports = [], udp = [], sctp = []] = ['http-port', 'udp-port', 'sctp-port'].map((name) =>
      flags.number(name) === -1 ? [] : [flags.number(name) ?? 0],
    );
    const certificate = flags.text('tls-cert-file');
    const listening = { ports, udp, sctp, tls: certificate ? ports : [] };
    log(io, `Started HTTP server on port ${flags.text('http-port')}`);
    if (certificate && io.world.readFile(io.path(certificate)) === undefined)
      return fatal(io, `open ${certificate}: no such file or directory`);
    const error = bindError(call, listening);
    if (error) return fatal(io, error);
    for (const address of udp.length > 0 ? new Set(flags.text('udp-listen-addresses').split(',')) : [])
      log(io, `Started UDP server on port ${address} ${udp[0]}`);
    if (sctp.length > 0) log(io, 'Started SCTP server');
    const process = running(call, listening);
    if ((yield* nextSignal(process)) !== 'TERM') return 2;
    const seconds = flags.number('delay-shutdown') ?? 0;
    if (seconds <= 0) return 0;
    log(io, `Sleeping ${seconds} seconds before terminating...`);
    yield* sleep(call, seconds * 1000, { ...process, program: { ...process.program, knows: SHUTTING_DOWN } });
    return 0;
  },
  answer(given) {
    const served = overridden(given);
    return (Object.hasOwn(HANDLERS, served.path) ? HANDLERS[served.path] : undefined)?.(served) ?? now(served);
  },
  answerText({ request: { transport, body = '', client = '', port }, hostname, log: write }) {
    if (transport === undefined) return ok(NOT_HTTP);
    const name = transport.toUpperCase();
    const command = body.trim().toLowerCase();
    const say = (line: string, text: string): HttpAnswer => {
      write(line);
      return ok(text);
    };
    if (command === 'hostname')
      return say(`Sending ${transport === 'udp' ? transport : name} hostName response`, hostname);
    if (command.startsWith('echo '))
      return say(`Echoing ${command.slice(5)} to ${name} client ${client}`, command.slice(5));
    if (command === 'clientip') return say(`Sending clientip back to ${name} client ${client}`, client);
    if (command === 'serverport') return say(`Sending server port to ${name} client ${port}`, String(port));
    if (command !== '') write(`Unknown ${name} command received from ${client}: ${command}`);
    return SILENCE;
  },
};

/** With `--http-override`, every request is taken for one of that path. */
function overridden(served: Served): Served {
  const [path, query = ''] = served.flags.text('http-override').split(/\?(.*)/s);
  if (!path) return served;
  const pairs = query.split('&').map((pair) => pair.split(/=(.*)/s).map(queryUnescape));
  return { ...served, path, query: (name) => pairs.find(([given]) => given === name)?.[1] ?? '' };
}

type Handler = (served: Served) => HttpAnswer;

const logged =
  (answer: Handler): Handler =>
  (served) => {
    served.log(`GET ${served.path}`);
    return answer(served);
  };

function now({ log: write, at }: Served): HttpAnswer {
  write('GET /');
  return ok(`NOW: ${toRFC3339Micro(at).replace('T', ' ').replace('Z', '')} +0000 UTC`);
}

/** It counts as ready when its UDP or SCTP server runs. */
const isReady = ({ exchange: { program } }: Served): boolean => Boolean(program.udp?.length || program.sctp?.length);

const NOT_READY: HttpAnswer = { status: 412, body: '' };

const HANDLERS: Readonly<Record<string, Handler>> = {
  '/clientip': logged(({ request }) => ok(request.client)),
  '/dial': dial,
  '/echo': ({ query, log: write }) => {
    write(`GET /echo?msg=${query('msg')}&code=${query('code')}`);
    return withCode(query('code') || '200', (status) => ({ status, body: query('msg') }));
  },
  '/exit': exit,
  '/header': ({ query, request, log: write }) => {
    const { host: _host, ...headers } = request.headers ?? {};
    const key = query('key');
    write(key ? `GET /header?key=${key}` : 'GET /header');
    const all = Object.entries(headers);
    if (key) return ok(all.find(([name]) => name === key.toLowerCase())?.[1]);
    const titled = all.map(([name, value]) => [name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase()), [value]]);
    return ok(marshal(Object.fromEntries(titled)));
  },
  '/healthz': logged((served) => (isReady(served) ? ok() : NOT_READY)),
  '/hostName': logged(({ hostname }) => ok(hostname)),
  '/hostname': logged(({ hostname }) => ok(hostname)),
  '/readyz': logged((served) => {
    if (served.exchange.program.knows === SHUTTING_DOWN) return { status: 503, body: SHUTTING_DOWN };
    return isReady(served) ? ok('ok') : NOT_READY;
  }),
  '/redirect': ({ query, request, log: write }) => {
    const location = query('location');
    write(`${request.method} /redirect?msg=${location}&code=${query('code')}`);
    return withCode(query('code') || '302', (status) => ({
      status,
      body: request.method === 'GET' ? `<a href="${location}">${statusLine(status).slice(4)}</a>.\n\n` : '',
      headers: { Location: location },
    }));
  },
  '/serverport': logged(({ flags }) => ok(flags.text('http-port'))),
  '/shell': shell,
  '/shutdown': shutdown,
  '/upload': logged(() => httpError(501, 'orrery: uploading a file is not modelled')),
};

function withCode(code: string, answer: (status: number) => HttpAnswer): HttpAnswer {
  if (!/^[-+]?\d+$/.test(code)) return ok(`argument 'code' must be an integer or empty, got ${JSON.stringify(code)}\n`);
  // Go's server panics at a status of other than three digits, and closes the connection.
  return Number(code) >= 100 && Number(code) <= 999 ? answer(Number(code)) : SILENCE;
}
