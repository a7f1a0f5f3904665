// The endpoints of netexec that run or end a process.

import { durationMs } from '../../api/go-duration.ts';
import { environmentOf } from '../../components/runtime/programs.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import { worldOf } from '../../components/runtime/world.ts';
import { hash32 } from '../../kernel/random.ts';
import { runShell } from '../../os/shell/run.ts';
import { endForeground, isLastCommand, type ShellState, startShell } from '../../os/shell/state.ts';
import { httpError, ok } from './go.ts';
import { marshal, SILENCE } from './go-network.ts';
import type { Served } from './subcommand.ts';

export function shutdown(served: Served): HttpAnswer {
  served.log('GET /shutdown');
  return endServer(served, 0, 0, SILENCE);
}

export function exit(served: Served): HttpAnswer {
  const [code = '', timeout = '', wait = ''] = ['code', 'timeout', 'wait'].map(served.query);
  served.log(`GET /exit?code=${code}&timeout=${timeout}&wait=${wait}`);
  const [timeoutMs, waitMs] = [timeout, wait].map((text) => durationMs(text || '0s'));
  const wrong = (name: string, kind: string, text: string): HttpAnswer =>
    ok(`argument '${name}' must be ${kind} or empty, got ${JSON.stringify(text)}\n`);
  if (timeoutMs === undefined) return wrong('timeout', 'a valid golang duration', timeout);
  if (waitMs === undefined) return wrong('wait', 'a valid golang duration', wait);
  if (!/^([-+]?\d+)?$/.test(code)) return wrong('code', 'an integer [0-127]', code);
  served.log(
    `Will begin shutdown in ${wait || '0s'}, allowing ${timeout || '0s'} for connections to close, then will exit with ${Number(code)}`,
  );
  // Without a timeout it exits before it has answered.
  return endServer(served, Number(code) & 0xff, Math.max(0, waitMs), timeoutMs === 0 ? SILENCE : ok());
}

function endServer(
  { exchange: { state, row } }: Served,
  code: number,
  afterMs: number,
  answer: HttpAnswer,
): HttpAnswer {
  const current = state.containers.get(row.id) ?? row;
  const { shell: script } = current;
  if (script?.pending?.argv[1] !== 'netexec' || !isLastCommand(script))
    return httpError(501, 'orrery: ending a netexec that is not the main process of its container is not modelled');
  state.containers.set(row.id, { ...current, shell: endForeground(script, code) });
  return { ...answer, resumesAfterMs: afterMs };
}

/** A command that waits for the answer to its own request. */
interface Waiting {
  readonly script: ShellState;
  readonly lines: readonly string[];
}

/** Not that of any other process of the container. */
const PID = 4_096;

/** `/shell`: runs a command, which may send requests but cannot wait for anything else. */
export function shell({ query, upstream, log, at, upMs, exchange: { state, row } }: Served): HttpAnswer {
  const command = query('shellCommand') || query('cmd');
  if (!upstream) log(`GET /shell?cmd=${command}`);
  const { carried, ...reply } = upstream ?? {};
  const before = (carried as Waiting | undefined) ?? {
    script: {
      ...startShell(['/bin/sh', '-c', command], environmentOf(state, row)),
      pid: PID,
      lastPid: PID,
      asker: PID,
    },
    lines: [],
  };
  let draws = 0;
  const env = { now: row.upSince + upMs, wallNow: at, random: () => hash32(`${row.id} ${at} ${draws++}`) / 2 ** 32 };
  const context = { state, container: row, pid: PID, hasOpenInput: false, isTyped: true, signals: [] };
  const ran = runShell(before.script, worldOf(context, env, []), upstream && { for: 'http', reply });
  const { wait, state: script } = ran;
  const lines = [...before.lines, ...ran.lines];
  if (wait.for === 'http') return { ...ok(), forward: { ...wait, carried: { script, lines } satisfies Waiting } };
  if (wait.for !== 'exit' || context.signals.length > 0)
    return httpError(501, 'orrery: a command of /shell that sleeps, looks up a name or sends a signal is not modelled');
  const output = lines.join('\n') + (lines.length === 0 || wait.lacksLineEnd ? '' : '\n');
  const result = { ...(wait.code !== 0 && { error: `exit status ${wait.code}` }), ...(output && { output }) };
  log(
    `Output: map[${Object.entries(result)
      .map((pair) => pair.join(':'))
      .join(' ')}]`,
  );
  return ok(marshal(result));
}
