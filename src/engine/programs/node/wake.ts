/** The steps of the runtime for a container's Node.js processes: their timers, their calls and their late answers. */
import { filesOf } from '../../components/runtime/files.ts';
import { answerKubelet } from '../../components/runtime/kubelet-requests.ts';
import { noteAssumption } from '../../components/runtime/logs.ts';
import { askNetwork } from '../../components/runtime/network.ts';
import { measureLater } from '../../components/runtime/node-files.ts';
import type { Asker, Container, ContainerdState } from '../../components/runtime/state.ts';
import { cancel, type Effect, type Env, send, timer } from '../../kernel/types.ts';
import type { LateAnswer } from '../../os/network/messages.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import { answerOf } from './answers.ts';
import { type App, appAt, appsOf, ended, feed, type Held, type Place, store } from './app.ts';
import { affordableAt, isCostly, OF_OWN_WORK, spent } from './budget.ts';
import { questionOf, replyOf } from './calls.ts';
import type { NodeReply } from './protocol.ts';
import { unixMs } from './system.ts';
import { wakeShell } from './wake-shell.ts';

export function wake(state: ContainerdState, id: string, env: Env): Effect[] {
  const row = state.containers.get(id);
  if (row?.state !== 'RUNNING') return [];
  const effects = Object.keys(appsOf(row)).flatMap((key) =>
    goOn({ state, id, key, now: env.now, wallNow: env.wallNow }, env),
  );
  const apps = Object.values(appsOf(state.containers.get(id)));
  const afterMs = Math.min(...apps.flatMap((app) => [timeToTimer(app, env), timeToCalls(app, env.now)]));
  if (afterMs === Infinity) return [...effects, cancel(`app/${id}`)];
  const periodic = afterMs > MATTERS_WITHIN_MS || !apps.some(isUnderWay);
  return [...effects, timer(`app/${id}`, afterMs, { periodic })];
}

/** The first few turns of a process that does not serve yet may lead to something. Others only lead to more of the same. */
const TURNS_THAT_MATTER = 5;
const MATTERS_WITHIN_MS = 60_000;

const isUnderWay = ({ status, turns }: App): boolean => status.listening.length === 0 && turns < TURNS_THAT_MATTER;

const timeToCalls = ({ unsent, budgets }: App, now: number): number =>
  unsent.length === 0 ? Infinity : Math.max(0, affordableAt(budgets, 'calls', OF_OWN_WORK) - now);

function timeToTimer({ nextTimerAt, budgets }: App, { now, wallNow }: Pick<Env, 'now' | 'wallNow'>): number {
  if (nextTimerAt === undefined) return Infinity;
  return Math.max(0, nextTimerAt - unixMs(wallNow), affordableAt(budgets, 'timers', OF_OWN_WORK) - now);
}

export function hear(
  state: ContainerdState,
  asker: Extract<Asker, { for: 'app' }>,
  reply: HttpReply,
  env: Env,
): Effect[] {
  const place = { state, id: asker.key, key: asker.app, now: env.now, wallNow: env.wallNow };
  const app = appAt(place);
  if (app === undefined) return [];
  store(place, replied(place, app, asker.call, replyOf(reply)));
  return wake(state, asker.key, env);
}

function replied(place: Place, app: App, id: number, reply: NodeReply): App {
  const asked = app.asked.filter(({ call }) => call !== id);
  return feed(place, { ...app, asked }, { is: 'reply', id, reply }).app;
}

export const hangUp = (state: ContainerdState, row: Container, env: Env): Effect[] => [
  cancel(`app/${row.id}`),
  ...Object.values(appsOf(row)).flatMap(({ held }) => held.flatMap((one) => passOn(state, one, env))),
];

