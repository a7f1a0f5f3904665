/** What the command `node` asks of its container's runtime. */
import { NODE } from '../../components/runtime/image-programs.ts';
import { imageFor, imageNamed } from '../../components/runtime/images.ts';
import { serves } from '../../components/runtime/software/behaviour.ts';
import type { Container, Running } from '../../components/runtime/state.ts';
import type { ScriptContext } from '../../components/runtime/world.ts';
import type { Env } from '../../kernel/types.ts';
import { killedBy } from '../../os/shell/jobs.ts';
import { type App, appAt, appsOf, ended, feed, type Place, store, written } from './app.ts';
import type { NodeOutput, NodeStart } from './protocol.ts';

/** To start a process, or to report on one, after giving it a signal such as `TERM`. */
export type Order =
  | { readonly start: NodeStart; readonly argv: readonly string[]; readonly shell: number; readonly isLogged: boolean }
  | { readonly app: string; readonly signal?: string };

export interface Report {
  readonly app: string;
  readonly printed: NodeOutput['printed'];
  readonly exitCode?: number | undefined;
  readonly running?: Running;
}

export function drive(context: ScriptContext, { now, wallNow }: Pick<Env, 'now' | 'wallNow'>, order: Order): Report {
  const { state, container } = context;
  const key = 'app' in order ? order.app : `node-${state.nextId++}`;
  const place = { state, id: container.id, key, now, wallNow };
  let app = 'start' in order ? started(place, context, order) : appAt(place);
  if (app === undefined) return { app: key, printed: [], exitCode: killedBy('KILL') };
  if ('signal' in order && order.signal) app = signalled(place, container, app, order.signal);
  store(place, { ...app, printed: [], hasNews: false });
  const { printed, status } = app;
  if (status.exitCode !== undefined) return { app: key, printed, exitCode: status.exitCode };
  return { app: key, printed, running: runningOf(container, key, app) };
}

/** The process id of a script's command under a package manager, which is the first process. */
const UNDER_NPM = 18;

function started(
  place: Place,
  context: ScriptContext,
  { start, argv, shell, isLogged }: Extract<Order, { start: unknown }>,
): App {
  // A shell runs one command at a time, so its last one is over, also if `timeout` or Ctrl-C has ended that.
  for (const [key, other] of Object.entries(appsOf(place.state.containers.get(place.id))))
    if (other.shell === shell && other.isOfContainer === (context.pid === 1))
      store({ ...place, key }, ended(other, killedBy('KILL')));
  const { npm_lifecycle_script: command } = start.env;
  const script = start.pid === 1 && command !== undefined && { command, directory: start.cwd };
  const app: App = {
    argv,
    since: place.now,
    shell,
    isOfContainer: context.pid === 1,
    status: { listening: [], memoryBytes: 0 },
    hasNews: false,
    handles: [],
    turns: 0,
    draws: 0,
    // What the shell has printed before is not in the log yet.
    isLogged: false,
    partial: '',
    printed: [],
    ...(script && { script }),
    unsent: [],
    asked: [],
    held: [],
    budgets: {},
    lastAnswers: [],
  };
  // The name of a distroless image has the version.
  const major = /distroless\/nodejs(\d+)/.exec(imageFor(context.container.config).name)?.[1];
  const input = {
    ...start,
    ...(script && { pid: UNDER_NPM }),
    ...(major && { version: `v${imageNamed(`node:${major}`).env.NODE_VERSION}` }),
  };
  const fed = feed(place, app, input).app;
  return isLogged && app.isOfContainer ? { ...fed, isLogged } : fed;
}

/** Without a handler, these do not end a Node.js process. */
const HARMLESS = /^(USR1|PIPE|CHLD|CONT|URG|WINCH)$/;

function signalled(place: Place, { processes, config, program }: Container, app: App, signal: string): App {
  const isFirst = processes?.some(({ pid, running }) => pid === 1 && running?.program.knows === place.key) === true;
  // The shell of Debian, unlike that of Alpine, stays the parent of its last command, and passes no signal on.
  const shellScript =
    app.script?.command ?? /^(?:docker-entrypoint\.sh )?(?:\/bin\/)?sh -c (.*)/s.exec(program.argv.join(' '))?.[1];
  const isBehindShell =
    isFirst && shellScript !== undefined && imageFor(config).system === 'debian' && !/\bexec\s/.test(shellScript);
  if (app.handles.includes(`SIG${signal}`) && !isBehindShell)
    return feed(place, app, { is: 'signal', name: `SIG${signal}` }).app;
  if (HARMLESS.test(signal)) return app;
  if (app.script && /^(TERM|INT)$/.test(signal)) {
    // npm passes these two on, and fails when its child dies of them. Source: npm/run-script lib/signal-manager.js
    const { command, directory } = app.script;
    const lines = [`path ${directory}`, 'command failed', `signal SIG${signal}`, `command sh -c ${command}`];
    return ended(
      written(place, app, [{ text: lines.map((line) => `npm error ${line}\n`).join(''), isError: true }]),
      1,
    );
  }
  // The kernel drops a signal that the first process of a namespace has no handler for.
  return isFirst && config.seesProcessesOf === undefined ? app : ended(app, killedBy(signal));
}

/** The process as the rest of the runtime knows it. */
export function runningOf({ config }: Container, key: string, { argv, since, status }: App): Running {
  const { listening, memoryBytes } = status;
  const local = listening.filter(({ isLocal }) => isLocal).map(({ port }) => port);
  const program = {
    ...serves(
      { image: imageFor(config), argv },
      listening.map(({ port }) => port),
    ),
    local,
    memoryBytes,
    cpuMillis: 1,
    startMs: 0,
    answeredBy: NODE,
    knows: key,
    catchesSignals: true,
  };
  return { program, since };
}
