import { type StreamInput, sendData } from '../../api/client/kubelet-api.ts';
import { type Address, type Body, type Effect, type Env, send } from '../../kernel/types.ts';
import { interruptShell } from '../../programs/shell/interactive.ts';
import type { ReadLogs } from '../cri/messages.ts';
import { advance } from './containers.ts';
import { typeInto } from './exec.ts';
import { linesAfter, readLog } from './logs.ts';
import type { Container, ContainerdState, Follower } from './state.ts';
import { INTERRUPT, promptOf, withSize } from './streams.ts';

/** The log as the kubelet reads it; whoever follows it hears of all that is written afterwards. */
export function readLogs(state: ContainerdState, request: ReadLogs, from: Address): Effect[] {
  const { requestId, containerId, tailLines, since, timestamps = false, follow, attach } = request;
  const row = state.containers.get(containerId);
  const text = row === undefined || attach ? '' : readLog(state, row, tailLines, timestamps, since);
  if (!follow || row === undefined) return [logAnswer(from, requestId, text)];
  const seen = state.logLengths.get(containerId) ?? 0;
  const follower: Follower = { from, requestId, containerId, seen, timestamps, ...(attach && { attach }) };
  state.followers.set(String(requestId), follower);
  return text === '' ? [] : [sendData(from, requestId, text)];
}

const logAnswer = (to: Address, requestId: number, text: string): Effect =>
  send(to, { type: 'readLogsResponse', reply: true, requestId, text } as Body, { periodic: false });

/** After every step: what was written goes to those who follow, and the end of the container ends it. */
export function tellFollowers(state: ContainerdState): Effect[] {
  const effects: Effect[] = [];
  for (const [key, follower] of [...state.followers.entries()]) {
    const { from, requestId, containerId, seen, timestamps, attach, isPrompted = false } = follower;
    const row = state.containers.get(containerId);
    const length = state.logLengths.get(containerId) ?? 0;
    const isAsked = attach === true && row?.wait?.for === 'line';
    const prompt = isAsked && !isPrompted && row.shell ? promptOf(row.config.image, row.shell) : '';
    const text = (length > seen ? linesAfter(state, containerId, seen, timestamps) : '') + prompt;
    if (text !== '') effects.push(sendData(from, requestId, text));
    if (row?.state !== 'RUNNING' && row?.state !== 'CREATED') {
      state.followers.delete(key);
      effects.push(logAnswer(from, requestId, ''));
    } else if (length > seen || isAsked !== isPrompted) {
      state.followers.set(key, { ...follower, seen: length, isPrompted: isAsked });
    }
  }
  return effects;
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
  return follower.attach && row?.state === 'RUNNING' ? typeAtMain(state, row, input, env) : [];
}

/** The container's own process reads a line, if that is what it waits for. */
function typeAtMain(state: ContainerdState, row: Container, { text, isOver }: StreamInput, env: Env): Effect[] {
  if (row.shell === undefined || row.wait?.for !== 'line') return [];
  if (isOver) return row.config.stdin === 'once' ? advance(state, row, env, { for: 'line' }) : [];
  if (text === INTERRUPT) return advance(state, { ...row, shell: interruptShell(row.shell) }, env);
  return advance(state, row, env, { for: 'line', ...(text !== undefined && { text }) });
}

/** The kubelet is gone, and with it everybody who listened through it. */
export function endSessions(state: ContainerdState, kubelet: Address, env: Env): Effect[] {
  const ids = [...state.followers.values(), ...[...state.execs.values()].filter(({ session }) => session)]
    .filter(({ from }) => from === kubelet)
    .map(({ requestId }) => requestId);
  return ids.flatMap((streamId) => takeInput(state, { type: 'streamInput', streamId, isOver: true }, env));
}
