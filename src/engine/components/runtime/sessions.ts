import { type StreamInput, sendData } from '../../api/client/kubelet-api.ts';
import { type Address, type Body, type Effect, type Env, send } from '../../kernel/types.ts';
import type { ReadLogs } from '../../os/cri/messages.ts';
import { OWN_PREFIX, sentenceOf } from '../../os/shell/assumptions.ts';
import { interruptShell, isInteractiveShell } from '../../os/shell/interactive.ts';
import { killedBy } from '../../os/shell/jobs.ts';
import { endForeground, signalShell } from '../../os/shell/state.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import { advance, finish, passInput } from './containers.ts';
import { typeInto } from './exec.ts';
import { linesAfter, readLog } from './logs.ts';
import { deliver } from './signals.ts';
import type { Container, ContainerdState, Follower } from './state.ts';
import { INTERRUPT, MORE, promptOf, withSize } from './streams.ts';

/** The log as the kubelet reads it; whoever follows it hears of all that is written afterwards. */
export function readLogs(state: ContainerdState, request: ReadLogs, from: Address, now: number): Effect[] {
  const { requestId, containerId, tailLines, since, timestamps = false, follow, attach } = request;
  const row = state.containers.get(containerId);
  if (row === undefined) return [logAnswer(from, requestId, '')];
  const text = attach ? silenceOf(row) : readLog(state, row, now, tailLines, timestamps, since);
  if (!follow) return [logAnswer(from, requestId, text)];
  const seen = state.logLengths.get(containerId) ?? 0;
  const follower: Follower = { from, requestId, containerId, seen, timestamps, ...(attach && { attach }) };
  state.followers.set(String(requestId), follower);
  return text === '' ? [] : [sendData(from, requestId, text)];
}

/** Whoever attaches to a program that is not modelled would wait in vain for a prompt. */
const silenceOf = ({ program: { assumption } }: Container): string =>
  assumption ? `${OWN_PREFIX}${sentenceOf(assumption)}. Press Ctrl-C to leave.\n` : '';

const logAnswer = (to: Address, requestId: number, text: string): Effect =>
  send(to, { type: 'readLogsResponse', reply: true, requestId, text } as Body, { periodic: false });

/** After every step: what was written goes to those who follow, and the end of the container ends it. */
export function tellFollowers(state: ContainerdState): Effect[] {
  const effects: Effect[] = [];
  for (const [key, follower] of [...state.followers.entries()]) {
    const { from, requestId, containerId, seen, timestamps, attach, isPrompted = false, seenOfLine = 0 } = follower;
    const row = state.containers.get(containerId);
    const length = state.logLengths.get(containerId) ?? 0;
    const isAsked = attach === true && row?.wait?.for === 'line';
    const prompt = isAsked && !isPrompted ? promptIn(state, row) : '';
    // A log has whole lines, but a terminal shows what is written at once.
    const begun = (attach && row?.shell?.partial) || '';
    const text = (linesAfter(state, containerId, seen, timestamps) + begun).slice(seenOfLine) + prompt;
    if (text !== '') effects.push(sendData(from, requestId, text));
    if (row?.state !== 'RUNNING' && row?.state !== 'CREATED') {
      state.followers.delete(key);
      effects.push(logAnswer(from, requestId, ''));
    } else if (length > seen || isAsked !== isPrompted || begun.length !== seenOfLine) {
      state.followers.set(key, { ...follower, seen: length, seenOfLine: begun.length, isPrompted: isAsked });
    }
  }
  return effects;
}

/** A program prompts only in a terminal. */
function promptIn(state: ContainerdState, container: Container): string {
  const { config, shell, input } = container;
  if (config.isPipe || shell === undefined) return '';
  return input?.text ? MORE : promptOf(state, container, shell);
}

