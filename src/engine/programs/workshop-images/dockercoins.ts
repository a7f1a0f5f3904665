/** DockerCoins: a worker gets random bytes from rng, has them hashed, and counts that in Redis for a web page. */
import { parseJson } from '../../api/json.ts';
import { EPOCH_SECONDS } from '../../api/time.ts';
import type { Exchange, ImageProgram } from '../../components/runtime/image-programs.ts';
import { imageNamed } from '../../components/runtime/images.ts';
import { logRequest } from '../../components/runtime/logs.ts';
import { COMMAND, type Result } from '../../components/runtime/software/database-command.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import { NotModelled, OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { type HttpQuestion, type HttpReply, NO_ANSWER, STAND_IN } from '../../os/shell/network.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { listen } from './listen.ts';

/** The worker, rng and hasher each sleep so long for a unit of work. */
const SLEEP_MS = 100;
const REPORT_MS = 1_000;
const RETRY_MS = 10_000;
const MOST_BYTES = 65_536;
const NOT_FOUND = { status: 404, body: 'Not Found\n' };

const asking = (host: string, port: number, method: string, path: string, body?: string): HttpQuestion => ({
  for: 'http',
  url: { scheme: 'http', host, port, path },
  request: { method, path, headers: { host }, ...(body !== undefined && { body }) },
});

const ofRedis = (...words: string[]): HttpQuestion =>
  asking('redis', 6379, COMMAND, '/', JSON.stringify({ speaks: 'redis', words, isLocal: false }));

const TROUBLES = {
  'no-name': 'Name does not resolve',
  refused: 'Connection refused',
  silence: 'Operation timed out',
  empty: 'Connection reset by peer',
};

/** What a server has said, or why it has not. */
function outcomeOf({ url, request }: HttpQuestion, reply: HttpReply): { value: unknown } | { error: string } {
  if ('failure' in reply || reply.status === NO_ANSWER)
    return {
      error: `ConnectionError: ${url.host}:${url.port}: ${TROUBLES['failure' in reply ? reply.failure : 'empty']}`,
    };
  if (request.method !== COMMAND) return { value: reply.text };
  const parsed = parseJson(reply.text);
  const result = Object('value' in parsed ? parsed.value : undefined) as Result;
  return 'value' in result
    ? result
    : { error: `ResponseError: ${'error' in result ? result.error : 'this is not Redis'}` };
}

/** Only the image's own command line is known to the model, not its interpreter. */
function checkCommand(image: string, argv: readonly string[]): void {
  if (argv.at(-1)?.endsWith(imageNamed(image).cmd[1] as string) !== true) throw new NotModelled(argv.join(' '));
}

class Interrupted extends Error {}

/** Works for a second, and then begins again with its count, so that its history stays short. */
function* work(argv: readonly string[], io: Io): Run {
  checkCommand('dockercoins/worker', argv);
  function* ask(question: HttpQuestion): Run<unknown> {
    const outcome = outcomeOf(question, (yield question) as HttpReply);
    if ('error' in outcome) throw new Interrupted(outcome.error);
    return outcome.value;
  }
  try {
    const before = Number(io.carried ?? 0);
    io.err(`INFO:__main__:${before} units of work done, updating hash counter`);
    yield* ask(ofRedis('incrby', 'hashes', String(before)));
    let done = 0;
    for (const until = io.world.now + REPORT_MS; io.world.now <= until; done++) {
      yield { for: 'time', until: io.world.now + SLEEP_MS };
      const bytes = String(yield* ask(asking('rng', 80, 'GET', '/32')));
      const hash = String(yield* ask(asking('hasher', 80, 'POST', '/', bytes)));
      if (!hash.startsWith('0')) continue;
      io.err(`INFO:__main__:Coin found: ${hash.slice(0, 8)}...`);
      if ((yield* ask(ofRedis('hset', 'wallet', hash, bytes))) === 0) io.err('INFO:__main__:We already had that coin');
    }
    return { again: done };
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    io.err(`ERROR:__main__:In work loop:\n${error.message}\nERROR:__main__:Waiting 10s and restarting.`);
    yield { for: 'time', until: io.world.now + RETRY_MS };
    return { again: 0 };
  }
}

