import { deepEqual, extended } from '../../api/share.ts';
import { wakeHeartbeats } from '../../api/shortcuts/heartbeats.ts';
import { part } from '../../kernel/parts.ts';
import { type Effect, type Env, timer } from '../../kernel/types.ts';
import { usedBytes } from '../../os/shell/disk.ts';
import type { runShell, ShellResult } from '../../os/shell/run.ts';
import type { ShellState, ShellWait } from '../../os/shell/state.ts';
import type { Answer, Assumption } from '../../os/shell/world.ts';
import { imageFor } from './images.ts';
import { noteAssumption } from './logs.ts';
import { account, outOfMemory } from './memory.ts';
import type { NodeApps } from './node-apps.ts';
import { freeDiskBytes, measureLater } from './node-files.ts';
import { chargedBytes, cpuOf, memoryOf, processesOf } from './processes.ts';
import { watchingTime } from './shortcuts/steady-probes.ts';
import type { Container, ContainerdState, ScriptProcess } from './state.ts';
import { recordUse } from './use-record.ts';
import { followChange } from './work/shares.ts';
import type { ScriptContext, worldOf } from './world.ts';

declare module '../../os/shell/builtins.ts' {
  interface ShellPart {
    readonly runShell: typeof runShell;
    readonly worldOf: typeof worldOf;
  }
}

/** Waits of a script that count as something happening; a loop that goes on longer counts as background. */
const WAITS_THAT_MATTER = 20;
const LONG_WAIT_MS = 600_000;

/** Timer for a script that sleeps: the first waits may lead to something, endless loops only to more of the same. */
export function waitTimer(key: string, wait: ShellWait & { for: 'time' }, waits: number, env: Env): Effect {
  const afterMs = Math.max(0, wait.until - env.now);
  return timer(key, afterMs, { periodic: waits > WAITS_THAT_MATTER || afterMs > LONG_WAIT_MS });
}

/** Has the container's Node.js processes send their calls and set their timers. */
export const wakeApps = ({ id }: Container): Effect => timer(`app/${id}`, 0);

/** Runs a script until it waits or ends, and accounts for the memory and the disk that it takes. */
export function runScript(
  context: ScriptContext,
  owner: string,
  shell: ShellState,
  env: Env,
  answer?: Answer,
): ShellResult & { effects: Effect[] } {
  const { runShell, worldOf } = part('shell-tools');
  const { state, container } = context;
  const usedBefore = usedBytes(state.files);
  const assumptions: Assumption[] = [];
  const world = worldOf(context, env, assumptions);
  world.driveNode = (order) => part('node').drive(context, env, order);
  const ran = runShell(shell, watchingTime(state, container, world), answer);
  const isGate = !context.isTyped && (owner !== '' || container.config.isInit === true);
  const isForgiven = ran.wait.for === 'exit' && ran.wait.code !== 0 && imageFor(container.config).isAssumedHealthy;
  const result = isGate && (isForgiven || dependsOnUnknown(ran)) ? passed(ran, assumptions) : ran;
  const others = (container.processes ?? []).filter((one) => one.owner !== owner);
  // A script that runs Node.js has changed the row.
  const stored = state.containers.get(container.id);
  const row = stored?.apps ? stored : container;
  const effects = setProcesses(state, row, [...others, ...processesOf(result.state, owner)], env.now);
  if (row.apps) effects.push(wakeApps(row));
  for (const assumption of assumptions) noteAssumption(state, container.id, env.wallNow, assumption);
  if (usedBytes(state.files) > usedBefore) {
    effects.push(...measureLater(state, container));
    // The kubelet looks at the disk when its Lease is due, so it must not sleep now.
    if (freeDiskBytes(state) < usedBytes(state.files)) wakeHeartbeats(env);
  }
  return { state: result.state, wait: result.wait, lines: result.lines, effects };
}

/** A script that asks for the same unknown output so often is waiting for it to change. */
const ROUNDS_OF_WAITING = 3;

/** Whether a script has failed, or keeps waiting, after it wanted to read output that the model cannot know. */
function dependsOnUnknown({ state: { missed = [] }, wait }: ShellResult): boolean {
  if (wait.for === 'exit') return missed.length > 0 && wait.code !== 0 && !wait.isOutOfMemory;
  return missed.filter((one) => one === missed.at(-1)).length >= ROUNDS_OF_WAITING;
}

/** Probes, hooks and init containers are there to pass when the real program runs, and must not hold a pod back. */
function passed(result: ShellResult, assumptions: Assumption[]): ShellResult {
  const unknown = `the output that a probe, hook or init container checks (${result.state.missed?.at(-1) ?? 'its result'})`;
  assumptions.push({ unknown, outcome: 'the check is assumed to pass' });
  return { ...result, state: { ...result.state, exitCode: 0, jobs: [] }, wait: { for: 'exit', code: 0 } };
}

/** Stores what the scripts of a container are running. */
export function setProcesses(
  state: ContainerdState,
  before: Container,
  processes: readonly ScriptProcess[],
  now: number,
): Effect[] {
  if (deepEqual(before.processes ?? [], processes)) return [];
  const row = extended(before, { processes });
  state.containers.set(row.id, row);
  const grown = memoryOf(row) - memoryOf(before);
  if (grown !== 0 || cpuOf(row) !== cpuOf(before)) recordUse(state, before, row, now);
  if (cpuOf(row) !== cpuOf(before)) followChange(state, before, row, now);
  return grown === 0
    ? []
    : [...account(state, row, chargedBytes(row) - chargedBytes(before), now), ...outOfMemory(row)];
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    node: NodeApps;
  }
}
