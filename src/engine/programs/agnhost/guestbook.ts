import { parseJson } from '../../api/json.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { directly } from '../../os/shell/tools/network.ts';
import type { Run } from '../../os/shell/world.ts';
import { fatal, httpError, log, NOT_FOUND, ok } from './go.ts';
import { getError, httpGet, marshal, noSuchHost, textOf } from './go-network.ts';
import { running, serve, sleep } from './serve.ts';
import type { Call, Served, Subcommand } from './subcommand.ts';

interface Book {
  readonly store: Readonly<Record<string, string>>;
  /** The addresses to which it passes on what is set. */
  readonly replicas: readonly string[];
}

const REGISTER_MS = 15_000;
const RETRY_MS = 1_000;

export const guestbook: Subcommand = {
  summary: 'Serves a guestbook, as its front end, as its primary store or as a replica of that',
  flags: 'backend-port:s=6379 http-port:i=80 replicaof:s',
  *run(call) {
    const store = call.flags.text('replicaof') === '' ? {} : yield* register(call);
    if (store === undefined) return fatal(call.io, 'Timed out while registering to primary.');
    return yield* serve(call, { ports: [call.flags.number('http-port') ?? 0], knows: { store, replicas: [] } });
  },
  answer(served) {
    const { path, query, log: write } = served;
    const book = (served.remembered ?? served.exchange.program.knows) as Book;
    switch (path) {
      case '/register':
        write(`GET /register?host=${query('host')}`);
        served.remember({ ...book, replicas: [...book.replicas, query('host')] });
        write(`Node '${query('host')}' registered.`);
        return ok(marshal({ data: book.store }));
      case '/get': {
        const key = query('key');
        write(`GET /get?key=${key}`);
        return ok(marshal({ data: key === '' ? book.store : Object.hasOwn(book.store, key) ? book.store[key] : '' }));
      }
      case '/set':
        return set(served, book);
      case '/guestbook':
        return passOn(served);
      default:
        return NOT_FOUND;
    }
  },
};

/** Gives what the primary has stored so far. */
function* register(call: Call): Run<Book['store'] | undefined> {
  const { flags, io } = call;
  const primary = { host: flags.text('replicaof'), port: Number(flags.text('backend-port')) };
  const path = `/register?host=${io.world.devices?.()[0]?.address.split('/')[0]}`;
  for (const until = io.world.now + REGISTER_MS; io.world.now < until; ) {
    log(io, `Registering to primary: ${primary.host}:${primary.port}${path}`);
    const reply = yield* directly(io, httpGet(primary, path));
    const read = parseJson(textOf(reply) ?? '');
    const data = 'value' in read && (read.value as { data?: Book['store'] } | null)?.data;
    if (data) {
      log(io, `Registered to node: ${primary.host}`);
      return data;
    }
    log(io, `encountered error while registering to primary: ${getError(primary, path, reply)}. Retrying in 1s.`);
    yield* sleep(call, RETRY_MS, running(call));
  }
  return undefined;
}

const pathOf = (command: string, { query }: Served): string =>
  `/${command}?key=${encodeURIComponent(query('key'))}&value=${encodeURIComponent(query('value'))}`;

const NO_KEY = httpError(400, 'cannot set with empty key.');

/** Stores a value, and passes it on to one replica after the other. */
function set(served: Served, book: Book): HttpAnswer {
  const { query, upstream, flags } = served;
  const port = Number(flags.text('backend-port'));
  const path = pathOf('set', served);
  const done = (upstream?.carried as number | undefined) ?? 0;
  if (upstream === undefined) {
    served.log(`GET /set?key=${query('key')}&value=${query('value')}`);
    if (query('key') === '') return NO_KEY;
    served.remember({ ...book, store: { ...book.store, [query('key')]: query('value') } });
  } else if (textOf(upstream) === undefined) {
    const host = book.replicas[done - 1] ?? '';
    return httpError(
      417,
      `encountered error while propagating to replica '${host}': ${getError({ host, port }, path, upstream)}`,
    );
  }
  const host = book.replicas[done];
  if (host === undefined) return ok(marshal({ message: 'Updated' }));
  return { ...ok(), forward: { ...httpGet({ host, port }, path), carried: done + 1 } };
}

/** The front end writes to the primary, and reads from the replicas. */
function passOn(served: Served): HttpAnswer {
  const { query, upstream, flags } = served;
  const command = query('cmd').toLowerCase();
  if (!upstream) served.log(`GET /guestbook?cmd=${command}&key=${query('key')}&value=${query('value')}`);
  if (command !== 'get' && command !== 'set') return httpError(400, `unsupported cmd: '${command}'`);
  if (command === 'set' && query('key') === '') return NO_KEY;
  const place = {
    host: command === 'get' ? 'agnhost-replica' : 'agnhost-primary',
    port: Number(flags.text('backend-port')),
  };
  const path = pathOf(command, served);
  if (upstream === undefined) return { ...ok(), forward: httpGet(place, path) };
  if ('failure' in upstream && upstream.failure === 'no-name')
    return httpError(400, `host and/or port param are invalid. ${noSuchHost(place.host)}`);
  const text = textOf(upstream);
  return text === undefined ? httpError(417, `encountered error: ${getError(place, path, upstream)}`) : ok(text);
}
