import { changesAfter, knownTo } from '../../components/apiserver/history.ts';
import type { ApiServerProcess, ApiServerState } from '../../components/apiserver/state.ts';
import { bookmark, fanOut } from '../../components/apiserver/watch.ts';
import { tellFollowers } from '../../components/runtime/sessions.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Table } from '../../kernel/table.ts';
import type { Effect, Env, Process } from '../../kernel/types.ts';
import { LAPTOP } from '../../setup/machines.ts';
import { piecesOf, unanswered } from './calls.ts';
import type { Piece } from './pieces.ts';

/** What a watch or a followed log has to tell since it was last asked. It only reads the cluster. */
export type Tail = (kernel: Kernel) => Piece[];

const BOOKMARK_MS = 60_000;
/** A load balancer puts the number of its connection above the client's own id. */
const SPAN = 2 ** 32;

/** Takes a lasting call out of the copy in which it was opened, so that it goes on in the original. */
export function takeTail(copy: Kernel, original: Kernel, id: number): Tail | undefined {
  for (const server of serversOf(copy)) {
    const tail = watchTail(copy, server, id) ?? logTail(copy, original, server, id);
    if (tail !== undefined) return through(server, tail);
  }
  return undefined;
}

const serversOf = ({ processes }: Kernel): Process[] =>
  [...processes.values()].filter(({ component }) => component === 'apiserver');

const stateOf = ({ state }: Process): ApiServerState => (state as ApiServerProcess).server;

const sent = (effects: readonly Effect[]): Piece[] =>
  effects.flatMap((effect) => (effect.effect === 'send' ? piecesOf(effect.body) : []));

/** It ends with the process that it goes through, and waits while the way there is cut. */
function through({ address, startedAt }: Process, tail: Tail): Tail {
  return (kernel) => {
    if (kernel.processes.get(address)?.startedAt !== startedAt) return [unanswered('lost')];
    return kernel.disturbances?.wire(address, `kubectl@${LAPTOP}`).cut ? [] : tail(kernel);
  };
}

/** Moves one row into a table of its own. */
function takeRow<V>(table: Table<V>, key: string): Table<V> {
  const own = table.image().table();
  own.clear();
  own.set(key, table.delete(key) as V);
  return own;
}

function watchTail(copy: Kernel, server: Process, id: number): Tail | undefined {
  const found = [...stateOf(server).watchers.entries()].find(([, { watchId }]) => watchId % SPAN === id);
  if (found === undefined) return undefined;
  const [key, { prefix, until, convertedTo, isConverting }] = found;
  if (isConverting) return undefined;
  const { address, host } = server;
  const watchers = takeRow(stateOf(server).watchers, key);
  let seen = knownTo(stateOf(server), prefix);
  let markedAt = copy.now;
  let wasCached = true;
  return (kernel) => {
    const own = stateOf(kernel.processes.get(address) as Process);
    // A busy cluster takes shortcuts, which the client's next watch ends.
    if (kernel.now >= until || own.staleSince !== null || kernel.backlog?.isBusy) return [{ is: 'end' }];
    // A seldom kind has a cache only where somebody in the cluster has asked for it; until then nothing changes.
    const source = own.caches.has(prefix)
      ? own
      : serversOf(kernel)
          .map(stateOf)
          .find(({ caches }) => caches.has(prefix));
    if (!wasCached) seen = Math.max(seen, source?.caches.get(prefix)?.oldest ?? 0);
    wasCached = source !== undefined;
    if (source === undefined) return [];
    const changes = changesAfter(source, prefix, seen);
    // Only a copy can call a conversion webhook, so the client has to watch again from where it is.
    if (changes === undefined || (convertedTo !== undefined && changes.length > 0)) return [{ is: 'end' }];
    const isMarked = kernel.now - markedAt >= BOOKMARK_MS;
    if (changes.length === 0 && !isMarked) return [];
    seen = changes.at(-1)?.revision ?? seen;
    if (isMarked) markedAt = kernel.now;
    const state = { ...source, watchers } as ApiServerState;
    const events: Effect[] = [];
    for (const change of changes) fanOut(state, prefix, change, kernel.wallNow(host), events);
    return sent(isMarked ? [...events, ...bookmark(state, { now: kernel.now } as Env)] : events);
  };
}

function logTail(copy: Kernel, original: Kernel, server: Process, id: number): Tail | undefined {
  const waiting = [...stateOf(server).waiting.values()].find(
    (one) => one.wait === 'kubelet' && one.request.requestId % SPAN === id,
  );
  if (waiting?.wait !== 'kubelet') return undefined;
  const address = waiting.kubelet.replace('kubelet', 'containerd');
  const runtime = copy.processes.get(address);
  if (runtime === undefined) return undefined;
  const all = (runtime.state as ContainerdState).followers;
  const key = [...all.keys()].find((one) => !original.state<ContainerdState>(address)?.followers.has(one));
  return key === undefined ? undefined : through(runtime, linesFor(takeRow(all, key), address));
}

const linesFor =
  (followers: ContainerdState['followers'], runtime: string): Tail =>
  (kernel) =>
    sent(tellFollowers({ ...(kernel.state(runtime) as ContainerdState), followers }));
