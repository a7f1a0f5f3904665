/** A Node.js process in a container, and what one input makes of it. */

import { deepEqual } from '../../api/share.ts';
import { filesOf } from '../../components/runtime/files.ts';
import { NODE } from '../../components/runtime/image-programs.ts';
import { appendLog } from '../../components/runtime/logs.ts';
import { neighboursOf, programsOf } from '../../components/runtime/processes.ts';
import { LEAST_BYTES } from '../../components/runtime/software/behaviour.ts';
import type { Waiter } from '../../components/runtime/software/web-servers.ts';
import type { Container, ContainerdState } from '../../components/runtime/state.ts';
import { hash32 } from '../../kernel/random.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { killedBy } from '../../os/shell/jobs.ts';
import { cutLine, LINE_MAX } from '../../os/shell/streams.ts';
import type { Budgets } from './budget.ts';
import { advance, isOfThisBuild, memoryBytesOf, type NodeMemory } from './machine/index.ts';
import { FILES_FULL, LIMITS, TOO_MUCH } from './machine/limits.ts';
import { NO_OUTPUT } from './machine/output.ts';
import type { NodeCall, NodeInput, NodeOutput, NodeResponse, NodeSystem } from './protocol.ts';
import { type Files, filesForNode, noteOfLimit, type Quota, unixMs } from './system.ts';

export interface App {
  readonly argv: readonly string[];
  readonly since: number;
  /** The process id of the shell or the job that has started it. */
  readonly shell: number;
  /** The container's own script has started it, and no exec. */
  readonly isOfContainer: boolean;
  /** Absent before its start and after its end. */
  readonly memory?: NodeMemory | undefined;
  readonly status: Status;
  /** Its shell has not heard of its status yet. */
  readonly hasNews: boolean;
  readonly handles: readonly string[];
  readonly nextTimerAt?: number | undefined;
  /** How many timers it has run, and how many calls it has sent. */
  readonly turns: number;
  /** How many random numbers it has drawn. */
  readonly draws: number;
  /** It writes straight to the container's log, and `partial` is the line that it has not finished there. */
  readonly isLogged: boolean;
  readonly partial: string;
  /** What its shell has yet to pass on. */
  readonly printed: NodeOutput['printed'];
  /** The script of package.json that it was started by, if a package manager is the container's first process. */
  readonly script?: { readonly command: string; readonly directory: string };
  readonly unsent: readonly NodeCall[];
  /** Its calls that are under way, with their keys in the runtime's `asks`. */
  readonly asked: readonly { readonly call: number; readonly ask: number }[];
  readonly held: readonly Held[];
  readonly budgets: Budgets;
  /** For the requests beyond a budget, the newest last. */
  readonly lastAnswers: readonly LastAnswer[];
}

/** What the rest of the container can see of a process. */
export interface Status {
  readonly listening: NodeOutput['listening'];
  readonly memoryBytes: number;
  readonly exitCode?: number;
}

/** A request whose sender has had no answer yet. */
export interface Held {
  readonly id: number;
  /** Its method and path. */
  readonly line: string;
  readonly since: number;
  readonly waiter?: Waiter;
  /** The process has answered it, or without a response has closed its connection. */
  readonly outcome?: Outcome;
}

export interface Outcome {
  readonly response?: NodeResponse | undefined;
  /** The limit of Orrery's that has ended the process before it could answer. */
  readonly limit?: string | undefined;
}

export interface LastAnswer {
  readonly line: string;
  readonly delayMs: number;
  readonly response: NodeResponse;
}

/** Where and when a process runs. */
export interface Place {
  readonly state: ContainerdState;
  /** Of its container. */
  readonly id: string;
  /** Among the container's `apps`. */
  readonly key: string;
  readonly now: number;
  readonly wallNow: number;
}

export const appsOf = (row: Container | undefined): Readonly<Record<string, App>> =>
  (row?.apps ?? {}) as Readonly<Record<string, App>>;

const rowAt = ({ state, id }: Place): Container => state.containers.get(id) as Container;

export const appAt = (place: Place): App | undefined => appsOf(place.state.containers.get(place.id))[place.key];