/** Somebody types in a session, or hangs up. */
export function takeInput(state: ContainerdState, input: StreamInput, env: Env): Effect[] {
  const id = String(input.streamId);
  const follower = state.followers.get(id);
  if (follower === undefined) {
    const [key, exec] = [...state.execs.entries()].find(([, { requestId }]) => requestId === input.streamId) ?? [];
    if (key === undefined || exec === undefined) return [];
    if (exec.session?.tty) state.execs.set(key, { ...exec, shell: withSize(exec.shell, input.size) });
    return typeInto(state, key, input, env);
  }
  if (input.isOver) state.followers.delete(id);
  else state.followers.set(id, { ...follower, isPrompted: false });
  const row = state.containers.get(follower.containerId);
  if (!follower.attach || row?.state !== 'RUNNING') return [];
  // The end of one client's input ends only its session. Source: containerd internal/cri/io/container_io.go (Attach)
  if (input.text === undefined && !input.isOver && row.config.stdin === 'open' && row.config.isPipe) {
    state.followers.delete(id);
    return [logAnswer(follower.from, follower.requestId, '')];
  }
  if (input.text !== INTERRUPT) return typeAtMain(state, row, input, env);
  if (row.shell && isInteractiveShell(row.shell)) {
    if (row.input) state.containers.set(row.id, { ...row, input: { ...row.input, text: '' } });
    return advance(state, { ...row, shell: interruptShell(row.shell) }, env);
  }
  const effects = interruptMain(state, row, env);
  if (effects) return effects;
  // A real terminal would stay attached until Ctrl-P Ctrl-Q, which a page cannot offer.
  state.followers.delete(id);
  const why = `${OWN_PREFIX}process 1 of a container ignores Ctrl-C unless it handles SIGINT; detaching from it\n`;
  return [sendData(follower.from, follower.requestId, why), logAnswer(follower.from, follower.requestId, '')];
}

/** Ctrl-C is SIGINT for all processes in the foreground; undefined if none of them minds. */
function interruptMain(state: ContainerdState, row: Container, env: Env): Effect[] | undefined {
  const { shell, id, program, processes } = row;
  const code = killedBy('INT');
  if (shell === undefined) {
    if (program.kind === 'exit') return finish(state, row, code, env);
    return program.onTerm === undefined
      ? undefined
      : deliver(state, { containerId: id, pid: 1, signal: 'INT' }, env.now);
  }
  const trapped = signalShell(shell, 'INT');
  if (trapped !== shell) return advance(state, { ...row, shell: endForeground(trapped, code) }, env);
  const isPlainSleep = /^(sleep|tail)$/.test(baseName(program.argv[0] ?? ''));
  const hasNoHandler = isPlainSleep && row.config.seesProcessesOf === undefined;
  if (hasNoHandler) return undefined;
  return finish(state, row, processes?.find(({ pid }) => pid === 1)?.running?.program.onTerm ?? code, env);
}

/** The container's own process gets the input when it next reads. */
function typeAtMain(state: ContainerdState, row: Container, { text, isRaw, isOver }: StreamInput, env: Env): Effect[] {
  const { shell, config, input = { text: '', isEnded: false } } = row;
  const isClosed = input.isEnded && config.isPipe;
  if (shell === undefined || config.stdin === undefined || isClosed || (isOver && config.stdin !== 'once')) return [];
  const more = text === undefined || isRaw ? (text ?? '') : `${text}\n`;
  state.containers.set(row.id, { ...row, input: { text: input.text + more, isEnded: text === undefined } });
  return passInput(state, row.id, env);
}

/** The kubelet is gone, and with it everybody who listened through it. */
export function endSessions(state: ContainerdState, kubelet: Address, env: Env): Effect[] {
  const ids = [...state.followers.values(), ...[...state.execs.values()].filter(({ session }) => session)]
    .filter(({ from }) => from === kubelet)
    .map(({ requestId }) => requestId);
  return ids.flatMap((streamId) => takeInput(state, { type: 'streamInput', streamId, isOver: true }, env));
}
