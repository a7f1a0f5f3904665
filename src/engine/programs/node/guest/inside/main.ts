/**
 * Defines the global `__node`. For each input the engine calls `take`, then runs the promise jobs and `runNext` in turn
 * until that returns false, and then calls `collect`.
 */
import './core/host.ts';
import './core/errors.ts';
import './core/process.ts';
import './globals.ts';
import type { NodeInput, NodeOutput } from '../../protocol.ts';
import { uncaught, unhandled } from './core/crash.ts';
import { system } from './core/host.ts';
import { events, immediates, type Task, ticks } from './core/loop.ts';
import { answered, calls, ending, hasEnded, printed } from './core/output.ts';
import { deliverSignal, exit, nodeProcess } from './core/process.ts';
import { rejected, trackRejection } from './core/rejections.ts';
import { nextTimerAt, takeDueTimer, waitsForTimer } from './core/timers.ts';
import { deliverReply, waitsForReplies } from './http/calls.ts';
import { listening, receive, waitsForRequests } from './http/server.ts';
import { preload } from './loader/packages.ts';
import { start } from './loader/start.ts';

/** The clock is read only when the engine says that a timer is due, so that an answer does not depend on it. */
let timersDueAt: number | undefined;
let waitsAtTopLevel = false;
let hasSaidBeforeExit = false;

function take(json: string): void {
  const input: NodeInput = JSON.parse(json);
  hasSaidBeforeExit = false;
  events.add(() => handle(input));
}

function handle(input: NodeInput): void {
  if (input.is === 'request') receive(input);
  else if (input.is === 'reply') deliverReply(input.id, input.reply);
  else if (input.is === 'signal') deliverSignal(input.name);
  else if (input.is === 'timer') timersDueAt = system.now();
  else {
    const waiting = start(input);
    waitsAtTopLevel = waiting !== undefined;
    waiting?.catch(uncaught).then(() => {
      waitsAtTopLevel = false;
    });
  }
}

function runNext(): boolean {
  let task = hasEnded() ? undefined : nextTask();
  if (task === undefined) return false;
  // Ticks come before the promise jobs.
  for (; task !== undefined && !hasEnded(); task = ticks.take()) {
    try {
      task();
    } catch (error) {
      uncaught(error);
    }
  }
  return true;
}

function nextTask(): Task | undefined {
  if (!ticks.isEmpty) return ticks.take();
  const rejection = rejected.take();
  if (rejection) return () => unhandled(rejection.reason, rejection.promise);
  const timer = timersDueAt === undefined ? undefined : takeDueTimer(timersDueAt);
  if (timer) return timer;
  timersDueAt = undefined;
  return immediates.take() ?? events.take() ?? lastTask();
}

function lastTask(): Task | undefined {
  if (waitsForRequests() || waitsForReplies() || waitsForTimer()) return undefined;
  // Node's code for an `await` at the top level that nothing will ever settle.
  if (hasSaidBeforeExit) return () => exit(waitsAtTopLevel ? (nodeProcess.exitCode ?? 13) : undefined);
  hasSaidBeforeExit = true;
  return () => nodeProcess.emit('beforeExit', nodeProcess.exitCode ?? 0);
}

function collect(): string {
  const isAlive = !hasEnded();
  const output: NodeOutput = {
    printed: printed.takeAll(),
    answered: answered.takeAll(),
    calls: calls.takeAll(),
    listening: isAlive ? listening() : [],
    handles: nodeProcess
      .eventNames()
      .filter((name): name is string => typeof name === 'string' && name.startsWith('SIG')),
    nextTimerAt: isAlive ? nextTimerAt() : undefined,
    exitCode: ending.exitCode,
    limit: ending.limit,
  };
  return JSON.stringify(output);
}

Object.defineProperty(globalThis, '__node', {
  value: { take, runNext, collect, preload, trackRejection, uncaught },
  configurable: true,
});