/** Stores a process, or without one removes it. */
export function store(place: Place, app: App | undefined): void {
  const row = rowAt(place);
  const { [place.key]: before, ...others } = appsOf(row);
  if (app !== before)
    place.state.containers.set(row.id, { ...row, apps: app ? { ...row.apps, [place.key]: app } : others });
}

/** What Node.js itself takes, beside the app's values. */
const NODE_BYTES = 12 * LEAST_BYTES;

export interface Fed {
  readonly app: App;
  readonly answered: NodeOutput['answered'];
  /** Of the interpreter. An answer that is known already takes none. */
  readonly steps: number;
  readonly limit?: string | undefined;
}

/** Runs the process until it waits again. The result is the same object if nothing has changed. */
export function feed(place: Place, app: App, input: NodeInput): Fed {
  if (app.memory === undefined && input.is !== 'start') return { app, answered: [], steps: 0 };
  if (app.memory && !isOfThisBuild(app.memory)) {
    const note = `${OWN_PREFIX}another version of Orrery has saved this process, so it has to start again\n`;
    return {
      app: ended(written(place, app, [{ text: note, isError: true }]), killedBy('KILL')),
      answered: [],
      steps: 0,
    };
  }
  let { draws } = app;
  const random = (): number => hash32(`${draws++} ${place.id} ${place.key}`) / 2 ** 32;
  const { memory, output: claimed, steps } = advance(app.memory, input, systemAt(place, random));
  const output = bounded(claimed, app, input, unixMs(place.wallNow));
  const { listening, handles, nextTimerAt, calls, answered, exitCode, limit } = output;
  const allowed = rowAt(place).config.linux.memoryLimitBytes;
  // The kernel would have killed it before it came to Orrery's limit.
  if (limit === TOO_MUCH && allowed > 0 && allowed <= NODE_BYTES + LIMITS.memoryMiB * LEAST_BYTES) {
    const grown = { listening: [], memoryBytes: allowed + 1 };
    return { app: { ...ended(written(place, app, output.printed), 0), status: grown }, answered: [], steps: 0 };
  }
  const memoryBytes = NODE_BYTES + Math.ceil(memoryBytesOf(memory) / LEAST_BYTES) * LEAST_BYTES;
  const status = { listening, memoryBytes };
  const hasNews = !deepEqual(status, app.status);
  let next = written(place, app, output.printed);
  const isSame = memory === app.memory && nextTimerAt === app.nextTimerAt && draws === app.draws;
  if (!isSame || hasNews || calls.length > 0)
    next = {
      ...next,
      ...(hasNews && { status, hasNews }),
      memory,
      handles,
      nextTimerAt,
      draws,
      unsent: [...app.unsent, ...calls],
    };
  const heldIds = new Set(app.held.map(({ id }) => id));
  for (const { id, response } of answered) if (heldIds.delete(id)) next = withOutcome(place, next, id, response);
  if (limit) {
    if (app.isOfContainer) place.state.containers.set(place.id, { ...rowAt(place), limitMet: limit });
    next = written(place, next, [{ text: (next.partial && '\n') + noteOfLimit(limit), isError: true }]);
  }
  return { app: exitCode === undefined ? next : ended(next, exitCode, limit), answered, steps, limit };
}

/** Node.js has no longer timer. */
const TIMER_MAX_MS = 2 ** 31;
/** What a call that waits takes beside its text. */
const CALL_BYTES = 1024;

/** An app can forge its output, so this holds it to what a real process could have done. */
function bounded(output: NodeOutput, { unsent }: App, input: NodeInput, now: number): NodeOutput {
  const { calls, nextTimerAt, printed } = output;
  const waiting = calls.length > 0 ? [...unsent, ...calls] : [];
  if (waiting.reduce((sum, call) => sum + CALL_BYTES + JSON.stringify(call).length, 0) > LIMITS.memoryMiB * 2 ** 20)
    return { ...NO_OUTPUT, printed, exitCode: 1, limit: TOO_MUCH };
  if (nextTimerAt === undefined) return output;
  // A timer's input runs all that are due. After any other, one may still be overdue.
  const earliest = input.is === 'timer' ? now + 1 : 0;
  return { ...output, nextTimerAt: Math.min(Math.max(nextTimerAt, earliest), now + TIMER_MAX_MS) };
}