function goOn(place: Place, env: Env): Effect[] {
  const { state, id, key } = place;
  const row = state.containers.get(id) as Container;
  let app = appsOf(row)[key] as App;
  const owner = row.processes?.find(({ running }) => running?.program.knows === key)?.owner;
  // Its command is over, or has been killed.
  if (owner === undefined) {
    store(place, undefined);
    return ended(app, 0).held.flatMap((one) => passOn(state, one, env));
  }
  const written = state.files.changes;
  // A runtime that has been restarted has lost its connections.
  for (const { call, ask } of app.asked)
    if (!state.asks.has(String(ask))) app = replied(place, app, call, { error: 'ECONNRESET' });
  if (timeToTimer(app, place) === 0) app = afterTimer(place, app);
  const effects: Effect[] = [];
  app = sendCalls(place, app, env, effects);
  const over = app.held.filter(({ outcome }) => outcome);
  store(place, over.length > 0 ? { ...app, held: app.held.filter(({ outcome }) => !outcome) } : app);
  effects.push(...over.flatMap((one) => passOn(state, one, env)));
  if (state.files.changes !== written) effects.push(...measureLater(state, row));
  return app.hasNews ? [...effects, ...wakeShell(place, owner)] : effects;
}

function afterTimer(place: Place, before: App): App {
  const { state, id, now, wallNow } = place;
  if (unixMs(wallNow) - (before.nextTimerAt ?? 0) > 1 && affordableAt(before.budgets, 'timers', OF_OWN_WORK) > now - 1)
    noteAssumption(state, id, wallNow, {
      unknown: 'running timers so often',
      outcome: 'they are slowed down to twice a second',
    });
  const { app, answered, steps } = feed(place, before, { is: 'timer' });
  // The sender of a request has paid for an ordinary timer that answers it. An app can claim to answer any request.
  const waiting = new Set(before.held.filter(({ outcome }) => !outcome).map((one) => one.id));
  const isPaid = !isCostly(steps) && answered.some((one) => waiting.has(one.id));
  const budgets = isPaid ? app.budgets : spent(app.budgets, 'timers', OF_OWN_WORK, steps, now);
  return { ...app, budgets, turns: app.turns + 1 };
}

/** Adds to `effects`. */
function sendCalls(place: Place, before: App, env: Env, effects: Effect[]): App {
  const { state, id, key, now } = place;
  let app = before;
  for (const call of before.unsent) {
    if (timeToCalls(app, now) > 0) {
      noteAssumption(state, id, place.wallNow, {
        unknown: 'sending requests so often',
        outcome: 'they are slowed down to twice a second',
      });
      break;
    }
    const row = state.containers.get(id) as Container;
    const periodic = !isUnderWay(app);
    app = {
      ...app,
      unsent: app.unsent.slice(1),
      asked: [...app.asked, { call: call.id, ask: state.nextId }],
      budgets: spent(app.budgets, 'calls', OF_OWN_WORK, 0, now),
      turns: app.turns + 1,
    };
    const asker = { for: 'app', key: id, app: key, call: call.id } as const;
    const sent = askNetwork(state, row, questionOf(call, filesOf(state, row)), asker, env);
    effects.push(...sent.map((effect) => (periodic ? { ...effect, periodic } : effect)));
  }
  return app;
}

/** Tells the sender of a request what has become of it. */
function passOn(state: ContainerdState, { waiter, outcome }: Held, env: Env): Effect[] {
  if (waiter === undefined) return [];
  const { status, body, headers } = answerOf(outcome ?? {}, env.wallNow);
  if ('request' in waiter) {
    const late: LateAnswer = {
      type: 'lateAnswer',
      request: waiter.request,
      answer: { status, body, ...(headers && { headers }) },
    };
    return [send(`machine@${env.host}`, late, { periodic: true })];
  }
  const asker = state.asks.delete(String(waiter.ask))?.asker;
  if (asker === undefined || !('request' in asker)) return [];
  const reply = { status, text: body, ...(headers && { headers }) };
  return [cancel(`net/${waiter.ask}`), ...answerKubelet(state, state.containers.get(asker.key), asker, env, reply)];
}
