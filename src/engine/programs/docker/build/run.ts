/** Runs the command of a RUN instruction to its end, on a clock of its own. */

import { isLoopback } from '../../../components/runtime/software/behaviour.ts';
import { part } from '../../../kernel/parts.ts';
import { mix } from '../../../kernel/random.ts';
import { isQuestion, type Question } from '../../../os/shell/network.ts';
import { type ShellState, startShell } from '../../../os/shell/state.ts';
import { cutLine } from '../../../os/shell/streams.ts';
import type { Answer, Assumption } from '../../../os/shell/world.ts';
import type { BuildContainer } from './container.ts';
import { withBuildTools } from './tools.ts';

export interface Command {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** It is the container's own process, whose unknown programs are assumed to keep running. */
  readonly isMain?: boolean;
}

export interface Ran {
  /** Undefined if it would never end. */
  readonly code: number | undefined;
  readonly ms: number;
  readonly log: readonly (readonly [ms: number, line: string])[];
  readonly assumptions: readonly Assumption[];
}

/** A command that has waited so often, or for so long, is taken never to end. */
const WAITS_MAX = 300;
const RUN_MS_MAX = 600_000;
const LOG_LINES_MAX = 2_000;
/** What it takes to start its container. */
const START_MS = 150;

export function runCommand(
  { state, container }: BuildContainer,
  { argv, env, cwd, isMain }: Command,
  startedAt: number,
): Ran {
  const { runShell, worldOf } = part('shell-tools');
  const assumptions: Assumption[] = [];
  let log: Ran['log'] = [];
  let shell: ShellState = { ...startShell(argv, env), cwd };
  let ms = START_MS;
  let draws = startedAt;
  let answer: Answer | undefined;
  for (let waits = 0; waits < WAITS_MAX && ms <= RUN_MS_MAX; waits++) {
    const context = { state, container, pid: isMain ? 1 : 2, hasOpenInput: false, isTyped: false, signals: [] };
    const clock = { now: ms, wallNow: startedAt + ms, random: () => mix(draws++) };
    const {
      state: next,
      wait,
      lines,
    } = runShell(shell, withBuildTools(worldOf(context, clock, assumptions), container), answer);
    shell = next;
    log = [...log, ...lines.map((line) => [ms, cutLine(line)] as const)].slice(-LOG_LINES_MAX);
    answer = undefined;
    if (wait.for === 'exit') return { code: wait.code, ms, log, assumptions };
    if (wait.for === 'time') ms = Math.max(ms, wait.until);
    else if (wait.for === 'line') answer = { for: 'line' };
    else if (isQuestion(wait)) answer = { for: wait.for, reply: replyTo(wait, assumptions) };
    else break;
  }
  return { code: undefined, ms: Math.min(ms, 2_000), log, assumptions };
}

/** An address for documentation. Source: RFC 5737 */
const SOMEWHERE = '203.0.113.1';

/** A build reaches the Internet, which the model does not have, and nothing in the cluster. */
function replyTo(question: Question, assumptions: Assumption[]): unknown {
  if (question.for === 'ping') return { ms: 10 };
  if (question.for === 'lookup')
    return question.name.includes('.') ? { records: [SOMEWHERE], name: question.name } : { records: [] };
  const { host } = question.url;
  if (isLoopback(host)) return { failure: 'refused' };
  if (!host.includes('.')) return { failure: 'no-name' };
  assumptions.push({ unknown: `downloading from ${host}`, outcome: 'the answer is assumed to be empty' });
  return { status: 200, text: '' };
}