function quotaAt(place: Place): Quota {
  const account = (): NonNullable<Container['appFiles']> => rowAt(place).appFiles ?? { bytes: 0 };
  const change = (to: Partial<Container['appFiles']>): void =>
    void place.state.containers.set(place.id, { ...rowAt(place), appFiles: { ...account(), ...to } });
  return {
    used: () => account().bytes,
    setUsed: (bytes) => change({ bytes }),
    refuse: () => {
      if (account().isNoted) return;
      change({ isNoted: true });
      appendLog(place.state, place.id, place.wallNow, [noteOfLimit(FILES_FULL).trimEnd()]);
    },
  };
}

function systemAt(place: Place, random: () => number): NodeSystem {
  const { state, wallNow } = place;
  let made: Files | undefined;
  // Most requests touch no file.
  const files = (): Files => {
    made ??= filesForNode(filesOf(state, rowAt(place), wallNow), quotaAt(place));
    return made;
  };
  return {
    readFile: (path) => files().readFile(path),
    list: (path) => files().list(path),
    stat: (path) => files().stat(path),
    writeFile: (path, text, append) => files().writeFile(path, text, append),
    makeDirectory: (path) => files().makeDirectory(path),
    remove: (path) => files().remove(path),
    now: () => unixMs(wallNow),
    random,
    isPortTaken: (port) => neighboursOf(state, rowAt(place)).some((row) => hasPort(row, port, place)),
  };
}

/** A container's programs are listed only after its script has run, so a Node.js process is asked itself. */
function hasPort(row: Container, port: number, { key: own, now }: Place): boolean {
  const programs = programsOf(row).map(({ program }) => program);
  const isAlive = (key: string, { since }: App): boolean =>
    since === now || programs.some(({ knows }) => knows === key);
  return (
    programs.some(({ answeredBy, ports }) => answeredBy !== NODE && ports.includes(port)) ||
    Object.entries(appsOf(row)).some(
      ([key, app]) => key !== own && isAlive(key, app) && app.status.listening.some((one) => one.port === port),
    )
  );
}

/** Output goes straight to the log where it can, because waking the shell costs more than a request does. */
export function written({ state, id, wallNow }: Place, app: App, printed: NodeOutput['printed']): App {
  if (printed.length === 0) return app;
  if (!app.isLogged) return { ...app, printed: [...app.printed, ...printed], hasNews: true };
  const lines = (app.partial + printed.map(({ text }) => text).join('')).split('\n');
  const partial = (lines.at(-1) as string).length > LINE_MAX ? '' : (lines.pop() as string);
  if (lines.length > 0) appendLog(state, id, wallNow, lines.map(cutLine));
  return partial === app.partial ? app : { ...app, partial };
}

function withOutcome({ now }: Place, app: App, id: number, response: NodeResponse | undefined): App {
  const request = app.held.find((one) => one.id === id && !one.outcome);
  if (request === undefined) return app;
  const next = { ...app, held: app.held.map((one) => (one === request ? { ...one, outcome: { response } } : one)) };
  return response ? withLastAnswer(next, { line: request.line, delayMs: now - request.since, response }) : next;
}

const LAST_ANSWERS_KEPT = 8;

export function withLastAnswer(app: App, answer: LastAnswer): App {
  const others = app.lastAnswers.filter(({ line }) => line !== answer.line);
  return { ...app, lastAnswers: [...others, answer].slice(-LAST_ANSWERS_KEPT) };
}

/** The process is gone, and its connections are closed. */
export const ended = (app: App, exitCode: number, limit?: string): App => ({
  ...app,
  memory: undefined,
  nextTimerAt: undefined,
  status: { listening: [], memoryBytes: 0, exitCode },
  hasNews: true,
  partial: '',
  printed: app.partial ? [...app.printed, { text: app.partial, isError: false }] : app.printed,
  unsent: [],
  held: app.held.map((one) => ({ outcome: limit ? { limit } : {}, ...one })),
});