type Respond = (path: string, hostname: string, exchange: Exchange) => HttpAnswer;

/** `onTerm` is undefined for a server that has no handler, and as process 1 ignores the signal. */
function server(name: string, greeting: string, onTerm: number | undefined, respond: Respond): ImageProgram {
  const image = `dockercoins/${name}`;
  return {
    *run(argv: readonly string[], io: Io): Run {
      checkCommand(image, argv);
      io.out(`${greeting}\n`);
      return yield* listen(image, argv, io, { ports: [80], onTerm });
    },
    answer(exchange) {
      const { state, row, request, at } = exchange;
      const { method, path, client = '', isFromKubelet = false } = request;
      const hostname = state.sandboxes.get(row.podSandboxId)?.config.hostname ?? '';
      const answer = respond(path.replace(/\?.*/, ''), hostname, exchange);
      const line = `${client.split(':')[0]} - - [{date}] "${method} ${path} HTTP/1.1" ${answer.status} -`;
      if (method !== undefined && !answer.forward) logRequest(state, row.id, at, line, isFromKubelet);
      return answer;
    },
  };
}

/** Its random bytes are hexadecimal digits. */
const rng: Respond = (path, hostname, { row, request, at }) => {
  if (path === '/') return { status: 200, body: `RNG running on ${hostname}\n` };
  if (!/^\/\d+$/.test(path)) return NOT_FOUND;
  const length = Number(path.slice(1));
  if (length > MOST_BYTES)
    return { status: 501, body: `${OWN_PREFIX}more than ${MOST_BYTES} bytes are not modelled\n` };
  return { status: 200, body: ''.padEnd(length, sha256Hex(`${row.id} ${at} ${request.client}`)), delayMs: SLEEP_MS };
};

const hasher: Respond = (path, hostname, { request: { method, body = '' } }) => {
  if (path !== '/') return NOT_FOUND;
  return method === 'POST'
    ? { status: 200, body: sha256Hex(body), delayMs: SLEEP_MS }
    : { status: 200, body: `HASHER running on ${hostname}\n` };
};

const PAGE = `${OWN_PREFIX}this page's chart is not modelled. /json has the figures that it draws.\n`;
const COINS = ofRedis('hlen', 'wallet');
const HASHES = ofRedis('get', 'hashes');

const webui: Respond = (path, _hostname, { upstream, at }) => {
  if (path === '/')
    return { status: 302, body: 'Found. Redirecting to /index.html', headers: { Location: '/index.html' } };
  if (path === '/index.html') return { status: 200, body: PAGE, headers: STAND_IN };
  if (path !== '/json') return NOT_FOUND;
  const passing = (question: HttpQuestion): HttpAnswer => ({
    status: 500,
    body: '',
    forward: { ...question, connectMs: 4_000 },
  });
  if (upstream === undefined) return passing(COINS);
  const outcome = outcomeOf(COINS, upstream);
  if ('error' in outcome) return { status: 500, body: `${outcome.error}\n` };
  if (upstream.carried === undefined) return passing({ ...HASHES, carried: outcome.value });
  const now = EPOCH_SECONDS + Math.round(at) / 1000;
  return { status: 200, body: JSON.stringify({ coins: upstream.carried, hashes: outcome.value, now }) };
};

export const DOCKERCOINS: Readonly<Record<string, ImageProgram>> = {
  'dockercoins/rng': server('rng', ' * Running on http://0.0.0.0:80/', undefined, rng),
  'dockercoins/hasher': server('hasher', 'Listening on 0.0.0.0:80, CTRL+C to stop', 0, hasher),
  'dockercoins/webui': server('webui', 'WEBUI running on port 80', undefined, webui),
  'dockercoins/worker': { run: work, answer: () => NOT_FOUND },
};
